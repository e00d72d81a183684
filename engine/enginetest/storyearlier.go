package enginetest

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
)

// matchesOlderReleaseOutput reports whether a block expects what an earlier release printed for its
// command. Only the messages of "run -v" have changed, and stories that were written then must
// still pass.
func matchesOlderReleaseOutput(s *engine.Scenario, b engine.Block, scene engine.Scene) bool {
	if b.Command != "run" || !strings.HasPrefix(b.Args, "-v") {
		return false
	}
	today := engine.Replay(scene.Setup.Machine(), scene.Schedule[:scene.Step])
	unpaired := today // as in release 0.5
	unpaired.Steps = slices.Clone(today.Steps)
	sendsOnly := today // as in release 0.4
	sendsOnly.Steps = slices.Clone(today.Steps)
	for n := 1; n <= today.Len(); n++ {
		// Only a replay knows in which step a message was sent.
		_, unpaired.Steps[n].Effects, _ = today.Machine.Step(today.Steps[n-1].State, today.Steps[n].Event)
		sendsOnly.Steps[n].Effects.Transits = nil
	}
	return b.Want == replaceStepDetails(s, scene.Output, today, unpaired) || b.Want == replaceStepDetails(s, scene.Output, today, sendsOnly)
}

// replaceStepDetails returns the output of "run -v" for the last steps of a run, with the details
// that those steps have in another trace.
func replaceStepDetails(s *engine.Scenario, output string, run, other engine.Trace) string {
	details := func(t engine.Trace, n int) (text string) {
		for _, line := range s.Details(t, n) {
			text += "\n   " + line
		}
		return text
	}
	rest := "\n" + output
	done := ""
	for n := run.Len(); n > 0; n-- {
		before, ok := strings.CutSuffix(rest, details(run, n))
		start := strings.LastIndex(before, fmt.Sprintf("\n%d ", n))
		if !ok || start < 0 {
			break
		}
		rest = before[:start]
		done = before[start:] + details(other, n) + done
	}
	return strings.TrimPrefix(rest+done, "\n")
}
