package timeline

import (
	"fmt"

	"interleave/engine"
)

// A liveness property is violated by a loop, not by one step. The loop of an opened file is drawn like a race window.

const loopCaption = "repeats forever"

// findLoop returns the steps that violate a property of an opened file by repeating forever, or the zero span.
func findLoop(s *engine.Scenario, t engine.Trace) span {
	if !s.FromFile() || !t.Steps[t.Len()].HasViolation() {
		return span{}
	}
	for _, v := range t.Violations(t.Len()) {
		if v.Kind != engine.KindEventually {
			continue
		}
		if finish, before := t.Finish(); finish == engine.Loop {
			return span{before + 1, t.Len()}
		}
	}
	return span{}
}

// Loop returns the steps of an opened file that violate its property by repeating forever. If there are none, both
// results are 0.
func (r *Run) Loop() (first, last int) { return r.loop.first, r.loop.last }

// markLoop tints the loop on all lanes, and names it in place of its last step.
func (r *Run) markLoop() {
	if r.loop == (span{}) {
		return
	}
	for _, node := range r.lanes {
		r.windows[node] = []span{r.loop}
	}
	for i, e := range r.Events {
		if e.look != failure || e.Step != r.loop.last {
			continue
		}
		r.Events[i].Name = fmt.Sprintf("Steps %d–%d repeat", r.loop.first, r.loop.last)
		if r.loop.first == r.loop.last {
			r.Events[i].Name = fmt.Sprintf("Step %d repeats", r.loop.last)
		}
	}
}
