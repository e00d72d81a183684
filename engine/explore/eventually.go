package explore

import (
	"context"

	"interleave/engine"
)

// livenessBytesPerState is the memory that each state needs while an eventually-property is
// checked: three numbers in the subgraph, two in the sccFinder and a dfsFrame of eight.
const livenessBytesPerState = 4 * 13

// answerLivenessProperty answers an eventually-property under weak fairness: a fair event that stays
// possible must happen in the end, but other events need not. A counterexample is a run that never
// meets the property, and that either
//
//   - stops for good, in a state in which no fair event can happen, or
//   - cycles in a strongly connected component in which every fair event is
//     impossible somewhere or happens.
//
// If both kinds exist, the shorter one is reported. The length of a cycling run includes its loop. On
// a tie, the run that stops is reported.
func (s *search) answerLivenessProperty(ctx context.Context, r *Result, property int, a *PropertyResult) {
	if s.checkInterrupted(ctx, r) {
		return
	}
	g := subgraphOfUnmetProperty(s, property)
	if s.space.Bytes()+livenessBytesPerState*int64(r.States) > s.options.MaxMemory {
		r.Ended = Bounded
		r.Limit = MemoryLimit
		return
	}
	stop, ok := g.collectStates(ctx)
	if !ok {
		s.checkInterrupted(ctx, r)
		return
	}
	before := noPosition // a loop that begins after the stop gives a longer counterexample
	if stop >= 0 {
		before = g.position[stop]
	}
	cycle, ok := g.findFairComponent(ctx, before)
	if !ok {
		s.checkInterrupted(ctx, r)
		return
	}
	switch {
	case stop < 0 && cycle == nil:
		if r.Complete {
			a.Verdict = engine.Holds
		}
	case cycle == nil:
		s.setStopCounterexample(g, stop, a)
	default:
		path := g.pathTo(int(cycle.entry))
		loop := cycle.fairCycle()
		if stop >= 0 && len(g.pathTo(stop)) <= len(path)+len(loop) {
			s.setStopCounterexample(g, stop, a)
			return
		}
		a.Verdict = engine.Violated
		a.Schedule = s.toSchedule(append(path, loop...))
		a.Reason = s.violationReasonAt(int(cycle.entry), property)
		a.Finish = engine.Loop
		a.Loop = len(path)
	}
}

// setStopCounterexample fills in a with a counterexample to g's eventually-property that ends in
// the given state, where no fair event is enabled.
func (s *search) setStopCounterexample(g *subgraph, stop int, a *PropertyResult) {
	a.Verdict = engine.Violated
	a.Schedule = s.toSchedule(g.pathTo(stop))
	a.Reason = s.violationReasonAt(stop, g.property)
	a.Finish = g.stopKindAt(stop)
}
