package challenge

import (
	"context"
	"sort"

	"interleave/engine"
	"interleave/engine/explore"
)

// reachStates bounds each search for the goal, so that a step does not wait for it.
const reachStates = 5000

// DeadEnd reports whether a search has shown that no interleaving leads from a step of a run to the goal. since is
// then the earliest step that is known to be a dead end. It returns false for a challenge without a solution, so
// as not to give the answer away.
func DeadEnd(c engine.ParsedChallenge, t engine.Trace, step int) (since int, ok bool) {
	if c.Mends() || c.Solution == "" {
		return 0, false
	}
	isDead := func(n int) bool {
		if c.IsTask() {
			presses, isKnown := searchGoal(c, progressAt(c, t, n))
			return isKnown && presses < 0
		}
		r := explore.Search(context.Background(), t.Machine, explore.Options{From: t.Steps[n].State, MaxStates: reachStates, Threads: 1})
		a, found := r.Answer(c.Property)
		return r.Complete && found && a.Verdict == engine.Holds
	}
	start := len(c.Events)
	if step <= start || !isDead(step) {
		return 0, false
	}
	// Every step after a dead end is a dead end too, so a binary search finds the first.
	return start + sort.Search(step-start, func(n int) bool { return isDead(start + n) }), true
}

// FewestPresses returns how many presses on the buttons of a task lead from a state to its goal, or
// -1 if no order of them does. isKnown is false if there are too many states to tell.
func FewestPresses(c engine.ParsedChallenge, from engine.State) (presses int, isKnown bool) {
	return searchGoal(c, progress{}.advance(c, from, c.Setup.Machine().Check(from)))
}

// searchGoal is like [FewestPresses], but also counts what a run has achieved before its last state.
func searchGoal(c engine.ParsedChallenge, from progress) (presses int, isKnown bool) {
	m := c.Setup.Machine()
	var buttons []int
	for i, e := range m.Events() {
		if e.Absent == "" && c.Button(e.Code) >= 0 {
			buttons = append(buttons, i)
		}
	}
	distance := map[progress]int{from: 0}
	for queue := []progress{from}; len(queue) > 0; queue = queue[1:] {
		p := queue[0]
		if p.meetsGoal(c, m) {
			return distance[p], true
		}
		if len(distance) > reachStates {
			return -1, false
		}
		for _, event := range buttons {
			state, _, reason := m.Step(p.state, event)
			if reason != "" {
				continue
			}
			next := p.advance(c, state, m.Check(state))
			if _, isSeen := distance[next]; !isSeen {
				distance[next] = distance[p] + 1
				queue = append(queue, next)
			}
		}
	}
	return -1, true
}
