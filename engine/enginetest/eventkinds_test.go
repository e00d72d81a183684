package enginetest

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/scenarios/kit"
	"interleave/scenarios/sliptest"
)

func TestEventKindFaults(t *testing.T) {
	for want, kinds := range map[string][]engine.EventKind{
		"":                   {{Actions: []string{"flush", "crash"}}},
		"does not have":      {{Actions: []string{"flsuh"}}},
		"in two EventKinds":  {{Actions: []string{"flush"}}, {Actions: []string{"flush"}}},
		"kind is OneAtATime": {{Actions: []string{"write", "flush", "crash"}, OneAtATime: true}},
	} {
		s := sliptest.Scenario("")
		s.EventKinds = kinds
		if got := strings.Join(eventKindFaults(kit.Ready(s)), "\n"); !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("%v: got %q, want %q", kinds, got, want)
		}
	}
}

func TestRacingActionsGetAWarning(t *testing.T) {
	for actions, wantsWarning := range map[string]bool{"flush crash": true, "flush": false} {
		s := sliptest.Scenario("")
		s.EventKinds = []engine.EventKind{{Actions: strings.Fields(actions)}}
		ready := kit.Ready(s)
		warnings := eventKindWarnings(ready)
		faults := eventKindFaults(ready)
		if (warnings != nil) != wantsWarning || faults != nil {
			t.Errorf("%s: got the warnings %q and the faults %q; want a warning: %v, and no faults",
				actions, warnings, faults, wantsWarning)
		}
	}
}
