package explore

import (
	"context"
	"slices"

	"interleave/engine"
	"interleave/engine/internal/yield"
)

// Turn is the last step from which a run can still avoid breaking an always-property. From there a
// fair schedule stops or repeats without breaking it, and reaches what was still to be reached.
type Turn struct {
	Step      int             // -1: none is known
	Schedule  engine.Schedule // from there, a shortest that does so, up to where it stops or goes round
	Round     bool            // it goes round
	Undecided []int           // later steps of which a search that was cut does not tell
	States    int             // the size of the largest search
	Bound     Bound           // what cut it; NoBound: nothing
	Cancelled bool            // the context ended before all steps were looked at
	Failure   *engine.Failure
}

// PointOfNoReturn searches from each step before the first one that breaks a property. It begins
// with the last of them, since fewer states can follow it. The limits of o hold for each search,
// and its Timeout for all.
//
// Deprecated: The forecast of package analysis has the step that decides a run.
func PointOfNoReturn(ctx context.Context, t engine.Trace, broken int, property string, o Options) (turn Turn) {
	if o.Timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeoutCause(ctx, o.Timeout, errTimeout)
		defer cancel()
	}
	turn.Step = -1
	for n := broken - 1; n >= 0; n-- {
		way, round, ok, r := findSafeContinuation(ctx, t, n, property, o)
		turn.States = max(turn.States, r.States)
		switch {
		case r.Failure != nil:
			turn.Failure = r.Failure
			return turn
		case ok:
			turn.Step, turn.Schedule, turn.Round = n, way, round
			return turn
		case !r.Complete:
			turn.Undecided, turn.Bound = append(turn.Undecided, n), r.Bound
			if turn.Cancelled = ctx.Err() != nil; turn.Cancelled {
				return turn
			}
		}
	}
	return turn
}

// findSafeContinuation looks for a way to continue the run from step n that never breaks the
// property, and meets the remaining reachable-properties. r says how much was searched.
func findSafeContinuation(ctx context.Context, t engine.Trace, n int, property string, o Options) (way engine.Schedule, round, ok bool, r Result) {
	o.From, o.Distances = t.Steps[n].State, true // for the edges
	var s *search
	defer func() {
		if f := engine.Failed(recover()); f != nil {
			r = s.failedResult(f, t.Machine, o)
		}
	}()
	s = newSearch(t.Machine, o)
	r = s.findStates(ctx)
	w := continuationSearch{search: s, broken: -1}
	for i, v := range t.Steps[n].Verdicts {
		switch {
		case v.Property == property:
			w.broken = i
		case v.Kind == engine.KindReachable && v.Outcome == engine.NotReached && !v.Unpromised && len(w.open) < MostOpen:
			w.open = append(w.open, i)
		}
	}
	if way, round, ok = w.findContinuation(ctx); !ok && s.checkInterrupted(ctx, &r) {
		r.Complete = false // there may be a way
	}
	s.space.Free()
	return way, round, ok, r
}

// MostOpen is how many reachable-properties PointOfNoReturn follows at once. The lint of
// scenarios lets none have more.
const MostOpen = 4

// A continuationSearch explores the schedules that keep a property, and tracks which
// reachable-properties each has met.
type continuationSearch struct {
	*search
	broken int   // property that must hold
	open   []int // properties that must be met
	from   []int32
	queue  []int32
}

// findContinuation returns a shortest schedule that can stop, or else one that can repeat.
func (w *continuationSearch) findContinuation(ctx context.Context) (way engine.Schedule, repeats, ok bool) {
	if w.space.Fails(0, w.broken) {
		return nil, false, false
	}
	if way, ok = w.shortestTo(ctx, w.space.Idle); ok {
		return way, false, true
	}
	u := newUnmetSubgraph(w.search, w.broken)
	u.again, u.holding = false, true
	if _, ok = u.collectStates(ctx); !ok {
		return nil, false, false
	}
	round := map[uint32]bool{}
	all := noPosition
	ok = u.forEachCycle(ctx, &all, func(c component, members []uint32) {
		if !c.isFair(members) {
			return
		}
		for _, at := range members {
			round[u.order[at]] = true
		}
	})
	if !ok || len(round) == 0 {
		return nil, false, false
	}
	way, ok = w.shortestTo(ctx, func(n int) bool { return round[uint32(n)] })
	return way, true, ok
}

// shortestTo returns a shortest schedule that meets all open properties and ends in a state that
// end accepts.
func (w *continuationSearch) shortestTo(ctx context.Context, end func(n int) bool) (engine.Schedule, bool) {
	bits := len(w.open)
	all := int32(1)<<bits - 1
	w.from = slices.Repeat([]int32{-1}, w.space.Len()<<bits)
	w.queue = w.queue[:0]
	start := w.encodeNode(0, 0)
	w.from[start] = start
	w.queue = append(w.queue, start)
	for i := 0; i < len(w.queue); i++ {
		if i%contextCheckInterval == 0 && yield.Stopped(ctx) {
			return nil, false
		}
		at := w.queue[i]
		n := int(at >> bits)
		if n >= w.space.Expanded() {
			continue // what follows it is not known
		}
		if at&all == all && end(n) {
			return w.scheduleToNode(at), true
		}
		for _, to := range w.space.Targets(n) {
			if w.space.Fails(int(to), w.broken) {
				continue
			}
			if next := w.encodeNode(int(to), at&all); w.from[next] < 0 {
				w.from[next] = at
				w.queue = append(w.queue, next)
			}
		}
	}
	return nil, false
}

// encodeNode packs state n and the set of properties met up to and in it into one number.
func (w *continuationSearch) encodeNode(n int, before int32) int32 {
	for i, p := range w.open {
		if before&(1<<i) == 0 && !w.space.Fails(n, p) {
			before |= 1 << i
		}
	}
	return int32(n)<<len(w.open) | before
}

// scheduleToNode returns the events that lead to a node.
func (w *continuationSearch) scheduleToNode(at int32) engine.Schedule {
	bits := len(w.open)
	var events engine.Schedule
	for w.from[at] != at {
		from := w.from[at]
		enabled := w.space.Enabled(int(from>>bits), nil)
		i := slices.Index(w.space.Targets(int(from>>bits)), uint32(at>>bits))
		events = append(events, w.machine.Events()[enabled[i]].Event)
		at = from
	}
	slices.Reverse(events)
	return events
}
