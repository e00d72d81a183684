package searches

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"interleave/engine"
)

// Limits of the queue for searches. A search takes up to a second and some dozen megabytes.
const (
	maxRunning        = 2 // of which each visitor has at most one
	maxWaiting        = 256
	maxVisitorWaiting = 64 // a whole class may share one IP address
	maxWait           = 20 * time.Second
)

// Limits says how much work a queue takes on, in all and for one visitor.
type Limits struct {
	Running, VisitorRunning int
	Waiting, VisitorWaiting int
	Wait                    time.Duration // for a turn
}

// ErrBusy means that a search could not begin: the queue is full, the wait was too long, or the
// caller did not want to wait.
var ErrBusy = errors.New("too many searches")

// Mode says what a caller does if its search cannot begin at once.
type Mode int

const (
	// Wait waits for a turn. It is for JSON, exports and scripts.
	Wait Mode = iota
	// Now fails with [ErrBusy]. It is for whole pages, which never wait behind other searches.
	Now
)

type (
	visitorKey struct{}
	slotKey    struct{} // marks the context of a running search
)

// WithVisitor returns a context whose searches count for a host. All contexts without one count as
// a single visitor.
func WithVisitor(ctx context.Context, host netip.Prefix) context.Context {
	return context.WithValue(ctx, visitorKey{}, host)
}

// Queue decides which searches run. Other costly work, such as an export, counts as a search in a queue of its
// own. It is safe for concurrent use.
type Queue struct {
	limits Limits
	ctx    context.Context
	cancel context.CancelFunc
	closed <-chan struct{} // ctx.Done(), called early: if a synctest bubble called it first, the channel would belong to the bubble

	mu        sync.Mutex
	slotFreed sync.Cond
	jobs      map[any]*queuedJob // those that somebody still wants
	waiting   []*queuedJob       // in the order of their turns
	running   []netip.Prefix     // the visitor of each slot that is taken
	finished  int
	cores     int                // of the processor
	endLoan   context.CancelFunc // stops the search that has borrowed a slot; nil if there is none
}

// queuedJob is one search and its callers. The queue's mutex guards its fields until done is closed.
type queuedJob struct {
	key     any
	search  func(context.Context) (any, error)
	callers map[netip.Prefix]int
	stop    context.CancelFunc // nil while the job waits
	done    chan struct{}

	value any
	err   error
	panic any // the cause, if the search has panicked
}

// NewQueue returns an empty queue with the limits for searches. Call [Queue.Close] to end its searches.
func NewQueue() *Queue {
	return NewLimitedQueue(Limits{
		Running:        maxRunning,
		VisitorRunning: 1,
		Waiting:        maxWaiting,
		VisitorWaiting: maxVisitorWaiting,
		Wait:           maxWait,
	})
}

// NewLimitedQueue is like [NewQueue], with other limits.
func NewLimitedQueue(limits Limits) *Queue {
	q := &Queue{limits: limits, jobs: map[any]*queuedJob{}, cores: runtime.GOMAXPROCS(0)}
	q.ctx, q.cancel = context.WithCancel(context.Background())
	q.closed = q.ctx.Done()
	q.slotFreed.L = &q.mu
	return q
}

// Close stops all searches, and waits until they have returned. Later ones fail with [ErrBusy].
func (q *Queue) Close() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.cancel()
	for len(q.running) > 0 {
		q.slotFreed.Wait()
	}
}

// Stats returns how many searches wait, run and have ended.
func (q *Queue) Stats() (waiting, running, ended int) {
	q.mu.Lock()
	defer q.mu.Unlock()
	return len(q.waiting), len(q.running), q.finished
}

// Do returns the result of search, which it runs once for all concurrent callers with an equal key. The context of
// search ends when the contexts of all its callers have ended. If search calls Do with that context, the inner
// search runs in the outer search's slot. If search panics, each caller panics too. The error comes from
// search or ctx, or is [ErrBusy].
func Do[K comparable, V any](ctx context.Context, q *Queue, mode Mode, key K, search func(context.Context) (V, error)) (V, error) {
	if ctx.Value(slotKey{}) == q {
		return search(ctx)
	}
	value, err := q.joinAndWait(ctx, mode, key, func(ctx context.Context) (any, error) { return search(ctx) })
	typed, _ := value.(V)
	return typed, err
}

func (q *Queue) joinAndWait(ctx context.Context, mode Mode, key any, search func(context.Context) (any, error)) (any, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	visitor, _ := ctx.Value(visitorKey{}).(netip.Prefix)
	j := q.joinJob(visitor, mode, key, search)
	if j == nil {
		return nil, ErrBusy
	}
	defer q.leaveJob(j, visitor)
	timeout := time.NewTimer(q.limits.Wait)
	defer timeout.Stop()
	for {
		select {
		case <-j.done:
			return j.resultOrPanic()
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-q.closed:
			return nil, ErrBusy
		case <-timeout.C:
			if !q.hasBegun(j) {
				return nil, ErrBusy
			}
		}
	}
}

