package explore

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"interleave/engine"
)

// chunk is how many states a worker takes at a time. The numbers of states do
// not depend on it.
const chunk = 256

// sweep is a breadth-first search under way. A level is the states that are
// equally many events away from the first.
type sweep struct {
	space   engine.Space
	threads int
	workers []engine.Worker
	total   engine.Totals
	before  int // states of the level before the last one
	last    int // and of that
	end     int // the state after it
	depth   int // of the last level that has states

	progress func(Progress)
	rules    []engine.Verdict // that progress may name as broken
	began    time.Time
	reported time.Time

	surveys  bool          // whether to look for the field with the most values
	surveyed int           // states at the last look
	widest   engine.Spread // its result
}

func newSweep(space engine.Space, threads, properties int, progress func(Progress)) sweep {
	w := sweep{space: space, threads: threads, progress: progress, began: time.Now()}
	w.reported = w.began
	w.total.Properties = make([]engine.Count, properties)
	for i := range w.total.Properties {
		w.total.Properties[i].First = -1
	}
	return w
}

// level expands the states first..end-1. It reports false when it was cut: by
// the end of ctx, or because the space is full.
func (w *sweep) level(ctx context.Context, first, end int) bool {
	w.before, w.last, w.end = w.last, end-first, end
	l := level{sweep: w, next: first, end: end}
	l.run(ctx, w.threads)
	return w.space.Expanded() == end
}

// team gives some workers. Most searches are small, and need one.
func (w *sweep) team(many int) []engine.Worker {
	for len(w.workers) < many {
		w.workers = append(w.workers, w.space.Worker())
	}
	return slices.Clone(w.workers[:many])
}

// add adds a totals to the total, in any order.
func (w *sweep) add(totals engine.Totals) {
	w.total.Transitions += totals.Transitions
	w.total.Ends += totals.Ends
	w.total.Found, w.total.Expanded = max(w.total.Found, totals.Found), max(w.total.Expanded, totals.Expanded)
	w.total.Bytes = max(w.total.Bytes, totals.Bytes)
	for i, c := range totals.Properties {
		sum := &w.total.Properties[i]
		sum.States += c.States
		if sum.First < 0 || c.First >= 0 && c.First < sum.First {
			sum.First = c.First
		}
	}
}

// report tells how far the search is, now and then.
func (w *sweep) report() {
	if w.progress == nil {
		return
	}
	now := time.Now()
	if now.Sub(w.reported) < ProgressEvery {
		return
	}
	w.reported = now
	found, expanded := w.total.Found, w.total.Expanded
	left := later(w.before, w.last)
	if left >= 0 {
		left = w.end - expanded + max(left, found-w.end)
	}
	w.progress(Progress{Depth: w.depth, States: found, Frontier: found - expanded, Left: left, Elapsed: now.Sub(w.began), Bytes: w.total.Bytes, Broken: w.brokenRules(), Widest: w.survey(found)})
}

// brokenRules names the promised always-properties that are broken so far.
func (w *sweep) brokenRules() string {
	var names []string
	for i, rule := range w.rules {
		if rule.Kind == engine.KindAlways && !rule.Unpromised && w.total.Properties[i].States > 0 {
			names = append(names, rule.Property)
		}
	}
	return strings.Join(names, ", ")
}

// together calls work for each i below n at once, on a thread each.
func together(n int, work func(i, n int)) {
	var others sync.WaitGroup
	for i := 1; i < n; i++ {
		others.Go(func() { work(i, n) })
	}
	work(0, n)
	others.Wait()
}
