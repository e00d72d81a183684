package analysis

import (
	"context"
	"math"
	"slices"

	"interleave/engine"
	"interleave/engine/internal/yield"
)

// Bounds of the search that finds the steps from which a failure is inevitable. All but maxProperties count states.
const (
	maxStepStates        = 10_000  // for one step
	maxRunStates         = 100_000 // for all steps of a run, from the last one back
	maxPropertyStates    = 20_000  // for one property, at steps that may be decided because of another property
	maxKeptStates        = 30_000  // results that are cached from one step's search to the next
	maxProperties        = 64      // a set of properties is a uint64
	contextCheckInterval = 256     // states between two checks of the context
)

// Search returns ext with its pending results filled in. A step becomes [Inevitable] if every order of fair events from
// there fails. Escape is set to an order without a failure, if the search finds such an order. A step with too many
// states to search keeps its outcome. ext is not modified. It returns an error only if ctx has ended.
func (ext *ExtendedRun) Search(ctx context.Context) (*ExtendedRun, error) {
	if !ext.IsPending {
		return ext, nil
	}
	searched := ext.searchSteps(ctx, 0)
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	return searched, nil
}

// searchSteps does the work of Search. Its result is incomplete if ctx has ended.
// The steps before first stay pending.
func (ext *ExtendedRun) searchSteps(ctx context.Context, first int) *ExtendedRun {
	searched := *ext
	searched.steps = slices.Clone(ext.steps)
	searched.IsPending = first > 0
	if len(ext.roles) <= maxProperties {
		_ = engine.CatchPanic(func() { // if the model panics, keep what is known so far
			s := newSearch(ctx, ext, maxRunStates)
			searched.markInevitableSteps(s, first)
			if first == 0 {
				searched.Escape = searched.findEscape(s)
			}
			searched.findPropertyDecidingSteps(ctx, first)
		})
	}
	searched.setEndOutcome()
	return &searched
}

// markInevitableSteps marks each step from which every order of fair events fails, and sets
// Landmarks.Inevitable. It works backwards, because a step needs no search if a fair event leads from it
// to a safe step.
func (ext *ExtendedRun) markInevitableSteps(s *search, first int) {
	met := s.metPropertiesPerStep(ext.Trace.Steps)
	for n := ext.Trace.Len(); n >= first; n-- {
		step := &ext.steps[n]
		if step.fate == unknown && n < ext.Trace.Len() {
			step.fate = ext.fateFromNextStep(n)
			step.mustBreak = ext.steps[n+1].mustBreak
		}
		if !step.isOutcomeFinal() {
			from := node{ext.Trace.Steps[n].State, met[n]}
			step.fate = s.checkFailureAvoidable(from, ext.Trace.Steps[n].Event)
			step.mustBreak = s.visitOf(from).mustBreak
		}
		if step.fate == doomed && step.outcome != Failed {
			step.outcome = Inevitable
		}
	}
	for n := ext.Landmarks.Failure - 1; n >= 0 && ext.OutcomeAt(n) == Inevitable; n-- {
		ext.Landmarks.Inevitable = n
	}
}

// decision is the step from which every order of fair events violates one property.
type decision struct {
	step         int
	mayBeEarlier bool // the search of the previous step reached its bound
}

// findPropertyDecidingSteps fills ext.decisions. For each property whose violation is a failure of this
// run, it finds the step from which every order of fair events violates that property. Each property
// needs its own search: if A is inevitable from step 5, B may still be avoidable until step 9.
func (ext *ExtendedRun) findPropertyDecidingSteps(ctx context.Context, first int) {
	ext.decisions = map[int]decision{}
	for i, r := range ext.roles {
		if step := ext.firstViolationStep(i); r >= failing && step >= 0 {
			ext.decisions[i] = ext.findPropertyDecidingStep(ctx, i, step, first)
		}
	}
}

// findPropertyDecidingStep walks back from step, which violates property i, for as long as every order of
// fair events would still violate that property, and returns the earliest such step.
func (ext *ExtendedRun) findPropertyDecidingStep(ctx context.Context, i, step, first int) decision {
	s := newSearch(ctx, ext, maxPropertyStates)
	property := uint64(1) << i
	isOnlyProperty := s.failing|s.progress == property
	s.failing &= property
	s.progress &= property
	s.once &= property
	met := s.metPropertiesPerStep(ext.Trace.Steps)
	for ; step > first; step-- {
		before := &ext.Trace.Steps[step-1]
		fate := ext.steps[step-1].fate
		// The search of all properties together answers for this property, except in two cases.
		isDoomedByOtherProperty := fate == doomed && ext.steps[step-1].mustBreak&property == 0
		mayBeKnownAlone := fate == unknown && !isOnlyProperty
		if isDoomedByOtherProperty || mayBeKnownAlone {
			fate = s.checkFailureAvoidable(node{before.State, met[step-1]}, before.Event)
		}
		if fate != doomed {
			return decision{step, fate == unknown}
		}
	}
	return decision{step: step, mayBeEarlier: step > 0}
}

