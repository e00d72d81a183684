package engine

// Trace is a schedule replayed on a machine: step 0 is the start, step n the
// state after the n-th event.
type Trace struct {
	Machine Machine
	Steps   []Step
}

// Step is one state of a trace and the event that led to it.
type Step struct {
	Event      int    // number of the event in Machine.Events; -1 at the start
	Reason     string // why the event did not happen; empty when it did
	State      State
	Effects    Effects
	Tallies    Tallies
	Properties []PropertyStatus
}

// Happened reports whether the step's event took place.
func (s Step) Happened() bool { return s.Reason == "" }

// HasViolation reports whether a required property is violated at the step.
func (s Step) HasViolation() bool {
	for i := range s.Properties {
		if s.Properties[i].IsRequiredViolation() {
			return true
		}
	}
	return false
}

// Replay runs a schedule from the start. An event that cannot happen leaves
// the state as it is and the replay goes on. The schedule's events must be
// known to the machine (see Scenario.Schedule).
func Replay(m Machine, schedule Schedule) Trace {
	t := Trace{m, make([]Step, 0, len(schedule)+1)}
	t.appendStep(Step{Event: -1, State: m.Start()})
	for _, e := range schedule {
		t.applyEvent(e)
	}
	t.linkTransitsToSends(0)
	return t
}

// Further returns a copy of the trace extended by more events, as [Replay] would from the start.
func (t Trace) Further(more Schedule) Trace {
	t.Steps = append(make([]Step, 0, len(t.Steps)+len(more)), t.Steps...)
	t.setLastVerdicts() // undo what Finalized may have done to its verdicts
	for _, e := range more {
		t.applyEvent(e)
	}
	t.linkTransitsToSends(len(t.Steps) - len(more))
	return t
}

// applyEvent appends the step that an event leads to.
func (t *Trace) applyEvent(e Event) {
	defer repanicWithEvents(t.lazyEventCodes(t.Len()))
	last := t.Steps[t.Len()]
	n, _ := t.Machine.Find(string(e))
	next := Step{Event: n, Tallies: last.Tallies}
	next.State, next.Effects, next.Reason = t.Machine.Step(last.State, n)
	if len(next.Effects.Counted) > 0 {
		next.Tallies = Tallies{}
		for cell, count := range last.Tallies {
			next.Tallies[cell] = count
		}
		for cell, count := range next.Effects.Counted {
			next.Tallies[cell] += count
		}
	}
	t.appendStep(next)
}

func (t *Trace) appendStep(next Step) {
	t.Steps = append(t.Steps, next)
	t.setLastVerdicts()
}

// setLastVerdicts sets the verdicts of the last step, assuming that the run may go on.
func (t *Trace) setLastVerdicts() {
	defer repanicWithEvents(t.lazyEventCodes(t.Len()))
	now := &t.Steps[t.Len()]
	now.Properties = t.Machine.Check(now.State)
	if t.Len() == 0 {
		return
	}
	for i, v := range t.Steps[t.Len()-1].Properties {
		if v.Result == Reached { // a reached property stays reached
			now.Properties[i] = v
		}
	}
}

// appliedEventCodes returns the codes of the events of steps, without those that were blocked.
func appliedEventCodes(m Machine, steps []Step) []string {
	var all []string
	for _, s := range steps {
		if s.Event >= 0 && s.Happened() {
			all = append(all, m.Events()[s.Event].Code)
		}
	}
	return all
}

// lazyEventCodes returns a function that computes the codes of the events applied up to step n.
// repanicWithEvents calls it only after a panic.
func (t Trace) lazyEventCodes(n int) func() []string {
	return func() []string { return appliedEventCodes(t.Machine, t.Steps[:n+1]) }
}

// Len returns the number of events.
func (t Trace) Len() int { return len(t.Steps) - 1 }

// View returns the values of the state at step n.
func (t Trace) View(n int) View {
	defer repanicWithEvents(t.lazyEventCodes(n))
	return t.Machine.View(t.Steps[n].State, t.Steps[n].Tallies)
}

