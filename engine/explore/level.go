package explore

import (
	"context"
	"slices"
	"sync"

	"interleave/engine"
	"interleave/engine/internal/yield"
)

// level expands the states of one depth in parts. Threads take and expand them side by side. A
// thread then commits all parts whose turn has come, so no thread waits for its turn.
type level struct {
	sweep *sweep
	end   int // state after the last one

	mu         sync.Mutex
	next       int             // state that is expanded next
	free       []engine.Worker // that have no part
	freed      sync.Cond       // there is one, or the level is stopped
	expanded   []part          // that are not committed
	committing bool
	stopped    bool
	failure    *engine.Failure // a panic of the model, of those that were seen the one in the lowest state
}

// part is some of a level's states, and who expands them.
type part struct {
	first, end int
	worker     engine.Worker
}

// spares is how many expanded parts for each thread may wait for their turn.
const spares = 1

// run expands the level with some threads. A panic of the model in one of them
// is passed on to the caller's goroutine.
func (l *level) run(ctx context.Context, threads int) {
	l.freed.L = &l.mu
	parts := (l.end - l.next + chunk - 1) / chunk
	if threads = min(threads, parts); threads <= 1 {
		l.free = l.sweep.team(1)
		l.work(ctx)
	} else {
		l.free = l.sweep.team(min(threads*(1+spares), parts))
		together(threads, func(int, int) { l.work(ctx) })
	}
	if l.failure != nil {
		panic(l.failure)
	}
}

// work expands parts until none is left.
func (l *level) work(ctx context.Context) {
	for {
		p, more := l.take(ctx)
		if !more {
			return
		}
		f := engine.Contain(func() {
			p.worker.Expand(p.first, p.end)
			l.commit(p)
		})
		if f != nil {
			l.fail(f)
			return
		}
	}
}

// take gives the next part, as soon as there is a worker for it. more is false when there
// is none, or ctx has ended.
func (l *level) take(ctx context.Context) (p part, more bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for len(l.free) == 0 && l.next < l.end && !l.stopped {
		l.freed.Wait()
	}
	if yield.Stopped(ctx) {
		l.stop()
	}
	if l.next >= l.end || l.stopped {
		return part{}, false
	}
	last := len(l.free) - 1
	p = part{l.next, min(l.next+chunk, l.end), l.free[last]}
	l.next, l.free = p.end, l.free[:last]
	return p, true
}

// commit commits a part that is expanded and all behind it that are, if its turn has come
// and nobody else does.
func (l *level) commit(p part) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.expanded = append(l.expanded, p)
	for !l.committing {
		i := slices.IndexFunc(l.expanded, func(p part) bool { return p.first == l.sweep.space.Expanded() })
		if i < 0 {
			return
		}
		p = l.expanded[i]
		l.expanded = slices.Delete(l.expanded, i, i+1)
		totals, fits := l.unlocked(p.worker)
		l.sweep.add(totals)
		l.sweep.report()
		if !fits {
			l.stop()
		}
		l.free = append(l.free, p.worker)
		l.freed.Signal()
	}
}

// unlocked commits while others take and leave parts.
func (l *level) unlocked(w engine.Worker) (engine.Totals, bool) {
	l.committing = true
	l.mu.Unlock()
	defer func() {
		l.mu.Lock()
		l.committing = false
	}()
	return w.Commit()
}

// fail keeps a failure and stops the level.
func (l *level) fail(f *engine.Failure) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.failure == nil || f.Number < l.failure.Number {
		l.failure = f
	}
	l.stop()
}

// stop ends the level: parts whose turn has not come are left out.
func (l *level) stop() {
	l.stopped = true
	l.freed.Broadcast()
}
