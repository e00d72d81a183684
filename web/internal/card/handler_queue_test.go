package card

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"
)

// A heldQueue has requests whose drawings end when release is closed.
type heldQueue struct {
	*queue
	release  chan struct{}
	drawings chan string // the key of each that has begun
}

func newHeldQueue() heldQueue {
	return heldQueue{queue: newQueue(1, 2, time.Second), release: make(chan struct{}), drawings: make(chan string, 100)}
}

// request returns when the request has got as far as it can. The channel gets its error.
func (q heldQueue) request(ctx context.Context, key string) chan error {
	result := make(chan error, 1)
	go func() {
		drawn, err := q.share(ctx, key, func() (picture, error) {
			done, err := q.awaitTurn(ctx)
			if err != nil {
				return picture{}, err
			}
			defer done()
			q.drawings <- key
			<-q.release
			return picture{png: []byte(key)}, nil
		})
		if err == nil && string(drawn.png) != key {
			err = fmt.Errorf("%s got the picture of %s", key, drawn.png)
		}
		result <- err
	}()
	synctest.Wait()
	return result
}

func TestEqualRequestsShareADrawing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		q := newHeldQueue()
		var results []chan error
		for range 10 {
			results = append(results, q.request(t.Context(), "a"))
		}
		close(q.release)
		for _, result := range results {
			if err := <-result; err != nil {
				t.Error(err)
			}
		}
		if len(q.drawings) != 1 {
			t.Errorf("there were %d drawings", len(q.drawings))
		}
	})
}

func TestOtherRequestsWaitBrieflyOrAreRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		q, start := newHeldQueue(), time.Now()
		drawing, waiting, refused := q.request(t.Context(), "a"), q.request(t.Context(), "b"), q.request(t.Context(), "c")
		if err := <-refused; !errors.Is(err, errBusy) || time.Since(start) != 0 {
			t.Errorf("the third request gets %v after %v", err, time.Since(start))
		}
		if err := <-waiting; !errors.Is(err, errBusy) || time.Since(start) != time.Second {
			t.Errorf("the second request gets %v after %v", err, time.Since(start))
		}
		close(q.release)
		if err := errors.Join(<-drawing, <-q.request(t.Context(), "c")); err != nil {
			t.Error(err)
		}
	})
}

func TestNothingIsDrawnForAVisitorWhoHasLeft(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		q := newHeldQueue()
		q.request(t.Context(), "a")
		visitor, leave := context.WithCancel(t.Context())
		left, sharing := q.request(visitor, "b"), q.request(t.Context(), "b")
		leave()
		if err := <-left; !errors.Is(err, context.Canceled) {
			t.Errorf("the visitor who has left gets %v", err)
		}
		close(q.release)
		if err := <-sharing; err != nil || len(q.drawings) != 2 {
			t.Errorf("the visitor who has stayed gets %v, after %d drawings", err, len(q.drawings))
		}
	})
}
