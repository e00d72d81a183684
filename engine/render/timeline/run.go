// Package timeline draws a run from left to right: a lane for each component with its key events as
// numbered dots and the race window, or the history of one value, and below them the band of outcomes.
//
// A [Run] and a [History] do not depend on the step that is shown, so callers may cache them. A
// [Drawing] renders them at one step.
package timeline

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/internal/carry"
	"interleave/engine/render/band"
	"interleave/engine/traceinfo"
)

// Run is what a timeline knows of one run. It must not be modified.
type Run struct {
	Events     []Event // the key events, in order
	Violations []int   // the steps at which a property is newly violated
	// Skips are the steps that Next, Back and Play pass over, because they cannot happen with the
	// run's versions. The step at which a version takes effect is never among them, nor is the last,
	// nor a step that the timeline names, such as a refused request.
	Skips []int
	// HasRoutine reports whether the model names key events, so that all other steps are routine.
	HasRoutine bool

	scenario *engine.Scenario
	trace    engine.Trace
	extended *analysis.ExtendedRun // nil for an opened file
	fileBand *band.Band
	missed   map[int]Event // see findMissed

	nodes   []string // for each step, the component on whose lane it stands
	lanes   []string // the components that have a lane, in the scenario's order
	omitted []string // the titles of the components that the band must not name
	window  string   // the fact that holds in the race window
	windows map[string][]span
	loop    span // see Loop

	isPlainDot func(step int) bool // see WithPlainDots; it may be nil
}

// A span is a range of steps, with both ends.
type span struct{ first, last int }

// extendSpans adds step n, which must follow all steps of spans.
func extendSpans(spans []span, n int) []span {
	if end := len(spans) - 1; end >= 0 && spans[end].last == n-1 {
		spans[end].last = n
		return spans
	}
	return append(spans, span{n, n})
}

// OfExtendedRun returns the timeline of a model's run, including its tail.
func OfExtendedRun(f *analysis.ExtendedRun) *Run {
	r := &Run{scenario: f.Setup.Scenario(), trace: f.Trace, extended: f, missed: findMissed(f)}
	r.scanSteps()
	for n := 1; n < f.Trace.Len() && n != f.Landmarks.Infeasible; n++ {
		_, isMissed := r.missed[n]
		if f.Trace.Steps[n].Happened() || n == f.Landmarks.Acts || isMissed {
			continue
		}
		if f.Landmarks.Acts >= 0 || carry.IsAutomatic(f.Trace.Event(n)) { // an unpatched run skips what only the patch needs
			r.Skips = append(r.Skips, n)
		}
	}
	return r
}

// OfTrace returns the timeline of a run of an opened file.
func OfTrace(s *engine.Scenario, t engine.Trace) *Run {
	r := &Run{scenario: s, trace: t, fileBand: band.OfTrace(s, t)}
	r.loop = findLoop(s, t)
	r.scanSteps()
	r.markLoop()
	return r
}

// Band returns the outcome of each step up to the given step. For an opened file, the band always has all steps.
func (r *Run) Band(last int) *band.Band {
	if r.extended == nil {
		return r.fileBand
	}
	return band.OfOutcomes(r.extended, last).WithoutNames(r.omitted)
}

// WithLanes returns a copy of r that has only the lanes and key events of the given components.
func (r *Run) WithLanes(nodes []string) *Run {
	part := *r
	part.lanes = slices.DeleteFunc(slices.Clone(r.lanes), func(node string) bool { return !slices.Contains(nodes, node) })
	part.Events = slices.DeleteFunc(slices.Clone(r.Events), func(e Event) bool { return !slices.Contains(nodes, e.Node) })
	return &part
}

// WithoutNode returns a copy of r that has no lane for a component, and does not say that it lags.
func (r *Run) WithoutNode(node string) *Run {
	part := r.WithLanes(slices.DeleteFunc(slices.Concat(r.lanes, r.nodes), func(other string) bool { return other == node }))
	part.omitted = append(slices.Clone(r.omitted), r.scenario.TitleOf(node))
	return part
}

