package match_test

import (
	"os"
	"testing"

	"interleave/engine"
	"interleave/engine/match"
	"interleave/engine/symptom"
	"interleave/scenarios"
)

// TestPublic matches lines that others have logged and quoted in apache/ratis#643, apache/ozone#7861
// and apache/ozone#4153. None shows a bug of these reports.
func TestPublic(t *testing.T) {
	for _, c := range []struct {
		file, scenario, component string
		known                     int
		others                    []string // the nodes that no-sign also needs
	}{
		{"ratis-1577", "hdds-16832", "b", 2, []string{"om1", "om3"}}, // a notification at index 0
		{"hdds-12288", "hdds-16832", "b", 1, []string{"om1", "om3"}},
		{"hdds-7739", "hdds-16804", "scm", 0, []string{"d1"}}, // a later Ozone says when the command expires
	} {
		text, err := os.ReadFile("testdata/public/" + c.file + ".log")
		if err != nil {
			t.Fatal(err)
		}
		s := engine.Find(scenarios.All(), c.scenario)
		lines := linesOf(t, s, map[string]string{c.component + ".log": string(text)})
		f := lines.Best(t.Context(), []engine.Setup{s.Default()}, small)
		if wantFit := c.known > 0; (f.Verdict() == match.Fits) != wantFit {
			t.Errorf("%s: the verdict is %s, want a fit: %v", c.file, f.Verdict(), wantFit)
		}
		files := with(logsOf(idleNode, c.others...), c.component+".log", string(text))
		if d := match.Diagnosis(linesOf(t, s, files)); d.Answer != symptom.NoSign {
			t.Errorf("%s beside idle nodes: the diagnosis is %s (%s), want %s", c.file, d.Answer, d.Reason, symptom.NoSign)
		}
		if got := lines.Counts()[0].Known; got != c.known {
			t.Errorf("%s: got %d known lines, want %d", c.file, got, c.known)
		}
	}
}
