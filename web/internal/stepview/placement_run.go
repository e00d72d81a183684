package stepview

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/scene"
)

// placements returns the placement of each node at the step shown. It follows the run from the last step whose
// placements are cached, so a click works out one step, however long the run is.
func placements(r *Run, nodes []*nodeEvents) []placement {
	layout := r.challenge.Name
	for _, n := range nodes {
		layout += fmt.Sprint(" ", n.key, " ", n.plan.limit)
	}
	steps := r.replays.Slots(r.setup, layout, r.addr.Schedule[:r.addr.Step], func(known [][][]string) [][][]string {
		w := newPlacementWalk(r, nodes)
		for step := len(known); step <= r.addr.Step; step++ {
			before := make([][]string, len(nodes))
			if step > 0 {
				before = known[step-1]
			}
			known = append(known, w.placeAt(step, before))
		}
		return known
	})
	all := make([]placement, len(nodes))
	for i := range all {
		all[i] = steps[r.addr.Step][i]
	}
	return all
}

// placementWalk follows a run, and tells each node's slots what they need to know of each step.
type placementWalk struct {
	r       *Run
	nodes   []*nodeEvents
	numbers [][]int // for each node, the machine's numbers of the events in its plan
	quiet   engine.Quiet
	halt    haltTest

	// A long run mostly repeats states, so the walk remembers what it has found out about each.
	possible map[engine.State][][]engine.EventInfo
	revivals map[eventInState]bool
}

type eventInState struct {
	state engine.State
	code  string
}

func newPlacementWalk(r *Run, nodes []*nodeEvents) placementWalk {
	w := placementWalk{r: r, nodes: nodes, numbers: make([][]int, len(nodes)), quiet: engine.NewQuiet(r.machine), halt: newHaltTest(r.setup),
		possible: map[engine.State][][]engine.EventInfo{}, revivals: map[eventInState]bool{}}
	for i, n := range nodes {
		for _, e := range n.plan.events {
			number, _ := r.machine.Find(e.Code)
			w.numbers[i] = append(w.numbers[i], number)
		}
	}
	return w
}

func (w placementWalk) placeAt(step int, before [][]string) [][]string {
	state, after := w.r.trace.Steps[step].State, make([][]string, len(w.nodes))
	possible := w.possibleEvents(state)
	for i, n := range w.nodes {
		after[i] = n.plan.nextPlacement(before[i], situation{
			possible: possible[i],
			revives:  func(e engine.EventInfo) bool { return w.mayBeginToRevive(step, e) && w.revives(step, n.key, e) },
			isDue:    func(e engine.EventInfo) bool { return w.isDue(state, e) },
			isHalted: func() bool { return w.halt.holds(state) },
		})
	}
	return after
}

// possibleEvents returns the events that can happen in a state, for each node.
func (w placementWalk) possibleEvents(state engine.State) [][]engine.EventInfo {
	if known, ok := w.possible[state]; ok {
		return known
	}
	byNode := make([][]engine.EventInfo, len(w.nodes))
	for node, numbers := range w.numbers {
		for i, number := range numbers {
			if _, ok := w.try(state, number); ok {
				byNode[node] = append(byNode[node], w.nodes[node].plan.events[i])
			}
		}
	}
	w.possible[state] = byNode
	return byNode
}

// try returns the state after an event, and whether the event can happen. An event at which the model panics counts
// as possible, because its button reports the panic.
func (w placementWalk) try(state engine.State, number int) (next engine.State, ok bool) {
	if engine.Contain(func() { next, ok = w.quiet.Next(state, number) }) != nil {
		return state, true
	}
	return next, ok
}

func (w placementWalk) isDue(state engine.State, election engine.EventInfo) bool {
	if !w.halt.holds(state) {
		return false
	}
	number, _ := w.r.machine.Find(election.Code)
	next, _ := w.try(state, number)
	return !w.halt.holds(next)
}

// mayBeginToRevive saves drawing two scenes for each event that waits in a menu, at each step. What did not revive a
// node before can do so now only if it has just become possible, or if the environment has acted on the node.
func (w placementWalk) mayBeginToRevive(step int, e engine.EventInfo) bool {
	if step == 0 {
		return true
	}
	last := w.r.trace.Event(step)
	if isOutside := last.Group == engine.GroupEnvironment || last.Sign == engine.Fault; isOutside && last.Component == e.Component {
		return true
	}
	number, _ := w.r.machine.Find(e.Code)
	_, wasPossible := w.try(w.r.trace.Steps[step-1].State, number)
	return !wasPossible
}

// revives reports whether e restarts or reconnects a node. A node that restarts may still be partitioned.
func (w placementWalk) revives(step int, node string, e engine.EventInfo) (revives bool) {
	key := eventInState{w.r.trace.Steps[step].State, e.Code}
	if known, ok := w.revivals[key]; ok {
		return known
	}
	conditionAt := func(s engine.Step) scene.Condition {
		drawing, _ := engine.Trace{Machine: w.r.machine, Steps: []engine.Step{s}}.Scene(0)
		return drawing.Node(node).Condition
	}
	_ = engine.Contain(func() { // the event's own button reports a panic
		if before := conditionAt(w.r.trace.Steps[step]); before != scene.Running {
			after := conditionAt(w.r.analysis.Peek(step, e.Event))
			revives = after == scene.Running || before != after && after == scene.Partitioned
		}
	})
	w.revivals[key] = revives
	return revives
}
