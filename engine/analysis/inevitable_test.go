package analysis_test

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/scenarios/kit"
)

// point is a state with the progress properties that were met on the way, a letter each.
type point struct {
	state engine.State
	met   string
}

// oracle decides by the definition, on the whole graph. It shares no code with the search.
type oracle struct {
	machine engine.Machine
	ending  engine.Ending
	only    string // the one property that counts, or "" for all
	points  []point
	enabled []map[int]int // by event: the point that it leads to, or -1 if it fails
}

func newOracle(setup engine.Setup, m engine.Machine) *oracle {
	o := &oracle{machine: m}
	if declare := setup.Scenario().Ending; declare != nil {
		o.ending = declare(setup)
	}
	return o
}

func (o *oracle) counts(v engine.PropertyStatus) bool {
	return !v.Optional && (o.only == "" || o.only == v.Property)
}

func (o *oracle) causesFailure(from, to engine.State) bool {
	before := o.machine.Check(from)
	for i, v := range o.machine.Check(to) {
		isCause := slices.ContainsFunc(o.ending.Rules, func(r engine.RuleEnding) bool { return r.Name == v.Property && r.IsCause })
		if o.counts(v) && v.IsRequiredViolation() && !before[i].IsRequiredViolation() && !isCause {
			return true
		}
	}
	return false
}

func (o *oracle) arrive(from point, state engine.State) point {
	met := ""
	for i, v := range o.machine.Check(state) {
		isMet := v.Kind == engine.KindEventually && !v.Again && (v.Reason == "" || from.met != "" && from.met[i] == 'y')
		met += kit.YesNo(isMet)[:1]
	}
	return point{state, met}
}

// expand builds the graph, and returns false if it is too large.
func (o *oracle) expand(start point) bool {
	const maxPoints = 400
	o.points = []point{start}
	o.enabled = nil
	for i := 0; i < len(o.points) && i < maxPoints; i++ {
		from := o.points[i]
		edges := map[int]int{}
		for _, e := range engine.Fair(o.machine.Events()) {
			next, _, reason := o.machine.Step(from.state, e)
			if reason != "" {
				continue
			}
			edges[e] = -1
			if !o.causesFailure(from.state, next) {
				to := o.arrive(from, next)
				edges[e] = slices.Index(o.points, to)
				if edges[e] < 0 {
					edges[e] = len(o.points)
					o.points = append(o.points, to)
				}
			}
		}
		o.enabled = append(o.enabled, edges)
	}
	return len(o.enabled) == len(o.points)
}

func (o *oracle) reach(from int) []bool {
	reached := make([]bool, len(o.points))
	queue := []int{from}
	for reached[from] = true; len(queue) > 0; queue = queue[1:] {
		for _, to := range o.enabled[queue[0]] {
			if to >= 0 && !reached[to] {
				reached[to] = true
				queue = append(queue, to)
			}
		}
	}
	return reached
}

// isFair reports whether no fair event waits forever in a strongly connected set of points.
func (o *oracle) isFair(set []int) bool {
	for e := range o.enabled[set[0]] {
		isServed := func(p int) bool { to, ok := o.enabled[p][e]; return !ok || slices.Contains(set, to) }
		if !slices.ContainsFunc(set, isServed) {
			return false
		}
	}
	return true
}

// canStay reports whether an order may stay in such a set without missing a progress property.
func (o *oracle) canStay(set []int) bool {
	first := o.points[set[0]]
	for i, v := range o.machine.Check(first.state) {
		meets := func(p int) bool { return o.machine.Check(o.points[p].state)[i].Reason == "" }
		if v.Kind == engine.KindEventually && o.counts(v) && first.met[i] != 'y' && !slices.ContainsFunc(set, meets) {
			return o.ending.UsedUp != nil && o.ending.UsedUp(first.state) != ""
		}
	}
	return true
}

func (o *oracle) isInevitable() bool {
	return !slices.ContainsFunc(o.components(), func(set []int) bool { return o.isFair(set) && o.canStay(set) })
}

func (o *oracle) components() (all [][]int) {
	reach := make([][]bool, len(o.points))
	for p := range reach {
		reach[p] = o.reach(p)
	}
	for p := range reach {
		var set []int
		for q := range reach {
			if reach[p][q] && reach[q][p] {
				set = append(set, q)
			}
		}
		if set[0] == p {
			all = append(all, set)
		}
	}
	return all
}

