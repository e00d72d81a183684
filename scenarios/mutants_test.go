//go:build long

package scenarios_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/report/mutants"
	"interleave/scenarios"
)

// An error in mutants.txt names its line. A valid note gives its reason to each mutant that matches its
// pattern.
func TestMutantsNotes(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"setup no-such", `hdds-17458, mutants.txt:1: `},
		{"# a comment\n\nsmall few", `hdds-17458, mutants.txt:3: small takes a number of states, not "few"`},
		{"drop apply: x", `hdds-17458, mutants.txt:1: a line is "setup WORDS", "small STATES", or what goes unnoticed, " | " and why`},
	} {
		s := *engine.Find(scenarios.All(), "hdds-17458")
		s.Mutants = c.text
		if _, err := mutants.ReadNotes(&s); err == nil || !strings.HasPrefix(err.Error(), c.want) {
			t.Errorf("%q: %v, want %s", c.text, err, c.want)
		}
	}
	s := *engine.Find(scenarios.All(), "hdds-17458")
	s.Mutants = "guard crash: * | first\n*: oms[].Ends | second"
	notes, err := mutants.ReadNotes(&s)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, what := range []string{"guard crash: om{0} is down", "drop evict: oms[].Ends", "drop evict: oms[].Evicted"} {
		why, ok := notes.For(what)
		got = append(got, fmt.Sprint(why, ok))
	}
	if want := []string{"firsttrue", "secondtrue", "false"}; !slices.Equal(got, want) {
		t.Errorf("reasons %q, want %q", got, want)
	}
}
