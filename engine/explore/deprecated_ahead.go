package explore

import (
	"context"

	"interleave/engine"
)

type lookAhead struct {
	*search
	properties      []int // the properties that are watched
	violationCounts []int // for each of them, how many states broke it up to the last whole level
	violations      []int // numbers of the states that break one
	checked         int   // how many states have been considered for violations
	events          []int // the events that can happen in the first state
}

// selectProperties sets l.properties to the promised always-properties that hold in the first
// state.
func (l *lookAhead) selectProperties() {
	for i, v := range l.search.properties {
		if v.Kind == engine.KindAlways && !v.Unpromised && v.Outcome == engine.Holds {
			l.properties = append(l.properties, i)
		}
	}
	l.violationCounts = make([]int, len(l.properties))
}

// summarizeLevel returns the distances to violations that are known once all states at the current
// depth are expanded. complete says that no states remain. ok is false if ctx ends first.
func (l *lookAhead) summarizeLevel(ctx context.Context, complete bool) (now Ahead, ok bool) {
	expanded := l.space.Expanded()
	fresh := false
	for i, p := range l.properties {
		n := l.total.Properties[p].States
		fresh = fresh || n > l.violationCounts[i]
		l.violationCounts[i] = n
	}
	for ; fresh && l.checked < expanded; l.checked++ {
		if l.isViolation(l.checked) {
			l.violations = append(l.violations, l.checked)
		}
	}
	l.checked = expanded
	now = Ahead{Within: l.depth, States: expanded, Complete: complete, Nearest: -1, After: map[int]int{}}
	var steps []int32 // from each expanded state to the nearest that breaks a property; nil: none does
	if len(l.violations) > 0 {
		back, ok := l.reverseEdges(ctx)
		if !ok {
			return now, false
		}
		steps = back.distancesTo(l.violations)
	}
	known := func(n, horizon int) int {
		if steps == nil || steps[n] < 0 {
			return -1
		}
		if !complete && int(steps[n]) > horizon {
			return -1
		}
		return int(steps[n])
	}
	now.Nearest = known(0, l.depth)
	for i, e := range l.events {
		now.After[e] = known(int(l.space.Targets(0)[i]), l.depth-1)
	}
	return now, true
}

func (l *lookAhead) isViolation(n int) bool {
	for _, p := range l.properties {
		if l.space.Fails(n, p) {
			return true
		}
	}
	return false
}

// hasAllDistances reports whether a violation is known from the first state and after each of its
// events.
func (l *lookAhead) hasAllDistances(now Ahead) bool {
	for _, n := range now.After {
		if n < 0 {
			return false
		}
	}
	return now.Nearest >= 0
}

// withStopReason returns now with Ended and Bound set to what stopped the search: a limit, or ctx.
func (l *lookAhead) withStopReason(ctx context.Context, now Ahead) Ahead {
	var r Result
	l.recordStopReason(ctx, &r)
	now.Ended = r.Ended
	now.Bound = r.Bound
	return now
}