// compareWithOracle checks each step whose graph is small, and counts those that are decided and not.
func compareWithOracle(t *testing.T, setup engine.Setup, schedule engine.Schedule, counts map[bool]int) {
	t.Helper()
	f := withSearches(analysis.Extend(nil, setup, schedule))
	o := newOracle(setup, f.Trace.Machine)
	var at point
	for n, step := range f.Trace.Steps[:f.StepsBeforeTail+1] {
		at = o.arrive(at, step.State)
		if f.OutcomeAt(n) == analysis.Failed || !o.expand(at) {
			continue
		}
		want := o.isInevitable()
		counts[want]++
		if (f.OutcomeAt(n) == analysis.Inevitable) != want || !f.IsKnown(n) {
			s := setup.Scenario()
			t.Fatalf("%s, %s, step %d of %s is %s (known: %v), want it known, and decided: %v",
				s.ID, setup.Label(), n, s.Codes(schedule), f.OutcomeAt(n), f.IsKnown(n), want)
		}
	}
}

func randomRun(random *rand.Rand, m engine.Machine, begin engine.Schedule, more int) engine.Schedule {
	trace := engine.Replay(m, begin)
	for range more {
		can, _ := trace.Next(trace.Len())
		if len(can) == 0 {
			break
		}
		event := can[random.IntN(len(can))].Event.Event
		trace = trace.Further(engine.Schedule{event})
		begin = append(slices.Clip(begin), event)
	}
	return begin
}

func TestInevitableInReports(t *testing.T) {
	counts := compareInReports(t, map[string]string{"etcd-13766": "report limit"})
	if counts[true] < 10 || counts[false] < 30 {
		t.Errorf("only %d decided steps and %d others were compared", counts[true], counts[false])
	}
}

// compareInReports leaves presets with small setups at random steps, and compares each step with the oracle.
// It counts the steps by whether they are decided.
func compareInReports(t *testing.T, presetsOfReports map[string]string) map[bool]int {
	t.Helper()
	counts := map[bool]int{}
	for id, presets := range presetsOfReports {
		random := rand.New(rand.NewPCG(45, uint64(len(presets))))
		for name := range strings.FieldsSeq(presets) {
			setup, schedule, err := engine.Find(reports(), id).Preset(name)
			if err != nil {
				t.Fatal(err)
			}
			for range 2 {
				compareWithOracle(t, setup, randomRun(random, setup.Machine(), schedule[:len(schedule)-random.IntN(4)], 5), counts)
			}
		}
	}
	return counts
}

// toy returns a scenario that declares no ending. The first events are fair.
func toy(events, fair int, next func(state, event int) int, properties ...engine.Property[int]) *engine.Scenario {
	var actions []engine.Action[int]
	for e := range events {
		name := string(rune('a' + e))
		actions = append(actions, engine.Action[int]{
			Name:   name,
			Key:    name,
			Label:  "{0} does " + name,
			Fair:   e < fair,
			Each:   engine.Each(kit.Replicas("n", 1)),
			Unless: func(s *int, _ engine.At) engine.Reason { return kit.Require(next(*s, e) >= 0, "it cannot") },
			Do:     func(s *int, _ engine.At, _ *engine.Recorder) { *s = next(*s, e) },
		})
	}
	machine := engine.Compile(engine.Model[int]{
		Actions:    actions,
		Properties: properties,
		View:       func(*int, engine.Tallies) engine.View { return engine.View{} },
	})
	build := func(engine.Setup) engine.Machine { return machine }
	return kit.Ready(engine.Scenario{ID: "toy", Issue: "toy", Title: "Toy", Area: "Test", Build: build})
}

func failsIn(states ...int) func(*int) engine.Reason {
	return func(s *int) engine.Reason { return kit.Require(!slices.Contains(states, *s), "it is wrong") }
}

