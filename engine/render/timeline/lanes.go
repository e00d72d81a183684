package timeline

import (
	"slices"

	"github.com/a-h/templ"

	"interleave/engine/render/band"
)

// omitsRoutine reports whether the drawing shows only the key events of a run, as it does for a preset.
func (d Drawing) omitsRoutine(r *Run) bool { return r.HasRoutine && !d.IsOwn && !d.Grows }

// lanesOf returns the components that have a lane, or "" alone if they share one.
func (d Drawing) lanesOf(r *Run) []string {
	lanes := r.lanes
	if d.omitsRoutine(r) {
		lanes = lanesWithEvents(lanes, r.Events)
	}
	if r.hasTooMany(lanes) || len(lanes) == 0 {
		return []string{""}
	}
	return lanes
}

// sharedLane is the component of an opened file that takes the steps of no process.
const sharedLane = "shared"

// hasTooMany reports whether more than maxLanes nodes need a lane. The shared variables of a file are no node.
func (r *Run) hasTooMany(lanes []string) bool {
	nodes := len(lanes)
	if r.scenario.FromFile() && slices.Contains(lanes, sharedLane) {
		nodes--
	}
	return nodes > maxLanes
}

func lanesWithEvents(lanes []string, events []Event) []string {
	return slices.DeleteFunc(slices.Clone(lanes), func(node string) bool {
		return !slices.ContainsFunc(events, func(e Event) bool { return e.Node == node })
	})
}

// addLanes adds the lanes of a run. The lanes of a second run begin at the step where it departs from the first
// run. A component without a key event from that step on gets no second lane.
func (l *layout) addLanes(r *Run, isSecond bool) {
	events := l.visibleEvents(r)
	lanes := l.lanesOf(r)
	from := 0
	if isSecond {
		from = departure(l.Tracks[0].Run, r)
		events = slices.DeleteFunc(events, func(e Event) bool {
			isShownByBand := e.look == converged && e.isStandIn
			return e.Step < from || isShownByBand
		})
		lanes = lanesWithEvents(r.lanes, events)
		if r.hasTooMany(lanes) {
			lanes = []string{""}
		}
	}
	turn := slices.IndexFunc(events, func(e Event) bool { return e.look == failure })
	failedAt, recoveredAt := unrecoveredSteps(events)
	shelf := 0
	all := append(events, l.unnamedEvents(r, events, from)...)
	for i, node := range lanes {
		lane := &row{title: r.scenario.TitleOf(node), run: r, node: node, from: from, hasShelf: i == 0 || !l.isStacked}
		if lane.hasShelf {
			shelf = len(l.rows)
		}
		if !l.Conceals && l.Strips == nil {
			lane.spans = r.windows[node]
		}
		for _, e := range all {
			if node == "" && e.Node != "" && e.Name != "" && e.look != failure {
				e.Name = shorten(r.scenario.TitleOf(e.Node)+": "+e.Name, maxNameLength)
			}
			// The first lane also takes the events of components that have no lane.
			lacksLane := i == 0 && !slices.Contains(lanes, e.Node)
			isStray := lacksLane && (node == "" || e.Name != "")
			if e.Node == node || isStray {
				n := newName(e, len(l.rows), shelf)
				isUnrecovered := failedAt < e.Step && e.Step < recoveredAt
				n.isRemedy = isUnrecovered && r.trace.Event(e.Step).Action == "restart"
				isWellAfterFailure := turn >= 0 && e.Step > events[turn].Step+1
				isRoutine := e.look == plain && !n.isRemedy
				n.isAftermath = isRoutine && isWellAfterFailure && l.Strips == nil
				lane.names = append(lane.names, n)
			}
		}
		slices.SortStableFunc(lane.names, func(a, b *name) int { return a.Step - b.Step })
		l.rows = append(l.rows, lane)
	}
}

// unnamedEvents returns the steps that get a dot but no name, beginning at step from. These are the repetitions of
// named events, and the last step of a reader's own run. If the model names no key events, every other step that
// happens is included.
func (l *layout) unnamedEvents(r *Run, named []Event, from int) (all []Event) {
	if r.extended == nil {
		return nil
	}
	hasDot := map[int]bool{}
	add := func(step int) {
		if !hasDot[step] && step >= max(1, from) && step <= l.lastVisible() {
			all = append(all, Event{Step: step, Node: r.nodes[step]})
			hasDot[step] = true
		}
	}
	for _, e := range named {
		hasDot[e.Step] = true
	}
	for _, e := range named {
		for _, step := range e.repeats {
			if e.look != failure { // it may repeat forever
				add(step)
			}
		}
	}
	if l.IsOwn {
		add(r.extended.StepsBeforeTail)
	}
	for step := 1; step <= r.trace.Len() && !r.HasRoutine; step++ {
		if r.trace.Steps[step].Happened() {
			add(step)
		}
	}
	return all
}

func (d Drawing) visibleEvents(r *Run) (all []Event) {
	named, _ := r.namedEvents()
	for _, e := range named {
		if e.Step > d.lastVisible() {
			break
		}
		count, _ := slices.BinarySearch(e.repeats, d.lastVisible()+1)
		e.repeats = e.repeats[:count]
		if d.Conceals && e.look != failure {
			e.look = plain
			e.note = ""
			if e.isStandIn {
				continue
			}
		}
		all = append(all, e)
	}
	return all
}

// departure returns the first step at which two runs differ in an event, in whether it happens, or
// in its name.
func departure(a, b *Run) int {
	n := 0
	stepsA, stepsB := a.trace.Steps, b.trace.Steps
	for ; n < min(len(stepsA), len(stepsB)); n++ {
		if stepsA[n].Event != stepsB[n].Event || stepsA[n].Happened() != stepsB[n].Happened() {
			break
		}
	}
	isSame := func(x, y Event) bool { return x.Step == y.Step && x.Text() == y.Text() }
	shared := 0
	for shared < min(len(a.Events), len(b.Events)) && isSame(a.Events[shared], b.Events[shared]) {
		shared++
	}
	for _, r := range []*Run{a, b} {
		if shared < len(r.Events) {
			n = min(n, r.Events[shared].Step)
		}
	}
	return n
}

// classes returns the CSS classes that say how the drawing is arranged.
func (l *layout) classes() templ.CSSClasses {
	return templ.Classes(
		"timeline",
		templ.KV("has-history", l.history != nil),
		templ.KV("has-curve", l.drawsCurves()),
		templ.KV("has-strips", l.Strips != nil),
		templ.KV("is-stacked", l.isStacked),
	)
}

// hasDotAtCursor reports whether a numbered dot marks the step that is shown, so that it needs no cursor.
func (l *layout) hasDotAtCursor() bool {
	return l.Strips == nil && slices.ContainsFunc(l.rows, func(r *row) bool {
		return slices.ContainsFunc(r.names, func(n *name) bool { return n.Step == l.Step })
	})
}

// solidEnd returns where the line of a lane turns from solid to dashed, in the units of its picture.
func (l *layout) solidEnd(r *row) int {
	if l.Step < 0 {
		return band.Width
	}
	return l.axis.units(max(r.from, l.lastPassed()))
}

// unrecoveredSteps returns the steps of a run's first failure and of its recovery. Both are 0 if it lacks either.
func unrecoveredSteps(events []Event) (from, to int) {
	failed := slices.IndexFunc(events, func(e Event) bool { return e.look == failure })
	recovery := slices.IndexFunc(events, func(e Event) bool { return e.look == recovered })
	if failed < 0 || recovery < 0 {
		return 0, 0
	}
	return events[failed].Step, events[recovery].Step
}