// node is a state of the search. It has a model state, and a bit for each property in propertyMasks.once that has been
// met on the way to that state.
type node struct {
	state engine.State
	met   uint64
}

// visit is what the search knows of a node.
type visit struct {
	fate      fate
	failing   uint64 // the properties that do not hold there
	liveIndex int    // its index in search.live, while its fate is unknown
	mustBreak uint64 // if it is doomed: the properties that the first failure of every order violates
}

// liveNode is a node whose fate is still unknown, with its entry in search.visits.
type liveNode struct {
	node
	*visit
}

// component is a strongly connected set of live nodes.
type component struct {
	first     int    // the index of its first node in search.live
	entry     int    // the event that led to that node
	waiting   []int  // fair events that are enabled in all its nodes but never taken in it, so that they would starve
	unmet     uint64 // liveness properties that none of its nodes meets
	mustBreak uint64 // properties that are violated on every path out of it found so far
}

// search looks for an order of fair events without a failure. Such an order leads to a strongly connected component
// in which the run can stay forever: no fair event is starved there, and each liveness property is met. A state at
// rest is such a component. The search merges components depth first, as in Couvreur's emptiness check, and stops at
// the first component that qualifies.
type search struct {
	*walker
	propertyMasks
	ctx       context.Context
	model     *declarations
	maxStates int

	visits                    map[node]*visit
	live                      []liveNode // the visited nodes whose component is still being explored
	components                []component
	statesLeft, statesVisited int
}

// propertyMasks holds sets of properties by their role, with bit i for property i.
type propertyMasks struct {
	causes, failing, progress uint64
	once                      uint64 // the liveness properties that have to be met only once
}

func (d *declarations) propertyMasks() (s propertyMasks) {
	for i, r := range d.roles {
		switch r {
		case cause:
			s.causes |= 1 << i
		case failing:
			s.failing |= 1 << i
		case progress:
			s.progress |= 1 << i
			if !d.properties[i].Again {
				s.once |= 1 << i
			}
		}
	}
	return s
}

// metPropertiesPerStep returns a bit mask for each step. It has the liveness properties that need to be met
// only once, and have been met at or before that step.
func (m propertyMasks) metPropertiesPerStep(steps []engine.Step) []uint64 {
	all := make([]uint64, len(steps))
	met := uint64(0)
	for n := range steps {
		for i := range steps[n].Properties {
			if steps[n].Properties[i].Reason == "" {
				met |= 1 << i & m.once
			}
		}
		all[n] = met
	}
	return all
}

func newSearch(ctx context.Context, f *ExtendedRun, maxStates int) *search {
	return &search{
		walker:        newWalker(f.Trace.Machine),
		propertyMasks: f.propertyMasks(),
		ctx:           ctx,
		model:         &f.declarations,
		maxStates:     maxStates,
		visits:        map[node]*visit{},
	}
}

// applyMove returns the node that m leads to, and a bit mask of the properties that do not hold there. The parameter
// failed is the same mask for the node from. passes is false if m causes a failure by newly violating an
// invariant.
func (s *search) applyMove(from node, failed uint64, m move) (to node, failing uint64, passes bool) {
	failing = s.quiet.Failing(m.state)
	return node{m.state, from.met | s.once&^failing}, failing, failing&s.failing&^failed == 0
}

// lookUpMove is like applyMove, and also returns the node's visit, or nil. Most moves lead to a node that was
// visited before, whose properties need no second check.
func (s *search) lookUpMove(from node, m move) (to node, failing uint64, v *visit) {
	v = s.visits[node{m.state, from.met}]
	if v != nil {
		failing = v.failing
	} else {
		failing = s.quiet.Failing(m.state)
	}
	to = node{m.state, from.met | s.once&^failing}
	if to.met != from.met {
		v = s.visits[to]
	}
	return to, failing, v
}

// visitOf returns what is known of a node, which may be nothing.
func (s *search) visitOf(n node) visit {
	if v := s.visits[n]; v != nil {
		return *v
	}
	return visit{}
}

