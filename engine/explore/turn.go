package explore

import (
	"context"
	"slices"

	"interleave/engine"
	"interleave/engine/internal/yield"
)

// Turn is the last step from which a run can still avoid to break an always-property. From there
// a fair schedule stops or repeats without breaking it, and reaches what was still to be reached.
type Turn struct {
	Step      int             // -1: none is known
	Schedule  engine.Schedule // from there, a shortest that does so, up to where it stops or goes round
	Round     bool            // it goes round
	Undecided []int           // later steps of which a search that was cut does not tell
	States    int             // that the largest search found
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
		ctx, cancel = context.WithTimeoutCause(ctx, o.Timeout, errTime)
		defer cancel()
	}
	turn.Step = -1
	for n := broken - 1; n >= 0; n-- {
		way, round, ok, r := goesOn(ctx, t, n, property, o)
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

// goesOn finds out whether a run can go on from a step for good without breaking a
// property, having met what is open. r says how much was searched.
func goesOn(ctx context.Context, t engine.Trace, n int, property string, o Options) (way engine.Schedule, round, ok bool, r Result) {
	o.From, o.Distances = t.Steps[n].State, true // for the edges
	var s *search
	defer func() {
		if f := engine.Failed(recover()); f != nil {
			r = s.failed(f, t.Machine, o)
		}
	}()
	s = newSearch(t.Machine, o)
	r = s.states(ctx)
	w := waysOn{search: s, broken: -1}
	for i, v := range t.Steps[n].Verdicts {
		switch {
		case v.Property == property:
			w.broken = i
		case v.Kind == engine.KindReachable && v.Outcome == engine.NotReached && !v.Unpromised && len(w.open) < MostOpen:
			w.open = append(w.open, i)
		}
	}
	if way, round, ok = w.find(ctx); !ok && s.interrupted(ctx, &r) {
		r.Complete = false // there may be a way
	}
	s.space.Free()
	return way, round, ok, r
}

// MostOpen is how many reachable-properties PointOfNoReturn follows at once. The lint of
// scenarios lets none have more.
const MostOpen = 4

// waysOn are the schedules from the first state of a search on which a property is not
// broken, each with what it has met of the properties that are open.
type waysOn struct {
	*search
	broken int   // property that must hold
	open   []int // properties that must be met
	from   []int32
	queue  []int32
}

// find returns a shortest schedule that can stop, or else one that can repeat.
func (w *waysOn) find(ctx context.Context) (way engine.Schedule, repeats, ok bool) {
	if w.space.Fails(0, w.broken) {
		return nil, false, false
	}
	if way, ok = w.shortest(ctx, w.space.Idle); ok {
		return way, false, true
	}
	u := newUnmet(w.search, w.broken)
	u.again, u.holding = false, true
	if _, ok = u.reach(ctx); !ok {
		return nil, false, false
	}
	round := map[uint32]bool{}
	all := nowhere
	ok = u.rounds(ctx, &all, func(c component, members []uint32) {
		if !c.fair(members) {
			return
		}
		for _, at := range members {
			round[u.order[at]] = true
		}
	})
	if !ok || len(round) == 0 {
		return nil, false, false
	}
	way, ok = w.shortest(ctx, func(n int) bool { return round[uint32(n)] })
	return way, true, ok
}

// shortest leads to the nearest state that is an end, with all met that is open.
func (w *waysOn) shortest(ctx context.Context, end func(n int) bool) (engine.Schedule, bool) {
	bits := len(w.open)
	all := int32(1)<<bits - 1
	w.from = slices.Repeat([]int32{-1}, w.space.Len()<<bits)
	w.queue = w.queue[:0]
	start := w.met(0, 0)
	w.from[start] = start
	w.queue = append(w.queue, start)
	for i := 0; i < len(w.queue); i++ {
		if i%patience == 0 && yield.Stopped(ctx) {
			return nil, false
		}
		at := w.queue[i]
		n := int(at >> bits)
		if n >= w.space.Expanded() {
			continue // what follows it is not known
		}
		if at&all == all && end(n) {
			return w.way(at), true
		}
		for _, to := range w.space.Targets(n) {
			if w.space.Fails(int(to), w.broken) {
				continue
			}
			if next := w.met(int(to), at&all); w.from[next] < 0 {
				w.from[next] = at
				w.queue = append(w.queue, next)
			}
		}
	}
	return nil, false
}

// met is a state together with what was met before it and in it.
func (w *waysOn) met(n int, before int32) int32 {
	for i, p := range w.open {
		if before&(1<<i) == 0 && !w.space.Fails(n, p) {
			before |= 1 << i
		}
	}
	return int32(n)<<len(w.open) | before
}

// way is the events that lead to a state.
func (w *waysOn) way(at int32) engine.Schedule {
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
