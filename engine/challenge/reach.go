package challenge

import (
	"context"
	"sort"

	"interleave/engine"
	"interleave/engine/explore"
)

// reachStates bounds each search for the goal, so that a step does not wait for it.
const reachStates = 5000

// DeadEnd reports whether a search has shown that no order of events leads from a step of a run to
// the goal. since is then the first step of which that is known. A challenge that nobody can solve
// has no dead end, because that would give its answer away.
func DeadEnd(c engine.Posed, t engine.Trace, step int) (since int, ok bool) {
	if c.Mends() || c.Solution == "" {
		return 0, false
	}
	isDead := func(n int) bool {
		r := explore.Search(context.Background(), t.Machine, explore.Options{From: t.Steps[n].State, MaxStates: reachStates, Threads: 1})
		a, found := r.Answer(c.Property)
		return r.Complete && found && a.Verdict == engine.Holds
	}
	if step == 0 || !isDead(step) {
		return 0, false
	}
	return sort.Search(step, isDead), true // what follows a dead end is one, too
}
