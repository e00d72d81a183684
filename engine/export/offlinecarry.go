package export

import (
	"fmt"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/internal/carry"
)

// stepNumbers relates the steps of a version on a saved page to the steps that were saved. It is the zero value
// unless the version needs further events.
type stepNumbers struct {
	Inserted []int // the steps that the saved run lacks
	// OfPlain has the step for each step that the version would have without those events. Fragments such as
	// "#15-patched" count in that way.
	OfPlain []int
}

func (n stepNumbers) attributes() templ.Attributes {
	if n.Inserted == nil {
		return nil
	}
	return templ.Attributes{"data-inserted": joinSteps(n.Inserted), "data-plain-steps": joinSteps(n.OfPlain)}
}

func joinSteps(steps []int) string { return strings.Trim(fmt.Sprint(steps), "[]") }

// carryOver returns the saved run in another setup, with the events that only this setup needs.
func carryOver(backend analysis.Backend, saved *analysis.Result, setup engine.Setup) (*analysis.Result, stepNumbers) {
	plain := saved.WithoutTail().WithSetup(setup)
	at := saved.SwitchedWithoutRetry(saved.Address.Beside(setup)).SingleRun(true) // side by side, the run keeps all of its events
	if len(at.Schedule) == len(plain.Schedule) {
		return analysis.Analyze(backend, plain), stepNumbers{}
	}
	carried := analysis.Analyze(backend, at.InTail(0))
	n := stepNumbers{OfPlain: carry.Steps(plain.Schedule, at.Schedule)}
	for step := range len(at.Schedule) {
		if !slices.Contains(n.OfPlain, step) {
			n.Inserted = append(n.Inserted, step)
		}
	}
	replayed := saved.WithSetup(setup).Extended.Trace
	for step := len(n.OfPlain); step <= replayed.Len(); step++ {
		n.OfPlain = append(n.OfPlain, sameOccurrence(replayed, step, carried.Extended.Trace))
	}
	return carried, n
}

// sameOccurrence finds the event of a step in another trace. If the step is a node's third flush, it returns the step
// of that node's third flush there. It returns the other trace's end if there is none.
func sameOccurrence(t engine.Trace, step int, other engine.Trace) int {
	event := t.Steps[step].Event
	i := slices.Index(occurrences(t, event), step)
	there := occurrences(other, event)
	if i < 0 || i >= len(there) {
		return other.Len()
	}
	return there[i]
}

// occurrences returns the steps at which an event happens.
func occurrences(t engine.Trace, event int) (steps []int) {
	for n := 1; n <= t.Len(); n++ {
		if t.Steps[n].Event == event && t.Steps[n].Happened() {
			steps = append(steps, n)
		}
	}
	return steps
}
