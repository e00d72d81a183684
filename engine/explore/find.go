package explore

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"interleave/engine"
	"interleave/engine/internal/yield"
)

// lookedAt is how many states a thread looks at before it takes the next ones.
const lookedAt = 64

// Find searches breadth first for the nearest state that match accepts, with all threads.
// Result.Answers has one answer, as that of a reachable-property: its schedule is a shortest
// one. Threads call match side by side.
func Find(ctx context.Context, m engine.Machine, o Options, match func(engine.State) bool) Result {
	return FindEach(ctx, m, o, func() func(engine.State) bool { return match })
}

// FindEach is Find with a function match for each thread. newMatch makes them.
//
// A level is looked at before anything behind it is searched. So the states that Find looks
// at, and its answer, do not depend on the threads.
func FindEach(ctx context.Context, m engine.Machine, o Options, newMatch func() func(engine.State) bool) (r Result) {
	if o.Timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeoutCause(ctx, o.Timeout, errTime)
		defer cancel()
	}
	f := finder{newMatch: newMatch, tell: o.Progress, began: time.Now()}
	o.Progress = nil
	defer func() {
		if failure := engine.Failed(recover()); failure != nil {
			r = f.search.failed(failure, m, o)
			r.Answers = []Answer{open()}
		} else {
			f.space.Free()
		}
	}()
	if f.search = newFind(m, o); engine.Before(m) && f.options.From == m.Start() {
		f.before = 1
	}
	r = f.find(ctx)
	f.audit()
	return r
}

// newFind is newSearch without the edges, which only other questions need.
func newFind(m engine.Machine, o Options) *search {
	o = o.complete(m)
	limits := o.limits()
	return &search{m, o, nil, newSweep(m.Space(o.From, limits), o.Threads, len(m.Check(o.From)), nil)}
}

// open is an answer that nobody knows yet.
func open() Answer { return Answer{Kind: engine.KindReachable, Verdict: engine.Unknown, Loop: -1} }

// finder is a search for one state.
type finder struct {
	*search
	newMatch func() func(engine.State) bool
	matches  []func(engine.State) bool // by thread
	tell     func(Progress)
	began    time.Time
	before   int // 1: events choose the first state, and the one before it is none

	mu       sync.Mutex
	looked   int // states
	reported time.Time
}

// find looks at level after level.
func (f *finder) find(ctx context.Context) Result {
	for first, end := 0, 1; ; {
		if n := f.look(ctx, first, end); n >= 0 {
			return f.found(n)
		}
		if ctx.Err() != nil {
			return f.bounded(ctx, f.depth-1)
		}
		if f.options.MaxDepth > 0 && f.depth == f.options.MaxDepth {
			return f.bounded(ctx, f.depth)
		}
		whole := f.level(ctx, first, end)
		first, end = end, f.space.Len()
		if first == end && whole {
			r := f.result(Exhausted)
			r.Complete, r.Answers[0].Verdict = true, engine.NotReached
			return r
		}
		if first < end {
			f.depth++
		}
		if !whole { // the states that were found last are looked at as well
			if n := f.look(ctx, first, end); n >= 0 {
				return f.found(n)
			}
			return f.bounded(ctx, f.depth-1)
		}
	}
}

// result is what was looked at, with an open answer.
func (f *finder) result(ended Ending) Result {
	return Result{Step: f.options.Step, States: f.looked, Transitions: f.total.Transitions, Depth: f.depth, Within: f.depth, Ends: f.total.Ends, Ended: ended, Answers: []Answer{open()}}
}

// found is the answer with a schedule to state n. All states before it were looked at.
func (f *finder) found(n int) Result {
	r := f.result(Exhausted)
	r.States = n + 1 - f.before
	r.Answers[0].Verdict, r.Answers[0].Schedule, r.Answers[0].States = engine.Reached, f.way(n), 1
	return r
}

// bounded is the answer of a search that a limit has ended. All states that are at most
// within events away were looked at.
func (f *finder) bounded(ctx context.Context, within int) Result {
	r := f.result(Bounded)
	r.Within = within
	f.cutBy(ctx, &r)
	return r
}

// look gives the lowest state from first to end-1 that match accepts; -1: it accepts none.
// When ctx ends before, it may be another one of the same level.
func (f *finder) look(ctx context.Context, first, end int) int {
	if first = max(first, f.before); first >= end {
		return -1
	}
	var next, nearest atomic.Int64
	next.Store(int64(first))
	nearest.Store(int64(end))
	threads := min(f.threads, (end-first+lookedAt-1)/lookedAt)
	for len(f.matches) < threads {
		f.matches = append(f.matches, f.newMatch())
	}
	failures := make([]*engine.Failure, threads)
	together(threads, func(i, _ int) {
		at := 0
		failures[i] = engine.Contain(func() {
			for !yield.Stopped(ctx) {
				from := int(next.Add(lookedAt)) - lookedAt
				to := min(from+lookedAt, int(nearest.Load()))
				if from >= to {
					return
				}
				for at = from; at < to; at++ {
					if f.matches[i](f.space.State(at)) {
						lower(&nearest, int64(at))
						break
					}
				}
				f.count(at - from)
			}
		})
		if failures[i] != nil {
			failures[i].Number = at
			next.Store(int64(end)) // the others need not go on
		}
	})
	if worst := firstOf(failures); worst != nil && worst.Number < int(nearest.Load()) {
		panic(worst)
	}
	if n := int(nearest.Load()); n < end {
		return n
	}
	return -1
}

// lower makes a number the smaller one of itself and another.
func lower(n *atomic.Int64, to int64) {
	for now := n.Load(); to < now && !n.CompareAndSwap(now, to); now = n.Load() {
	}
}

// firstOf is the failure in the lowest state, or nil.
func firstOf(all []*engine.Failure) (first *engine.Failure) {
	for _, f := range all {
		if f != nil && (first == nil || f.Number < first.Number) {
			first = f
		}
	}
	return first
}

// count adds states that were looked at, and reports now and then.
func (f *finder) count(states int) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.looked += states
	now := time.Now()
	if f.tell == nil || now.Sub(f.reported) < ProgressEvery {
		return
	}
	f.reported = now
	found, left := f.space.Len(), later(f.last, f.space.Len()-f.end)
	if left >= 0 {
		left += found - f.looked
	}
	f.tell(Progress{Depth: f.depth, States: f.looked, Frontier: found - f.looked, Left: left, Elapsed: now.Sub(f.began), Bytes: f.total.Bytes})
}