func (r *Run) scanSteps() {
	t := r.trace
	events := r.trace.Machine.Events()
	r.nodes = make([]string, len(t.Steps))
	r.windows = map[string][]span{}
	for n := 1; n <= t.Len(); n++ {
		r.nodes[n] = cmp.Or(t.Steps[n].Effects.Actor, events[t.Steps[n].Event].Component)
		if _, ok := r.newViolation(n); ok && r.blames(n) {
			r.Violations = append(r.Violations, n)
		}
	}
	declared := map[int]engine.KeyEvent{}
	_ = engine.CatchPanic(func() { // the rest is drawn all the same, and the scenario's lint reports the panic
		for n := 0; n <= t.Len(); n++ {
			key := t.KeyEvent(n)
			r.nodes[n] = cmp.Or(key.Node, r.nodes[n])
			if key.Name != "" {
				declared[n] = key
			}
			var inside []string
			r.window, inside = t.RaceWindow(n)
			for _, node := range inside {
				r.windows[node] = extendSpans(r.windows[node], n)
			}
		}
	})
	if traceinfo.Of(r.scenario).MayLackViolation() {
		declared[t.Len()] = engine.KeyEvent{Name: "The file is cut"}
	}
	r.HasRoutine = len(declared) > 0 && r.extended != nil
	r.nameEvents(declared)
	r.chooseLanes()
}

// blames reports whether the violation that begins at a step is drawn as the failure of that step.
func (r *Run) blames(step int) bool {
	if r.extended == nil {
		return !traceinfo.Of(r.scenario).MayLackViolation()
	}
	return r.extended.OutcomeAt(step) == analysis.Failed
}

// newViolation returns a required property that step n violates and the step before did not.
func (r *Run) newViolation(n int) (engine.PropertyStatus, bool) {
	return r.newViolationWhere(n, func(string) bool { return true })
}

func (r *Run) newViolationWhere(n int, accepts func(property string) bool) (engine.PropertyStatus, bool) {
	verdicts := r.trace.Steps[n].Properties
	for i := range verdicts {
		v := &verdicts[i]
		if !v.IsRequiredViolation() {
			continue
		}
		wasViolated := n > 0 && r.trace.Steps[n-1].Properties[i].Result == engine.Violated
		if !wasViolated && accepts(v.Property) {
			return *v, true
		}
	}
	return engine.PropertyStatus{}, false
}

// chooseLanes gives a lane to each component that has a step or a window in the run. A replica that
// can act in the setup has one from the start, so that the lanes stay while a reader adds events.
func (r *Run) chooseLanes() {
	canAct := map[string]bool{}
	acts := map[string]bool{}
	events := r.trace.Machine.Events()
	for i := range events {
		if events[i].Absent == "" {
			canAct[events[i].Component] = true
		}
	}
	for _, node := range r.nodes {
		acts[node] = true
	}
	for _, c := range r.scenario.Components {
		isReplica := r.window == "" || slices.ContainsFunc(r.scenario.Switches, func(sw engine.Switch) bool { return sw.Component == c.Key })
		takesPart := acts[c.Key] || r.windows[c.Key] != nil
		if takesPart || (isReplica && canAct[c.Key]) {
			r.lanes = append(r.lanes, c.Key)
		}
	}
}

func (r *Run) isInWindow(node string, n int) bool {
	return slices.ContainsFunc(r.windows[node], func(s span) bool { return s.first <= n && n <= s.last })
}

func contains(sorted []int, n int) bool {
	_, ok := slices.BinarySearch(sorted, n)
	return ok
}

// WithPlainDots returns a copy of the run in which some key events are drawn without a number and a name. They remain
// key events for Play.
func (r *Run) WithPlainDots(isPlain func(step int) bool) *Run {
	calm := *r
	calm.isPlainDot = isPlain
	return &calm
}

// namedEvents returns the events that are drawn with a name, and the steps of the plain dots.
func (r *Run) namedEvents() (named []Event, dots []int) {
	if r.isPlainDot == nil {
		return r.Events, nil
	}
	for _, e := range r.Events {
		var kept []int
		for _, step := range e.Steps() {
			if r.isPlainDot(step) {
				dots = append(dots, step)
			} else {
				kept = append(kept, step)
			}
		}
		if kept != nil {
			e.Step = kept[0]
			e.repeats = kept[1:]
			named = append(named, e)
		}
	}
	return named, dots
}

// WithoutWindow returns a copy of the run that is drawn without its race window.
func (r *Run) WithoutWindow() *Run {
	plain := *r
	plain.window = ""
	plain.windows = nil
	return &plain
}