// joinJob adds a caller to the job of a key, which it creates if there is none. It returns nil if
// the caller would have to wait and may not.
func (q *Queue) joinJob(visitor netip.Prefix, mode Mode, key any, search func(context.Context) (any, error)) *queuedJob {
	q.mu.Lock()
	defer q.mu.Unlock()
	j := q.jobs[key]
	mustWait := (j == nil || j.stop == nil) && !q.hasSlot(visitor)
	if mustWait && mode == Now {
		return nil
	}
	if mustWait && j == nil && q.isFull(visitor) {
		return nil
	}
	if j == nil {
		j = &queuedJob{key: key, search: search, callers: map[netip.Prefix]int{}, done: make(chan struct{})}
		q.jobs[key] = j
		q.waiting = append(q.waiting, j)
	}
	j.callers[visitor]++
	q.startWaitingJobs()
	return j
}

// leaveJob removes a caller from a job, and ends the job if that was the last one.
func (q *Queue) leaveJob(j *queuedJob, visitor netip.Prefix) {
	q.mu.Lock()
	defer q.mu.Unlock()
	j.callers[visitor]--
	if j.callers[visitor] == 0 {
		delete(j.callers, visitor)
	}
	if len(j.callers) > 0 {
		return
	}
	q.unlistJob(j)
	if j.stop != nil {
		j.stop()
	} else {
		q.waiting = slices.DeleteFunc(q.waiting, func(w *queuedJob) bool { return w == j })
	}
}

// unlistJob keeps later callers from joining a job.
func (q *Queue) unlistJob(j *queuedJob) {
	if q.jobs[j.key] == j {
		delete(q.jobs, j.key)
	}
}

func (q *Queue) hasBegun(j *queuedJob) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return j.stop != nil
}

func (q *Queue) hasSlot(visitor netip.Prefix) bool {
	own := 0
	for _, v := range q.running {
		if v == visitor {
			own++
		}
	}
	return len(q.running) < q.limits.Running && own < q.limits.VisitorRunning && q.ctx.Err() == nil
}

func (q *Queue) isFull(visitor netip.Prefix) bool {
	own := 0
	for _, j := range q.waiting {
		own += min(1, j.callers[visitor])
	}
	return len(q.waiting) >= q.limits.Waiting || own >= q.limits.VisitorWaiting
}

// startWaitingJobs starts each waiting job that has a caller with a free slot.
func (q *Queue) startWaitingJobs() {
	q.waiting = slices.DeleteFunc(q.waiting, func(j *queuedJob) bool {
		for visitor := range j.callers {
			if q.hasSlot(visitor) {
				q.startJob(j, visitor)
				return true
			}
		}
		return false
	})
}

// startJob runs a job in a slot of a visitor. What the job asks of another queue counts for that visitor too.
func (q *Queue) startJob(j *queuedJob, visitor netip.Prefix) {
	ctx, stop := context.WithCancel(context.WithValue(WithVisitor(q.ctx, visitor), slotKey{}, q))
	j.stop = stop
	q.running = append(q.running, visitor)
	if q.endLoan != nil && !q.hasIdleCore() {
		q.endLoan()
	}
	go func() {
		j.run(ctx)
		stop()
		q.finishJob(j, visitor)
	}()
}

// hasIdleCore reports whether the jobs leave both a slot and a core unused. A browser has only one core.
func (q *Queue) hasIdleCore() bool { return len(q.running) < min(q.limits.Running, q.cores) }

// canLendCore reports whether a core is idle, and no search has borrowed it.
func (q *Queue) canLendCore() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.endLoan == nil && q.hasIdleCore()
}

// borrowSlot calls search in a slot that no job uses, or does nothing if there is none. ctx is that of a running job. A
// visitor may not hold up others, so the context of search ends as soon as another job needs the slot.
func (q *Queue) borrowSlot(ctx context.Context, search func(context.Context)) {
	ctx, endLoan := context.WithCancel(ctx)
	defer endLoan()
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.endLoan != nil || !q.hasIdleCore() {
		return
	}
	q.endLoan = endLoan
	q.mu.Unlock()
	search(ctx)
	q.mu.Lock()
	q.endLoan = nil
}

// finishJob frees the slot of a job. The visitor's other jobs go behind those of everybody else.
func (q *Queue) finishJob(j *queuedJob, visitor netip.Prefix) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.unlistJob(j)
	slot := slices.Index(q.running, visitor)
	q.running = slices.Delete(q.running, slot, slot+1)
	q.finished++
	q.slotFreed.Broadcast()
	close(j.done)
	var others, own []*queuedJob
	for _, w := range q.waiting {
		if len(w.callers) == 1 && w.callers[visitor] > 0 {
			own = append(own, w)
		} else {
			others = append(others, w)
		}
	}
	q.waiting = append(others, own...)
	q.startWaitingJobs()
}

// run calls the search of a job. It saves a panic for the callers, because here it would crash the server.
func (j *queuedJob) run(ctx context.Context) {
	defer func() {
		cause := recover()
		if cause == nil {
			return
		}
		if _, isOfModel := cause.(*engine.Panic); !isOfModel {
			cause = fmt.Sprintf("%v\n%s", cause, debug.Stack())
		}
		j.panic = cause
	}()
	j.value, j.err = j.search(ctx)
}

func (j *queuedJob) resultOrPanic() (any, error) {
	if panicked, ok := j.panic.(*engine.Panic); ok {
		own := *panicked // whoever recovers it adds the scenario
		panic(&own)
	}
	if j.panic != nil {
		panic(j.panic)
	}
	return j.value, j.err
}
