package card

import (
	"context"
	"errors"
	"time"

	"golang.org/x/sync/semaphore"
	"golang.org/x/sync/singleflight"
)

// A drawing takes about 15 MiB, and a request that waits for its turn holds a page.
const (
	maxDrawing  = 2
	maxAdmitted = 32 // that draw or wait
	maxWait     = 10 * time.Second
)

var errBusy = errors.New("too many pictures are being drawn")

// A picture is a drawn step.
type picture struct {
	png       []byte
	isPending bool // a search had not ended, so a later picture may say more
}

// A queue bounds the memory and the processors that pictures take.
type queue struct {
	equal    singleflight.Group
	admitted *semaphore.Weighted
	drawing  *semaphore.Weighted
	maxWait  time.Duration
}

func newQueue(drawing, admitted int64, maxWait time.Duration) *queue {
	return &queue{admitted: semaphore.NewWeighted(admitted), drawing: semaphore.NewWeighted(drawing), maxWait: maxWait}
}

// share calls draw, unless a request with the same key is doing so already: then both get that result. It returns
// errBusy at once if too many different requests are under way.
func (q *queue) share(ctx context.Context, key string, draw func() (picture, error)) (picture, error) {
	for {
		result, err, _ := q.equal.Do(key, func() (any, error) {
			if !q.admitted.TryAcquire(1) {
				return picture{}, errBusy
			}
			defer q.admitted.Release(1)
			return draw()
		})
		if hasOtherLeft := errors.Is(err, context.Canceled) && ctx.Err() == nil; !hasOtherLeft {
			return result.(picture), err
		}
	}
}

// awaitTurn waits until the caller may draw. It must call done afterwards. The error is errBusy if that takes too
// long, or [context.Canceled] if the visitor leaves.
func (q *queue) awaitTurn(ctx context.Context) (done func(), err error) {
	ctx, cancel := context.WithTimeoutCause(ctx, q.maxWait, errBusy)
	defer cancel()
	if q.drawing.Acquire(ctx, 1) != nil {
		return nil, context.Cause(ctx)
	}
	return func() { q.drawing.Release(1) }, nil
}
