package enginetest

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/scenarios/kit"
	"interleave/scenarios/sliptest"
)

// TestSlipsAreNamedOnce checks what Lint and Scenes say of a model with one mistake. Its scene also
// names a property that only an undeclared setup has, which is no mistake.
func TestSlipsAreNamedOnce(t *testing.T) {
	for slip, want := range map[string]string{
		"":          "",
		"noscene":   "",
		"rule":      `the Scene names the rule "lost", and there is none: it is one of durable, twice`,
		"msgto":     `a message of write names the component "user", and there is none: it is one of n1, n2, client`,
		"component": `a message of write names the component "client", and there is none: it is one of n1, n2, producer`,
		"headline":  `the Headline of the preset report is "durabel", and its setup has no such property: it is one of durable`,
		"dupid":     `slip, preset report, after "": "Disk" of n2: two items have the ID disk`,
	} {
		s := kit.Ready(sliptest.Scenario(slip))
		m := s.Default().Machine()
		faults := append(unknownNameFaults(s), sceneFaults(s, nil)...)
		if got := strings.Join(faults, "\n") + headlineFault(s.Presets[0], m.Check(m.Start())); got != want {
			t.Errorf("%q: got\n%s\nwant\n%s", slip, got, want)
		}
	}
}

func TestFinishedReportNeedsAScene(t *testing.T) {
	s := sliptest.Scenario("noscene")
	s.Draft = false
	if faults := sceneFaults(kit.Ready(s), nil); len(faults) != 1 || !strings.HasSuffix(faults[0], "the model has no Scene") {
		t.Errorf("got the faults %q, want one that ends in %q", faults, "the model has no Scene")
	}
}

func TestLintSearchesForImpureActions(t *testing.T) {
	for slip, want := range map[string]string{
		"":            "<nil>",
		"outside":     "crash reads or changes something outside",
		"guardwrites": "the guard of flush changes",
	} {
		if got := fmt.Sprint(findModelPanic(kit.Ready(sliptest.Scenario(slip)))); !strings.Contains(got, want) {
			t.Errorf("%q: got %s, want %s", slip, got, want)
		}
	}
}

func TestStateFaultNamesFieldAndRemedy(t *testing.T) {
	for state, want := range map[engine.State]string{
		struct{ up [2]bool }{}:                     "",
		struct{ nodes [2]struct{ role string } }{}: "state.nodes[].role has the type string: keep an int8 with named constants, and give it words in the view",
		struct{ last *int8 }{}:                     "state.last has the type *int8: keep the value itself, or its index",
		struct{ last any }{}:                       "state.last has the type interface {}: use integers, booleans, and arrays and structs of them",
	} {
		if got := stateTypeFault(reflect.TypeOf(state), "state"); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// TestVersionOfAnotherComponent checks that a model may ask for a version that only some of its
// components have.
func TestVersionOfAnotherComponent(t *testing.T) {
	s := sliptest.Scenario("")
	s.Switches[1].Choices = s.Switches[1].Choices[:1]
	s.Setups = nil
	if _, err := s.Ready(); err != nil {
		t.Error(err)
	}
}
