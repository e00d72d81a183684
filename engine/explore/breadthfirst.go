package explore

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"interleave/engine"
)

// chunkSize is how many states a worker takes at a time. The numbers of states do not depend on it.
const chunkSize = 256

// breadthFirst holds the progress of a breadth-first search. A level is the set of states at one
// distance from the first.
type breadthFirst struct {
	space        engine.Space
	threads      int
	workers      []engine.Worker
	total        engine.Totals
	previousSize int // the number of states in the previous level
	levelSize    int // the number of states in the current level
	levelEnd     int // the first state after the current level
	depth        int // of the last level that has states

	progress func(Progress)
	rules    []engine.Verdict // that progress may name as broken
	began    time.Time
	reported time.Time

	surveys  bool          // whether to look for the field with the most values
	surveyed int           // states at the last look
	widest   engine.Spread // its result
}

func newBreadthFirst(space engine.Space, threads, properties int, progress func(Progress)) breadthFirst {
	w := breadthFirst{space: space, threads: threads, progress: progress, began: time.Now()}
	w.reported = w.began
	w.total.Properties = make([]engine.Count, properties)
	for i := range w.total.Properties {
		w.total.Properties[i].First = -1
	}
	return w
}

// expandLevel expands the states first to end-1. It returns false if ctx ends or the space fills up
// first.
func (w *breadthFirst) expandLevel(ctx context.Context, first, end int) bool {
	w.previousSize, w.levelSize, w.levelEnd = w.levelSize, end-first, end
	l := level{sweep: w, next: first, end: end}
	l.expand(ctx, w.threads)
	return w.space.Expanded() == end
}

// getWorkers returns many workers, creating them as needed. Most searches are small, and need one.
func (w *breadthFirst) getWorkers(many int) []engine.Worker {
	for len(w.workers) < many {
		w.workers = append(w.workers, w.space.Worker())
	}
	return slices.Clone(w.workers[:many])
}

// addTotals adds the counts of a part to w.total. The order of parts does not matter.
func (w *breadthFirst) addTotals(totals engine.Totals) {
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

// reportProgress calls w.progress, at most once in [ProgressEvery].
func (w *breadthFirst) reportProgress() {
	if w.progress == nil {
		return
	}
	now := time.Now()
	if now.Sub(w.reported) < ProgressEvery {
		return
	}
	w.reported = now
	found, expanded := w.total.Found, w.total.Expanded
	left := estimateRemaining(w.previousSize, w.levelSize)
	if left >= 0 {
		left = w.levelEnd - expanded + max(left, found-w.levelEnd)
	}
	w.progress(Progress{Depth: w.depth, States: found, Frontier: found - expanded, Left: left, Elapsed: now.Sub(w.began), Bytes: w.total.Bytes, Broken: w.brokenRules(), Widest: w.widestField(found)})
}

// brokenRules names the promised always-properties that are broken so far.
func (w *breadthFirst) brokenRules() string {
	var names []string
	for i, rule := range w.rules {
		if rule.Kind == engine.KindAlways && !rule.Unpromised && w.total.Properties[i].States > 0 {
			names = append(names, rule.Property)
		}
	}
	return strings.Join(names, ", ")
}

// inParallel calls work for each i below n on its own goroutine, and waits for all calls.
func inParallel(n int, work func(i, n int)) {
	var others sync.WaitGroup
	for i := 1; i < n; i++ {
		others.Go(func() { work(i, n) })
	}
	work(0, n)
	others.Wait()
}
