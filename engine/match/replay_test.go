package match_test

import (
	"strings"
	"testing"

	"interleave/engine/match"
	"interleave/engine/symptom"
)

// An OM that restarts applies the entries again that it had not flushed. In the logs of HDDS-17458, om2 refuses
// transaction 104.
func TestOnlyAReplayOverTheAnswerCastsDoubt(t *testing.T) {
	audit := realLogs(t, "17458-report/om2-audit.log")["om2-audit.log"]
	created, _, _ := strings.Cut(audit, "\n")
	at := func(clock, text string) string { return strings.ReplaceAll(text, " 06:04:", " "+clock+":") + "\n" }
	later := strings.NewReplacer("snap1", "snap9", `"101"`, `"109"`).Replace(created)
	for _, c := range []struct {
		name     string
		audit    string // of om2
		appended bool   // the logs of another run, which creates the same snapshot, follow those of the OMs
		want     symptom.Answer
		reason   string
	}{
		{name: "a replay before the request", audit: at("06:01", created) + audit, want: symptom.Bug},
		{name: "a replay with the same answer", audit: audit + at("06:09", audit), want: symptom.Bug},
		{name: "a replay of later entries", audit: audit + at("06:08", later) + at("06:09", later), want: symptom.Bug},
		{name: "a replay that the log does not finish", audit: audit + at("06:09", created), want: symptom.Maybe, reason: "restart"},
		{name: "a replay that only the OMs' logs show", audit: audit, appended: true, want: symptom.Maybe, reason: "restart"},
	} {
		files := realLogs(t, "17458-report/*")
		files["om2-audit.log"] = c.audit
		if c.appended {
			for name, text := range realLogs(t, "17458-two-snapshots/*") {
				files[name] += text
			}
		}
		d := match.Diagnosis(linesOf(t, reportOf("17458"), files))
		if d.Answer != c.want || !strings.Contains(d.Reason, c.reason) {
			t.Errorf("%s: got %s (%s), want %s with %q in the reason", c.name, d.Answer, d.Reason, c.want, c.reason)
		}
	}
}