// checkFailureAvoidable returns safe if some order of fair events from n avoids a failure, doomed if none
// does, and unknown if the search reaches a bound. event is the event that led to n, or -1.
func (s *search) checkFailureAvoidable(n node, event int) fate {
	if v, ok := s.visits[n]; ok {
		return v.fate
	}
	if len(s.visits) > maxKeptStates {
		clear(s.visits)
	}
	s.statesLeft = min(maxStepStates, s.maxStates-s.statesVisited)
	found := s.exploreNode(n, s.quiet.Failing(n.state), event)
	for _, l := range s.live { // each of them can reach the node at which the search has stopped
		if found == safe {
			l.fate = safe
		} else {
			delete(s.visits, l.node)
		}
	}
	s.live = s.live[:0]
	s.components = s.components[:0]
	return found
}

// exploreNode searches depth first from n for an order of fair events without a failure. failing is the
// bit mask of the properties that fail at n, and entry the event that led to n. It returns safe if it
// finds one, unknown at a limit, and doomed if it has found none so far and the search may go on.
func (s *search) exploreNode(n node, failing uint64, entry int) fate {
	if s.statesLeft <= 0 || s.checkCancelled() {
		return unknown
	}
	s.statesLeft--
	s.statesVisited++
	liveIndex := len(s.live)
	moves := s.successors(n.state, s.order.After(entry))
	c := component{first: liveIndex, entry: entry, unmet: failing & s.progress &^ n.met, mustBreak: math.MaxUint64}
	c.waiting = make([]int, len(moves))
	for i, m := range moves {
		c.waiting[i] = m.event
	}
	v := &visit{failing: failing, liveIndex: liveIndex}
	s.visits[n] = v
	s.live = append(s.live, liveNode{n, v})
	s.components = append(s.components, c)
	if s.isFairAndSafe(&c, n) {
		return safe
	}
	for _, m := range moves {
		if found := s.exploreSuccessor(n, failing, m); found != doomed {
			return found
		}
	}
	if s.topComponent().first == liveIndex {
		s.popDoomedComponent()
	}
	return doomed
}

func (s *search) topComponent() *component { return &s.components[len(s.components)-1] }

// popDoomedComponent pops the top strongly connected component off the stack, and records that a failure
// is unavoidable from its nodes. All their successors must have been explored.
func (s *search) popDoomedComponent() {
	c := *s.topComponent()
	if len(c.waiting) == 0 {
		c.mustBreak &= c.unmet
	}
	for _, l := range s.live[c.first:] {
		l.fate = doomed
		l.mustBreak = c.mustBreak
	}
	s.live = s.live[:c.first]
	s.components = s.components[:len(s.components)-1]
	if len(s.components) > 0 {
		s.topComponent().mustBreak &= c.mustBreak
	}
}

// exploreSuccessor follows move m out of the node from, where the properties in the bit mask failed do
// not hold. It returns safe if it finds a harmless interleaving from there, unknown at a limit, and
// otherwise doomed.
func (s *search) exploreSuccessor(from node, failed uint64, m move) fate {
	to, failing, v := s.lookUpMove(from, m)
	if failing&s.failing&^failed != 0 {
		s.topComponent().mustBreak &= failing &^ failed
		return doomed
	}
	switch {
	case v == nil:
		return s.exploreNode(to, failing, m.event)
	case v.fate != unknown:
		s.topComponent().mustBreak &= v.mustBreak
		return v.fate
	case s.isFairAndSafe(s.mergeCycle(v.liveIndex, m.event), from):
		return safe
	}
	return doomed
}

// mergeCycle merges the strongly connected components on the cycle that event closes by leading
// back to s.live[liveIndex]. It returns the merged component.
func (s *search) mergeCycle(liveIndex, event int) *component {
	top := len(s.components) - 1
	for ; s.components[top].first > liveIndex; top-- {
		inner, outer := &s.components[top], &s.components[top-1]
		outer.unmet &= inner.unmet
		outer.mustBreak &= inner.mustBreak
		outer.waiting = slices.DeleteFunc(outer.waiting, func(e int) bool { return e == inner.entry || !slices.Contains(inner.waiting, e) })
	}
	s.components = s.components[:top+1]
	c := &s.components[top]
	c.waiting = slices.DeleteFunc(c.waiting, func(e int) bool { return e == event })
	return c
}

// isFairAndSafe reports whether a run can stay in c forever without starving a fair event or
// violating a liveness property. An unmet property is excused if n, a node of c, has reached a bound
// of the model, such as its number of commands, or only waits for the end of a fault.
func (s *search) isFairAndSafe(c *component, n node) bool {
	return len(c.waiting) == 0 && (c.unmet == 0 || s.isExcused(n.state))
}

// checkCancelled reports whether the context has ended, which it checks only at intervals. If so,
// it exhausts the state limit, so that later searches stop at once.
func (s *search) checkCancelled() bool {
	if s.statesVisited%contextCheckInterval != 0 || !yield.Stopped(s.ctx) {
		return false
	}
	s.statesVisited = s.maxStates
	return true
}
