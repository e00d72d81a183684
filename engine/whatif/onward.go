package whatif

import (
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
)

// Continuation is a run with fair events added, each in its turn.
type Continuation struct {
	Trace   engine.Trace // the run, and what follows
	From    int          // the run's own last step
	Settled int          // from here on it repeats itself or is at rest; -1: not within the bound
}

// Continue adds fair events to a run.
func Continue(t engine.Trace) Continuation {
	continued, settled := analysis.Continue(t)
	return Continuation{Trace: continued, From: t.Len(), Settled: settled}
}

// Schedule returns the events of the run and of its continuation.
func (c Continuation) Schedule() engine.Schedule {
	var all engine.Schedule
	for n := 1; n <= c.Trace.Len(); n++ {
		all = append(all, c.Trace.Event(n).Event)
	}
	return all
}

// ToRest is like Schedule, but stops where the system has come to rest.
func (c Continuation) ToRest() engine.Schedule {
	moves := func(s engine.Step) bool { return s.State != c.Trace.Steps[c.Settled].State }
	if c.Settled >= 0 && !slices.ContainsFunc(c.Trace.Steps[c.Settled:], moves) {
		return c.Schedule()[:c.Settled]
	}
	return c.Schedule()
}

// FinalValue returns a cell as it is in the end. ok is false if that is its value at the run's own
// last step, if it has none, or if it keeps changing.
func (c Continuation) FinalValue(key string) (end engine.Cell, ok bool) {
	now, ok := c.Trace.View(c.From).Cell(key)
	if !ok || c.Settled < 0 {
		return end, false
	}
	end, ok = c.Trace.View(c.Settled).Cell(key)
	for n := c.Settled + 1; ok && n <= c.Trace.Len(); n++ {
		later, _ := c.Trace.View(n).Cell(key)
		ok = later.Value == end.Value
	}
	return end, ok && end.Value != now.Value && end.Value != engine.Nothing && end.Value != engine.Empty
}

// LaterViolation returns the first promised rule that an added event breaks.
func (c Continuation) LaterViolation() (analysis.Violation, bool) {
	for n := c.From + 1; n <= c.Trace.Len(); n++ {
		verdicts := c.Trace.Steps[n].Verdicts
		if i := slices.IndexFunc(verdicts, engine.Verdict.Defect); i >= 0 {
			return analysis.Violation{Verdict: verdicts[i], Step: n}, true
		}
	}
	return analysis.Violation{}, false
}

// Repeats reports whether a run has been in its last state before, and one more round of fair
// events would only lead there again.
func Repeats(t engine.Trace) bool {
	end := t.Steps[t.Len()].State
	first := slices.IndexFunc(t.Steps, func(s engine.Step) bool { return s.State == end })
	if !slices.ContainsFunc(t.Steps[first:], func(s engine.Step) bool { return s.State != end }) {
		return false
	}
	state := end
	for _, event := range engine.Fair(t.Machine.Events()) {
		state, _, _ = t.Machine.Step(state, event)
	}
	return state == end
}

// ShownDifferences returns the differences of two runs that explain a violation of the first at its
// last step: their first one, and one in the cells that show the violation. A first difference in
// a cell that is not pinned is left out if the other says enough.
func ShownDifferences(p compare.Pair, shows []string) []compare.Difference {
	first, ok := p.First(shows...)
	last := p.A.Len()
	if !ok {
		return nil
	}
	here, there := p.A.View(last), p.B.View(last)
	for _, key := range shows {
		a, ok := here.Cell(key)
		b, also := there.Cell(key)
		if first.Step == last || !ok || !also || a.Value == b.Value || key == first.Key {
			continue
		}
		shown := compare.Difference{Step: last, Key: key, A: a, B: b}
		if first.Missed == "" && !first.A.Pinned && !first.B.Pinned {
			return []compare.Difference{shown}
		}
		return []compare.Difference{first, shown}
	}
	return []compare.Difference{first}
}
