package explore

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"interleave/engine"
	"interleave/engine/statespace"
)

// chunkSize is how many states a worker takes at a time. It does not affect how states are
// numbered.
const chunkSize = 256

// breadthFirst holds the progress of a breadth-first search. A level is the set of states at one
// distance from the first.
type breadthFirst struct {
	space        statespace.Space
	threads      int
	workers      []statespace.Worker
	total        statespace.Totals
	previousSize int // the number of states in the previous level
	levelSize    int // the number of states in the current level
	levelEnd     int // the first state after the current level
	depth        int // the depth of the last level that has states

	expandedCounts []statespace.Count // total.Properties for the expanded states alone, once a limit has stopped the search

	progress func(Progress)
	names    []engine.PropertyStatus // the properties that a progress report may name as violated
	began    time.Time
	reported time.Time

	surveys  bool          // whether to look for the field with the most values
	surveyed int           // the number of states when widest was computed
	widest   engine.Spread // the field with the most values
}

func newBreadthFirst(space statespace.Space, threads, properties int, progress func(Progress)) breadthFirst {
	b := breadthFirst{space: space, threads: threads, progress: progress, began: time.Now()}
	b.reported = b.began
	b.total.Properties = make([]statespace.Count, properties)
	for i := range b.total.Properties {
		b.total.Properties[i].First = -1
	}
	return b
}

type idleCoreKey struct{}

// WithIdleCore returns a context whose searches take one more thread for each level that begins while isIdle returns true.
// That changes no result.
func WithIdleCore(ctx context.Context, isIdle func() bool) context.Context {
	return context.WithValue(ctx, idleCoreKey{}, isIdle)
}

// expandLevel computes the successors of the states numbered first to end-1. It returns false if
// ctx ends, or the limit on states or memory is reached, before it is done.
func (b *breadthFirst) expandLevel(ctx context.Context, first, end int) bool {
	b.previousSize = b.levelSize
	b.levelSize = end - first
	b.levelEnd = end
	l := level{search: b, next: first, end: end}
	threads := b.threads
	if isIdle, ok := ctx.Value(idleCoreKey{}).(func() bool); ok && isIdle() {
		threads++
	}
	l.expand(ctx, threads)
	return b.space.Expanded() == end
}

// getWorkers returns n workers, and creates them only as needed, because most searches need just
// one.
func (b *breadthFirst) getWorkers(n int) []statespace.Worker {
	for len(b.workers) < n {
		b.workers = append(b.workers, b.space.Worker())
	}
	return slices.Clone(b.workers[:n])
}

// addTotals adds the counts of a range of states to b.total. The order of the calls does not
// matter.
func (b *breadthFirst) addTotals(totals statespace.Totals) {
	b.total.Transitions += totals.Transitions
	b.total.Ends += totals.Ends
	b.total.Found = max(b.total.Found, totals.Found)
	b.total.Expanded = max(b.total.Expanded, totals.Expanded)
	b.total.Bytes = max(b.total.Bytes, totals.Bytes)
	for i, c := range totals.Properties {
		sum := &b.total.Properties[i]
		sum.States += c.States
		if sum.First < 0 || c.First >= 0 && c.First < sum.First {
			sum.First = c.First
		}
	}
}

// reportProgress calls b.progress, if it is set, at most once in [ProgressEvery].
func (b *breadthFirst) reportProgress() {
	if b.progress == nil {
		return
	}
	now := time.Now()
	if now.Sub(b.reported) < ProgressEvery {
		return
	}
	b.reported = now
	found := b.total.Found
	expanded := b.total.Expanded
	left := EstimateRemaining(b.previousSize, b.levelSize)
	if left >= 0 {
		left = b.levelEnd - expanded + max(left, found-b.levelEnd)
	}
	b.progress(Progress{
		Depth:    b.depth,
		States:   found,
		Frontier: found - expanded,
		Left:     left,
		Elapsed:  now.Sub(b.began),
		Bytes:    b.total.Bytes,
		Violated: b.violatedProperties(),
		Widest:   b.mostVariedField(found),
	})
}

// violatedProperties returns the names of the required always-properties violated so far, separated by
// commas.
func (b *breadthFirst) violatedProperties() string {
	var names []string
	for i, property := range b.names {
		if property.Kind == engine.KindAlways && !property.Optional && b.total.Properties[i].States > 0 {
			names = append(names, property.Property)
		}
	}
	return strings.Join(names, ", ")
}

// inParallel calls work(i, n) concurrently for each i from 0 to n-1, and waits for all calls.
func inParallel(n int, work func(i, n int)) {
	var others sync.WaitGroup
	for i := 1; i < n; i++ {
		others.Go(func() { work(i, n) })
	}
	work(0, n)
	others.Wait()
}
