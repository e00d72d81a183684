package results_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/scenarios/hdds13086"
)

// Read returns the results that Print wrote. It drops a result that
// the model contradicts and keeps the others.
func TestRead(t *testing.T) {
	s := hdds13086.Scenario()
	found := map[engine.Setup]explore.Result{}
	var searched []explore.Result
	for _, n := range s.Setups {
		u, _ := s.Named(n.Name)
		found[u] = explore.Search(t.Context(), u.Machine(), explore.Options{})
		searched = append(searched, found[u])
	}
	text, err := results.Print(s, searched)
	if err != nil {
		t.Fatal(err)
	}
	unpatched, _ := s.Named("shipped")
	others := map[engine.Setup]explore.Result{}
	for u, r := range found {
		if u != unpatched {
			others[u] = r
		}
	}
	violated, _ := found[unpatched].Answer("one-at-a-time")
	schedule := s.Codes(violated.Schedule)
	for _, c := range []struct {
		name, old, new string
		want           map[engine.Setup]explore.Result
	}{
		{"as written", "", "", found},
		{"with a setup that is no longer declared", "\n\nshipped\n", "\n\nformer\n", others},
		{"with an unknown event", schedule, schedule + ".zz9", others},
		{"with an event that cannot happen", schedule, "f3." + schedule, others},
		{"with a schedule that breaks nothing", schedule, strings.Split(schedule, ".")[0], others},
		{"with another property", "\none-at-a-time broken", "\nall-at-once broken", others},
	} {
		s.Verdicts = strings.Replace(text, c.old, c.new, 1)
		if c.old != "" && s.Verdicts == text {
			t.Fatalf("%s: the file has no %q:\n%s", c.name, c.old, text)
		}
		if diff := cmp.Diff(c.want, results.Read(s)); diff != "" {
			t.Errorf("%s (- want, + read):\n%s", c.name, diff)
		}
	}
}
