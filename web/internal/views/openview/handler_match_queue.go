package openview

import (
	"context"
	"errors"
	"sync"
	"time"

	"golang.org/x/sync/semaphore"
)

// Limits of the searches that match logs.
const (
	maxSearches = 4                // at once; each can need a hundred megabytes
	maxWait     = 12 * time.Second // for a slot among them
)

var errBusy = errors.New("this server has no time for the logs right now: try again in ten seconds, or use viz match on the command line")

// matchQueue lets several searches take turns, so a short one does not wait for a long one.
type matchQueue struct {
	slots *semaphore.Weighted
	turn  sync.Mutex
}

// matchTurn is a search's place in the queue.
type matchTurn struct {
	queue    *matchQueue
	since    time.Time          // when this turn began
	timeLeft time.Duration      // search time that is left for further turns
	stop     context.CancelFunc // ends the search when it reaches its time limit
}

// awaitSlot waits until fewer than maxSearches visitors read or match logs.
func (q *matchQueue) awaitSlot(ctx context.Context) (leave func(), err error) {
	ctx, cancel := context.WithTimeout(ctx, maxWait)
	defer cancel()
	if q.slots.Acquire(ctx, 1) != nil {
		return nil, errBusy
	}
	return func() { q.slots.Release(1) }, nil
}

// awaitTurn waits for the first turn of a search. The caller has a slot.
func (q *matchQueue) awaitTurn(timeLeft time.Duration, stop context.CancelFunc) *matchTurn {
	q.turn.Lock()
	return &matchTurn{q, time.Now(), timeLeft, stop}
}

// yield lets other searches run, if this one has run for 50 ms. It stops this search once it reaches its time limit.
func (t *matchTurn) yield() {
	took := time.Since(t.since)
	if took < 50*time.Millisecond {
		return
	}
	t.queue.turn.Unlock()
	t.timeLeft -= took
	if t.timeLeft < 0 {
		t.stop()
	}
	t.queue.turn.Lock()
	t.since = time.Now()
}

func (t *matchTurn) leave() { t.queue.turn.Unlock() }
