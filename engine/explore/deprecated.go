package explore

import (
	"context"

	"interleave/engine"
)

// Ahead holds the results of [LookAhead] so far on later violations of promised always-properties.
// Properties that the first state already breaks are ignored.
//
// Deprecated: Use [HarmResult].
type Ahead struct {
	Within   int  // every schedule of up to this many events has been checked
	States   int  // the number of states on those schedules
	Complete bool // all reachable states have been checked
	Nearest  int  // events to the nearest violation, or -1
	// After maps the number of each enabled event to the distance from the state after it to the
	// nearest violation, or to -1.
	After   map[int]int
	Ended   Ending // empty while the search goes on
	Bound   Bound
	Failure *engine.Failure
}

// LookAhead finds how many events away the nearest violation of a promised always-property is, from
// o.From and after each event enabled there. It searches breadth first, passes interim results to
// report after each depth, and returns once all distances are known, or at a limit.
//
// Deprecated: Use [FindHarm], which also finds the states that miss a progress rule.
func LookAhead(ctx context.Context, m engine.Machine, o Options, report func(Ahead)) (now Ahead) {
	if o.Timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeoutCause(ctx, o.Timeout, errTimeout)
		defer cancel()
	}
	var l lookAhead
	defer func() {
		if f := engine.Failed(recover()); f != nil {
			now = Ahead{Nearest: -1, Ended: Failed, Failure: l.failedResult(f, m, o).Failure}
		} else {
			l.space.Free()
		}
	}()
	o.Distances = true // Distances makes the search store edges
	l.search = newSearch(m, o)
	l.selectProperties()
	now = Ahead{Nearest: -1, After: map[int]int{}}
	first, end := 0, 1
	for {
		if !l.expandLevel(ctx, first, end) {
			return l.withStopReason(ctx, now)
		}
		if l.depth == 0 {
			l.events = l.space.Enabled(0, nil)
		}
		first, end = end, l.space.Len()
		next, ok := l.summarizeLevel(ctx, first == end)
		if !ok {
			return l.withStopReason(ctx, now)
		}
		now = next
		if now.Complete || l.hasAllDistances(now) {
			now.Ended = Exhausted
			return now
		}
		report(now)
		if o.MaxDepth > 0 && l.depth == o.MaxDepth {
			now.Ended = Bounded
			now.Bound = BoundDepth
			return now
		}
		l.depth++
	}
}

// Distances say how far each state of a complete search is from the nearest
// violation of an always-property.
//
// Deprecated: Use [FindHarm], which searches from one state.
type Distances struct {
	space engine.Space
	steps []int32 // the distance of each state; -1: no violation is reachable
}

// Of returns the number of events from s to the nearest violation, or -1 if none is reachable.
// known is false if the search did not reach s.
func (d *Distances) Of(s engine.State) (steps int, known bool) {
	n, known := d.space.Find(s)
	if !known {
		return 0, false
	}
	return int(d.steps[n]), true
}

// Bytes returns the memory that the distances and their states take.
func (d *Distances) Bytes() int64 { return d.space.Bytes() + 4*int64(len(d.steps)) }

// Turn is the last step from which a run can still avoid breaking an always-property. From there,
// some fair schedule stops or loops without breaking it, and meets the remaining
// reachable-properties.
//
// Deprecated: The forecast of package analysis has the step that decides a run.
type Turn struct {
	Step      int             // -1: none is known
	Schedule  engine.Schedule // a shortest such schedule from Step, up to where it stops or enters its loop
	Round     bool            // Schedule enters a loop, and does not stop
	Undecided []int           // later steps whose search reached a limit without an answer
	States    int             // the size of the largest search
	Bound     Bound           // the limit that such a search reached, or NoBound
	Cancelled bool            // the context ended before all steps were looked at
	Failure   *engine.Failure
}

// PointOfNoReturn returns the last step of t from which the named always-property can still be
// kept. broken is the first step that breaks it; a search runs from each earlier step, latest
// first. The limits of o hold for each search, and its Timeout for all.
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
			turn.Step = n
			turn.Schedule = way
			turn.Round = round
			return turn
		case !r.Complete:
			turn.Undecided = append(turn.Undecided, n)
			turn.Bound = r.Bound
			turn.Cancelled = ctx.Err() != nil
			if turn.Cancelled {
				return turn
			}
		}
	}
	return turn
}

// MostOpen is the greatest number of reachable-properties that [PointOfNoReturn] tracks. It
// ignores any further ones.
//
// Deprecated: No other search has this limit.
const MostOpen = 4
