//go:build long

package scenarios_test

import (
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/scenarios"
)

// TestThreadsShareAMachine replays each preset on two threads that share a machine, as pages and searches do.
// Both must see the same. ./check runs it with the race detector, which finds a model that
// writes anywhere but to its state.
func TestThreadsShareAMachine(t *testing.T) {
	for _, s := range scenarios.All() {
		for _, p := range s.Presets {
			setup, events, err := s.Preset(p.Name)
			if err != nil {
				t.Fatal(err)
			}
			machine := setup.Machine()
			var ends [2]struct {
				Values  any
				Choices []engine.CandidateEvent
			}
			var threads sync.WaitGroup
			for i := range ends {
				threads.Go(func() {
					run := engine.Replay(machine, events)
					ends[i].Values = run.View(run.Len()).Values()
					ends[i].Choices = machine.Choices(run.Steps[run.Len()].State)
				})
			}
			threads.Wait()
			if diff := cmp.Diff(ends[0], ends[1]); diff != "" {
				t.Errorf("%s, preset %s ends differently on two threads:\n%s", s.ID, p.Name, diff)
			}
		}
	}
}