// TestInevitableInRandomGraphs has what the reports have little of: loops within loops, and unfair ones.
func TestInevitableInRandomGraphs(t *testing.T) {
	const states, events = 8, 4
	random := rand.New(rand.NewPCG(45, 2))
	counts := map[bool]int{}
	for range 1500 {
		var edges [states][events]int
		for s := range edges {
			for e := range events {
				edges[s][e] = random.IntN(2*states) - states
			}
		}
		s := toy(events, events-1, func(s, e int) int { return edges[s][e] },
			engine.Always("safe", "Safe", failsIn(random.Perm(states)[:1]...)),
			engine.Eventually("once", "Once", failsIn(random.Perm(states)[:5]...)),
			engine.AlwaysEventually("again", "Again", failsIn(random.Perm(states)[:4]...)))
		compareWithOracle(t, s.Default(), randomRun(random, s.Default().Machine(), nil, 5), counts)
	}
	if counts[true] < 1000 || counts[false] < 1000 {
		t.Errorf("only %d decided steps and %d others were compared", counts[true], counts[false])
	}
}

// counter has one fair event that counts up to a last state.
func counter(last int, properties ...engine.Property[int]) *analysis.ExtendedRun {
	s := toy(1, 1, func(s, _ int) int {
		if s == last {
			return -1
		}
		return s + 1
	}, properties...)
	return analysis.Extend(nil, s.Default(), nil)
}

func TestBoundsClaimNothing(t *testing.T) {
	f := withSearches(counter(5_000, engine.Always("small", "Small", failsIn(5_000))))
	if got := f.OutcomeAt(0); got != analysis.Inevitable {
		t.Errorf("with 5,000 states: At(0) = %q, want %q", got, analysis.Inevitable)
	}
	if f.End != analysis.Failed {
		t.Errorf("with 5,000 states: End = %q, want %q", f.End, analysis.Failed)
	}
	if f.Line(0) == "" {
		t.Error("with 5,000 states: Line(0) is empty, want a sentence")
	}

	f = withSearches(counter(1_000_000, engine.Always("small", "Small", failsIn(1_000_000))))
	if f.Stop != analysis.AtLengthLimit {
		t.Errorf("with too many states: Stop = %q, want %q", f.Stop, analysis.AtLengthLimit)
	}
	if got := f.OutcomeAt(0); got != analysis.OK {
		t.Errorf("with too many states: At(0) = %q, want %q", got, analysis.OK)
	}
	if f.IsKnown(0) {
		t.Error("with too many states: IsKnown(0) = true, want false")
	}
	if e := f.Ending(nil); e.Conclusion.Kind != analysis.TailCutShort {
		t.Errorf("with too many states: the ending is %+v, want a tail that is cut short", e)
	}
	if got := f.Sign(f.Trace.Len()); got != analysis.NoSign {
		t.Errorf("with too many states: the last step has the sign %q, want none", got)
	}
}

func TestWithoutDeclarationsEachPropertyIsFailure(t *testing.T) {
	f := withSearches(counter(3, engine.Always("never-two", "Never two", failsIn(2))))
	var got []analysis.Outcome
	for n := range f.Trace.Steps {
		got = append(got, f.OutcomeAt(n))
		if f.Line(n) == "" {
			t.Errorf("step %d has no words", n)
		}
	}
	want := []analysis.Outcome{analysis.Inevitable, analysis.Inevitable, analysis.Failed, analysis.Recovered}
	if c := f.Ending(nil).Conclusion; !slices.Equal(got, want) || c.Kind != analysis.RunFails || !c.Recovers {
		t.Errorf("the steps are %v, and the run ends %+v, want %v and a failure with a recovery", got, c, want)
	}
}

func TestFailingModelHasNoTail(t *testing.T) {
	f := withSearches(counter(5, engine.Always("fails", "Fails", func(s *int) engine.Reason { return kit.Require(6/(3-*s) > 0, "negative") })))
	if f.Stop != analysis.ModelFailed {
		t.Errorf("Stop = %q for a property that panics, want %q", f.Stop, analysis.ModelFailed)
	}
	if got := f.Trace.Len(); got != 0 {
		t.Errorf("the trace has %d steps, want 0", got)
	}
	if f.IsKnown(0) {
		t.Error("IsKnown(0) = true, want false")
	}
	if e := f.Ending(nil); e.Conclusion.Kind != analysis.TailCutShort {
		t.Errorf("the ending is %+v, want a tail that is cut short", e)
	}
}

func TestSearchStops(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if f, err := counter(3, engine.Always("never-two", "Never two", failsIn(2))).Search(ctx); f != nil || !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}
