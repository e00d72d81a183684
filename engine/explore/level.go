package explore

import (
	"context"
	"slices"
	"sync"

	"interleave/engine"
	"interleave/engine/internal/yield"
	"interleave/engine/statespace"
)

// A level expands the states of one depth, in parts and in parallel. Parts are committed in the
// order of their states. A thread that finishes a part early queues it and takes another, and the
// thread that finishes the missing part commits the queued ones.
type level struct {
	search *breadthFirst
	end    int // one past the level's last state

	mu         sync.Mutex
	next       int                 // the first state that no thread has taken yet
	free       []statespace.Worker // idle workers
	freed      sync.Cond           // signalled when a worker becomes idle or the level stops
	expanded   []levelPart         // parts that wait to be committed
	committing bool
	stopped    bool
	panicked   *engine.Panic // the model's panic in the lowest state so far, or nil
}

// A levelPart is a range of a level's states, with the worker that expands it.
type levelPart struct {
	first, end int
	worker     statespace.Worker
}

// sparePartsPerThread is how many expanded parts per thread may wait to be committed.
const sparePartsPerThread = 1

// expand computes the successors of all of l's states, on at most the given number of threads. If
// the model panics in one of them, expand panics on the caller's goroutine.
func (l *level) expand(ctx context.Context, threads int) {
	l.freed.L = &l.mu
	parts := (l.end - l.next + chunkSize - 1) / chunkSize
	threads = min(threads, parts)
	if threads <= 1 {
		l.free = l.search.getWorkers(1)
		l.expandParts(ctx)
	} else {
		l.free = l.search.getWorkers(min(threads*(1+sparePartsPerThread), parts))
		inParallel(threads, func(int, int) { l.expandParts(ctx) })
	}
	if l.panicked != nil {
		panic(l.panicked)
	}
}

// expandParts takes one range of l's states after another and adds their successors to the search,
// until none is left or the level is stopped. A panic of the model is recorded in l.failure.
func (l *level) expandParts(ctx context.Context) {
	for {
		p, more := l.nextPart(ctx)
		if !more {
			return
		}
		f := engine.CatchPanic(func() {
			p.worker.Expand(p.first, p.end)
			l.commitInOrder(p)
		})
		if f != nil {
			l.recordPanic(f)
			return
		}
	}
}

// nextPart waits for a free worker, and returns it with the next range of states to expand. more is
// false if none is left, the level is stopped, or ctx has ended.
func (l *level) nextPart(ctx context.Context) (p levelPart, more bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for len(l.free) == 0 && l.next < l.end && !l.stopped {
		l.freed.Wait()
	}
	if yield.Stopped(ctx) {
		l.stop()
	}
	if l.next >= l.end || l.stopped {
		return levelPart{}, false
	}
	last := len(l.free) - 1
	p = levelPart{l.next, min(l.next+chunkSize, l.end), l.free[last]}
	l.next = p.end
	l.free = l.free[:last]
	return p, true
}

// commitInOrder queues p, a range of states whose successors are computed. Unless another thread is
// doing so, it then adds the successors of queued ranges to the search, in the order of their
// states, up to the first range that is still missing.
func (l *level) commitInOrder(p levelPart) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.expanded = append(l.expanded, p)
	for !l.committing {
		i := slices.IndexFunc(l.expanded, func(p levelPart) bool { return p.first == l.search.space.Expanded() })
		if i < 0 {
			return
		}
		p = l.expanded[i]
		l.expanded = slices.Delete(l.expanded, i, i+1)
		totals, fits := l.commitUnlocked(p.worker)
		l.search.addTotals(totals)
		l.search.reportProgress()
		if !fits {
			l.stop()
		}
		l.free = append(l.free, p.worker)
		l.freed.Signal()
	}
}

// commitUnlocked releases l.mu, which must be held, while w adds its new states to the search. It
// returns w's counts, and false if the limit on states or memory is reached.
func (l *level) commitUnlocked(w statespace.Worker) (statespace.Totals, bool) {
	l.committing = true
	l.mu.Unlock()
	defer func() {
		l.mu.Lock()
		l.committing = false
	}()
	return w.Commit()
}

// recordPanic stops the level, and keeps f if its state number is the lowest so far.
func (l *level) recordPanic(f *engine.Panic) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.panicked == nil || f.Number < l.panicked.Number {
		l.panicked = f
	}
	l.stop()
}

// stop keeps threads from taking more parts, and wakes those that wait. l.mu must be held.
func (l *level) stop() {
	l.stopped = true
	l.freed.Broadcast()
}