// Changes returns the cells that step n changed, or nil for the start.
func (t Trace) Changes(n int) []Change {
	if n == 0 {
		return nil
	}
	return Diff(t.viewsAroundStep(n))
}

// ChangesWithAliases is like [Trace.Changes], and also lists the changed [View.Aliases]: hidden
// cells with the whole value of a variable that is shown as several cells.
func (t Trace) ChangesWithAliases(n int) []Change {
	if n == 0 {
		return nil
	}
	before, after := t.viewsAroundStep(n)
	return Diff(before.WithAliases(), after.WithAliases())
}

// Details is like [Trace.Changes], but lists each changed member of a structured value separately,
// such as "shared/coord.votes".
func (t Trace) Details(n int) []Change {
	if n == 0 {
		return nil
	}
	return diffMembers(t.viewsAroundStep(n))
}

// ChangedView is like [Trace.View] for a step n ≥ 1, but may omit the cells that the step did not change.
func (t Trace) ChangedView(n int) View {
	_, after := t.viewsAroundStep(n)
	return after
}

// A viewReducer is a machine that gives access to [Model.Changed].
type viewReducer interface {
	viewsOfChangedCells(before, after State) (was, is View, ok bool)
}

func (c *compiled[S]) viewsOfChangedCells(before, after State) (was, is View, ok bool) {
	if c.model.Changed == nil {
		return View{}, View{}, false
	}
	from, to := before.(S), after.(S)
	defer repanicWithName(func() string { return "the view" })
	was, is = c.model.Changed(&from, &to)
	return was, is, true
}

// viewsAroundStep returns the views before and after step n. They may omit cells that the step did
// not change.
func (t Trace) viewsAroundStep(n int) (before, after View) {
	if r, ok := t.Machine.(viewReducer); ok {
		if before, after, ok = r.viewsOfChangedCells(t.Steps[n-1].State, t.Steps[n].State); ok {
			return before, after
		}
	}
	return t.View(n - 1), t.View(n)
}

// Choices returns every event of the setup as a candidate for the step after n: each with its text
// and, if it cannot happen there, the reason.
func (t Trace) Choices(n int) []CandidateEvent {
	defer repanicWithEvents(t.lazyEventCodes(n))
	return t.Machine.Choices(t.Steps[n].State)
}

// Next returns the events that can happen after step n, and those that cannot, with their reasons.
func (t Trace) Next(n int) (can, cannot []CandidateEvent) {
	for _, c := range t.Choices(n) {
		if c.Reason == "" {
			can = append(can, c)
		} else {
			cannot = append(cannot, c)
		}
	}
	return can, cannot
}

// Event returns the name, code and label of the event of step n ≥ 1. If the step has recorded who
// acted, with [Recorder.Actor], that is the result's Component.
func (t Trace) Event(n int) EventInfo {
	info := t.Machine.Events()[t.Steps[n].Event]
	if actor := t.Steps[n].Effects.Actor; actor != "" {
		info.Component = actor
	}
	return info
}

// Words returns the event of step n ≥ 1 as a sentence, such as "om2 applies entry 4: DeleteBucket
// b", and in brief, such as "apply 4". An event that could not happen has only its general label and
// the name of its action.
func (t Trace) Words(n int) Words {
	defer repanicWithEvents(t.lazyEventCodes(n - 1))
	return t.Machine.Words(t.Steps[n-1].State, t.Steps[n].Event)
}

// Breaks returns the properties that are violated at step n and were not at step n-1. For step 0 it
// returns all violated properties.
func (t Trace) Breaks(n int) []PropertyStatus {
	var violations []PropertyStatus
	for i, v := range t.Steps[n].Properties {
		if v.Result == Violated && (n == 0 || t.Steps[n-1].Properties[i].Result != Violated) {
			violations = append(violations, v)
		}
	}
	return violations
}

// Violations returns the properties that are violated at step n.
func (t Trace) Violations(n int) []PropertyStatus {
	var violated []PropertyStatus
	for _, v := range t.Steps[n].Properties {
		if v.Result == Violated {
			violated = append(violated, v)
		}
	}
	return violated
}
