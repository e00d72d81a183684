package match_test

import (
	"strings"
	"testing"

	"interleave/engine/match"
	"interleave/engine/symptom"
)

// An edited excerpt is not recognized as an excerpt, so it becomes a node. It must not pass for a second OM that agrees.
func TestNoSignNeedsTwoOMsThatCanBeToldApart(t *testing.T) {
	const laterRead = "2026-11-03 09:15:19,422 | INFO  | OMAudit | user=app | op=READ_VOLUME {} | ret=SUCCESS |\n"
	inSeconds := strings.NewReplacer(",200", "", ",201", "", ",202", "").Replace
	masked := strings.NewReplacer("user=app", "user=xxx").Replace
	later := strings.NewReplacer(",200", ",206", ",201", ",207", ",202", ",208").Replace
	onTheSecond := strings.NewReplacer(",202", ",000").Replace
	deleted := strings.NewReplacer("ERROR", "INFO ", "FAILURE | CONTAINS_SNAPSHOT", "SUCCESS |").Replace
	whole := deleted(wholeAudit)
	excerpt := deleted(auditExcerpt)
	type files = map[string]string
	unnamed := func(a, b string) files { return files{"a/om-audit.log": a, "b/om-audit.log": b} }
	for _, c := range []struct {
		name  string
		files files
		want  symptom.Answer
	}{
		{name: "a cut line", files: unnamed(whole+laterRead, strings.TrimSuffix(excerpt, "\n")+" org.apa"), want: symptom.Maybe},
		{name: "whole seconds", files: unnamed(whole, inSeconds(excerpt)), want: symptom.Maybe},
		{name: "whole seconds in both", files: unnamed(inSeconds(whole), inSeconds(excerpt)), want: symptom.Maybe},
		{name: "a masked value", files: unnamed(whole, masked(excerpt)), want: symptom.Maybe},
		{name: "the excerpt first", files: unnamed(masked(excerpt), whole), want: symptom.Maybe},
		{name: "overlapping excerpts", files: unnamed(whole, excerpt+laterRead), want: symptom.Maybe},
		{
			name:  "a refusal by two OMs and an excerpt",
			files: files{"a/om-audit.log": wholeAudit, "b/om-audit.log": masked(auditExcerpt), "c/om-audit.log": later(wholeAudit)},
			want:  symptom.Maybe,
		},
		{name: "only one has a number", files: files{"om1/om-audit.log": whole, "b/om-audit.log": masked(excerpt)}, want: symptom.Maybe},
		{
			name:  "two edited excerpts",
			files: files{"a/om-audit.log": whole, "b/om-audit.log": masked(excerpt), "c/om-audit.log": inSeconds(excerpt)},
			want:  symptom.Maybe,
		},
		{
			name:  "an excerpt in the place of a skipped number",
			files: files{"om1/om-audit.log": whole, "b/om-audit.log": masked(excerpt), "om3/om-audit.log": later(whole)},
			want:  symptom.Maybe,
		},

		{
			name:  "a refusal by three OMs",
			files: files{"om1-audit.log": wholeAudit, "om2-audit.log": masked(auditExcerpt), "om3-audit.log": later(wholeAudit)},
			want:  symptom.NoSign,
		},
		{name: "other milliseconds", files: unnamed(whole, later(excerpt)), want: symptom.NoSign},
		{name: "other milliseconds, and one on the second", files: unnamed(onTheSecond(whole), later(excerpt)), want: symptom.NoSign},
		{name: "other seconds", files: unnamed(whole, strings.Replace(inSeconds(excerpt), ":12", ":13", 1)), want: symptom.NoSign},
		{name: "different numbers", files: files{"om1-audit.log": whole, "om2-audit.log": masked(excerpt)}, want: symptom.NoSign},
		{name: "different hosts", files: files{"om-audit-alder.log": whole, "om-audit-beech.log": masked(excerpt)}, want: symptom.NoSign},
		{
			name:  "an excerpt beside two OMs",
			files: files{"a/om-audit.log": whole, "b/om-audit.log": masked(excerpt), "c/om-audit.log": later(whole)},
			want:  symptom.NoSign,
		},
		{
			name:  "a longer log that fits each of two OMs",
			files: files{"om1/om-audit.log": excerpt, "om2/om-audit.log": later(excerpt), "c/om-audit.log": inSeconds(whole)},
			want:  symptom.NoSign,
		},
		{
			name:  "a request that decides nothing",
			files: unnamed(snapshotCreated+bucketRefused, masked(snapshotCreated+bucketRefused)),
			want:  symptom.NoSign,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := match.Diagnosis(linesOf(t, reportOf("17458"), c.files)); got.Answer != c.want {
				t.Errorf("the answer is %s (%s), want %s", got.Answer, got.Reason, c.want)
			}
		})
	}
}
