package ask

import (
	"context"

	"interleave/engine"
	"interleave/engine/explore"
)

// Search looks for the nearest state in which all conditions are true. The result has one answer, in the form of
// an answer for a reachable-property. If a value in the question never occurred, the answer's Reason may warn that
// it is mistyped.
func (b *Bound) Search(ctx context.Context, m engine.Machine, o explore.Options) explore.Result {
	r := explore.FindEach(ctx, m, o, func() func(engine.State) bool {
		read := engine.CellReader(m, b.places)
		return func(s engine.State) bool { return b.holdsForCells(read(s)) }
	})
	for i := range r.Answers {
		a := &r.Answers[i]
		a.Name = "ask"
		a.Title = b.Question.String()
		if r.Panic != nil || b.ValuesSeen() {
			continue
		}
		complete := r.Complete
		if a.HasSchedule() { // a "≠" may have matched before the search saw the value, so look further
			complete = b.searchForAskedValues(ctx, m, o)
		}
		if complete {
			a.Reason = b.unseenValueWarning("", false)
		} else {
			a.Reason = b.unseenValueWarning("In these states ", a.HasSchedule())
		}
	}
	return r
}

// Step returns the first step of a run, at or after from, in which all conditions are true. It
// returns -1 if there is none.
func (b *Bound) Step(t engine.Trace, from int) int {
	for n := from; n < len(t.Steps); n++ {
		if b.holds(t.View(n)) {
			return n
		}
	}
	return -1
}
