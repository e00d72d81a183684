package match_test

import (
	"fmt"
	"strings"
	"testing"

	"interleave/engine/match"
	"interleave/engine/symptom"
)

// The audit log of an OM that refuses to delete a bucket after its last snapshot.
const (
	snapshotCreated = `2026-11-03 09:15:10,200 | INFO  | OMAudit | user=app | op=CREATE_SNAPSHOT ` +
		`{"volume":"media","bucket":"clips","snapshotName":"daily","Transaction":"41"} | ret=SUCCESS |` + "\n"
	snapshotDeleted = `2026-11-03 09:15:11,201 | INFO  | OMAudit | user=app | op=DELETE_SNAPSHOT ` +
		`{"volume":"media","bucket":"clips","snapshotName":"daily","Transaction":"42"} | ret=SUCCESS |` + "\n"
	bucketRefused = `2026-11-03 09:15:12,202 | ERROR | OMAudit | user=app | op=DELETE_BUCKET ` +
		`{"volume":"media","bucket":"clips","Transaction":"44"} | ret=FAILURE | CONTAINS_SNAPSHOT` + "\n"
	auditExcerpt = snapshotDeleted + bucketRefused
	wholeAudit   = snapshotCreated + auditExcerpt
)

// As two nodes, a log and its excerpt would show that each OM has refused, which is no sign of the bug.
func TestLogAndExcerptAreOneWitness(t *testing.T) {
	for _, folders := range [][2]string{{"alder", "beech"}, {"beech", "alder"}} {
		files := map[string]string{folders[0] + "/om-audit.log": auditExcerpt, folders[1] + "/om-audit.log": wholeAudit}
		lines := linesOf(t, reportOf("17458"), files)
		if got := match.Diagnosis(lines).Answer; got != symptom.Maybe {
			t.Errorf("the excerpt in %s gives the answer %s, want %s", folders[0], got, symptom.Maybe)
		}
		if got := lines.Counts()[0].Known; got != 3 {
			t.Errorf("with the excerpt in %s, the OM has %d known lines, want 3", folders[0], got)
		}
	}
}

func TestWhichLogsCountOnce(t *testing.T) {
	const unknownLine = "2026-11-03 09:15:12,202 | INFO  | OMAudit | user=app | op=READ_KEY {} | ret=SUCCESS |\n"
	ownLog := func(id string) string {
		return "2026-11-03 09:15:09,123 [" + id + "-x] INFO om.OzoneManager: " + id + " starts\n"
	}
	padded := strings.NewReplacer(",200", ",000", ",201", ",000", ",202", ",000").Replace
	inSeconds := strings.NewReplacer(",200", "", ",201", "", ",202", "").Replace
	later := strings.NewReplacer(",201", ",207", ",202", ",208").Replace
	type files = map[string]string
	for _, c := range []struct {
		name  string
		files files
		want  string // the nodes, each with the number of its files
	}{
		{
			name:  "three copies",
			files: files{"a/om-audit.log": wholeAudit, "b/om-audit.log": auditExcerpt, "c/om-audit.log": wholeAudit},
			want:  "om1:3",
		},
		{
			name:  "a second download",
			files: files{"om-audit.log": auditExcerpt, "om-audit (2).log": wholeAudit},
			want:  "om1:2",
		},
		{
			name:  "lines that grep has picked",
			files: files{"a/om-audit.log": wholeAudit, "b/om-audit.log": snapshotCreated + bucketRefused},
			want:  "om1:2",
		},
		{
			name:  "two parts of one file",
			files: files{"all.log": "==> a/om-audit.log <==\n" + auditExcerpt + "\n==> b/om-audit.log <==\n" + wholeAudit},
			want:  "om1:2",
		},
		{
			name: "an excerpt beside the only OM without an audit log",
			files: files{
				"om1.log":       ownLog("om1"),
				"om1-audit.log": wholeAudit,
				"om2.log":       ownLog("om2"),
				"om-audit.log":  auditExcerpt,
			},
			want: "om1:3 om2:1",
		},
		{
			name: "an excerpt of two logs does not join their nodes",
			files: files{
				"a/om-audit.log": wholeAudit,
				"b/om-audit.log": auditExcerpt + unknownLine,
				"c/om-audit.log": auditExcerpt,
			},
			want: "om1:2 om2:1",
		},
		{
			name:  "times that agree only to the second",
			files: files{"a/om-audit.log": wholeAudit, "b/om-audit.log": later(auditExcerpt)},
			want:  "om1:1 om2:1",
		},
		{
			name:  "times without milliseconds",
			files: files{"a/om-audit.log": inSeconds(wholeAudit), "b/om-audit.log": inSeconds(auditExcerpt)},
			want:  "om1:1 om2:1",
		},
		{
			name:  "times padded with zeros",
			files: files{"a/om-audit.log": padded(wholeAudit), "b/om-audit.log": padded(auditExcerpt)},
			want:  "om1:1 om2:1",
		},
		{
			name:  "a further line that the report does not know",
			files: files{"a/om-audit.log": wholeAudit, "b/om-audit.log": auditExcerpt + unknownLine},
			want:  "om1:1 om2:1",
		},
		{
			name:  "different numbers",
			files: files{"om1-audit.log": wholeAudit, "om2-audit.log": auditExcerpt},
			want:  "om1:1 om2:1",
		},
		{
			name:  "different hosts",
			files: files{"om-audit-alder.log": wholeAudit, "om-audit-beech.log": auditExcerpt},
			want:  "om1:1 om2:1",
		},
		{
			name: "different IDs in the logs beside them",
			files: files{
				"a/om.log":       ownLog("om1"),
				"a/om-audit.log": wholeAudit,
				"b/om.log":       ownLog("om2"),
				"b/om-audit.log": auditExcerpt,
			},
			want: "om1:2 om2:2",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			var nodes []string
			for _, n := range linesOf(t, reportOf("17458"), c.files).Nodes() {
				nodes = append(nodes, fmt.Sprintf("%s:%d", n.Component, len(n.Files)))
			}
			if got := strings.Join(nodes, " "); got != c.want {
				t.Errorf("the nodes are %q, want %q", got, c.want)
			}
		})
	}
}

func TestOwnersKeepEqualLogsApart(t *testing.T) {
	all, err := match.Collect(reportOf("17458"), 0)
	if err != nil {
		t.Fatal(err)
	}
	for _, owner := range []string{"om1", "om2"} {
		if err := all.Add(t.Context(), "audit.log", owner, strings.NewReader(wholeAudit)); err != nil {
			t.Fatal(err)
		}
	}
	if got := len(all.Logs()); got != 2 {
		t.Errorf("equal logs of two owners give %d nodes, want 2", got)
	}
}
