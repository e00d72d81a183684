package searches

import (
	"context"
	"slices"
	"sync"
	"time"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/report/claimcheck"
	"interleave/engine/traceinfo"
	"interleave/web/internal/idlememory"
)

// Limits of the searches that pages ask for.
const (
	maxJobs       = 256             // searches that wait or whose results are cached
	leaseDuration = 5 * time.Second // after which a search ends if no page asks for it again
)

// Key identifies a search.
type Key struct {
	Setup   engine.Setup
	Kind    Kind
	Subject string       // the conditions of a question, the ID of a claim, or randomRuns
	From    engine.State // where a question begins; nil: at the start
}

// Stage says how far a search has come.
type Stage int

// The stages.
const (
	Unknown Stage = iota // nobody has asked for it
	Queued
	Running
	Done
)

// JobState holds the state of one search at one moment.
type JobState struct {
	Stage    Stage
	Progress explore.Progress
	Result   explore.Result // when Done
}

// isFinal reports whether the search has ended with a result that repeating it would not improve.
func (j JobState) isFinal() bool { return j.Result.Complete || j.Result.Panic != nil }

// job is one search. The lock of the pool guards its fields.
type job struct {
	JobState
	key        Key
	claim      claimcheck.Row // the result of a Claim
	lastUsed   time.Time      // when it was asked for or done
	leaseTimer *time.Timer
	ctx        context.Context
	cancel     context.CancelFunc
	done       chan struct{}
}

// Pool runs one search of each kind at a time, until Close.
type Pool struct {
	// PagesOnly refuses searches that no page waits for, so that none runs beside a test.
	PagesOnly bool

	refused   []Kind // kinds of search that never run
	maxMemory int64  // a further limit on the memory of each search, in bytes; 0: none

	// confirmed returns the built-in result of a setup, if the server trusts it.
	confirmed func(engine.Setup) (explore.Result, bool)
	memory    *idlememory.Releaser

	onPanic       func(*engine.Panic) // is called when a model panics, once for each search
	claimSearcher claimcheck.Searcher // searches each setup once

	mu      sync.Mutex
	jobs    map[Key]*job
	queue   []*job
	running map[Kind]*job
	freed   *sync.Cond // signals that a search has ended
	ended   int        // number of searches for pages that have ended

	ctx    context.Context // is cancelled by Close
	cancel context.CancelFunc
	wg     sync.WaitGroup
}

// newPool returns a pool that searches nothing yet.
func newPool(failed func(*engine.Panic)) *Pool {
	p := &Pool{onPanic: failed, claimSearcher: claimcheck.Once(), jobs: map[Key]*job{}, running: map[Kind]*job{}}
	p.confirmed = func(engine.Setup) (explore.Result, bool) { return explore.Result{}, false }
	p.freed = sync.NewCond(&p.mu)
	p.ctx, p.cancel = context.WithCancel(context.Background())
	return p
}

// Poll returns the state of a search and renews its lease. It starts none.
func (p *Pool) Poll(k Key) JobState {
	p.mu.Lock()
	defer p.mu.Unlock()
	j := p.jobs[k]
	if j == nil {
		return JobState{}
	}
	j.renewLease()
	return j.JobState
}

// statesOf returns the states of a scenario's searches and random runs. It renews no lease.
func (p *Pool) statesOf(sc *engine.Scenario) map[Key]JobState {
	p.mu.Lock()
	defer p.mu.Unlock()
	states := map[Key]JobState{}
	for k, j := range p.jobs {
		if (k.Kind == Full || k.Kind == Background) && k.Setup.Scenario().ID == sc.ID {
			states[k] = j.JobState
		}
	}
	return states
}

// renewLease records that a page still wants the search.
func (j *job) renewLease() {
	if !j.key.Kind.isForPages() {
		return
	}
	j.lastUsed = time.Now()
	if j.Stage != Done {
		j.leaseTimer.Reset(leaseDuration)
	}
}

// Start queues a search unless it has a result already. It returns false if the pool refuses the search, for example
// because the pool is full.
func (p *Pool) Start(k Key) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	defer p.startQueued()
	return p.enqueue(k) != nil
}

// enqueue returns the job of a search and queues it if necessary, or returns nil if the pool
// refuses it. Searches for pages run oldest first, the others newest first. The caller holds the
// lock.
func (p *Pool) enqueue(k Key) *job {
	if p.ctx.Err() != nil || slices.Contains(p.refused, k.Kind) {
		return nil
	}
	if p.PagesOnly && !k.Kind.isForPages() {
		return nil
	}
	j := p.jobs[k]
	keepsItsPlace := j != nil && (k.Kind.isForPages() || j.Stage != Queued)
	switch {
	case keepsItsPlace && j.Result.Ended != explore.Cancelled:
		j.renewLease()
		return j
	case j != nil && j.Stage == Queued:
		p.queue = slices.DeleteFunc(p.queue, func(q *job) bool { return q == j })
	case k.Kind.isForPages() && !p.evictOldResults(maxJobs):
		return nil
	default:
		j = &job{key: k, done: make(chan struct{})}
		j.Stage = Queued
		j.ctx, j.cancel = context.WithCancel(p.ctx)
		p.jobs[k] = j
	}
	if k.Kind.isForPages() {
		j.leaseTimer = time.AfterFunc(leaseDuration, func() { p.cancelJob(j) })
		j.renewLease()
		p.queue = append(p.queue, j)
	} else {
		p.queue = slices.Insert(p.queue, 0, j)
	}
	return j
}

// evictOldResults evicts the least recently used results until the number of searches for pages is below most. It
// returns false if it cannot, because too many searches have not ended yet.
func (p *Pool) evictOldResults(most int) bool {
	for {
		jobs := 0
		var oldest *job
		for _, j := range p.jobs {
			if !j.key.Kind.isForPages() {
				continue
			}
			jobs++
			if j.Stage == Done && (oldest == nil || j.lastUsed.Before(oldest.lastUsed)) {
				oldest = j
			}
		}
		if jobs < most {
			return true
		}
		if oldest == nil {
			return false
		}
		delete(p.jobs, oldest.key)
	}
}

// Wait starts a search and returns its result. ok is false when ctx ends first, or when the
// pool takes no more.
func (p *Pool) Wait(ctx context.Context, k Key) (r explore.Result, ok bool) {
	p.mu.Lock()
	j := p.enqueue(k)
	p.startQueued()
	p.mu.Unlock()
	if j == nil {
		return r, false
	}
	renew := time.NewTicker(leaseDuration / 4)
	defer renew.Stop()
	for {
		select {
		case <-j.done:
			return j.Result, j.Result.Ended != explore.Cancelled
		case <-ctx.Done():
			return r, false
		case <-renew.C:
			p.Poll(k)
		}
	}
}

// Cancel ends a search that waits or runs.
func (p *Pool) Cancel(k Key) {
	p.mu.Lock()
	j := p.jobs[k]
	p.mu.Unlock()
	if j != nil {
		p.cancelJob(j)
	}
}

// Forget ends the searches of an opened file and its further traces, and drops their results, so
// that its memory can be collected.
func (p *Pool) Forget(sc *engine.Scenario) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for key, j := range p.jobs {
		if of := key.Setup.Scenario(); of == sc || slices.ContainsFunc(traceinfo.Of(sc).Traces, func(t traceinfo.Trace) bool { return t.ID == of.ID }) {
			p.cancelLocked(j)
			delete(p.jobs, key)
			if j.leaseTimer != nil {
				j.leaseTimer.Stop()
			}
		}
	}
}

// cancelJob cancels a search that runs, and forgets one that waits.
func (p *Pool) cancelJob(j *job) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.cancelLocked(j)
}

func (p *Pool) cancelLocked(j *job) {
	j.cancel()
	if j.Stage == Queued {
		p.queue = slices.DeleteFunc(p.queue, func(q *job) bool { return q == j })
		delete(p.jobs, j.key)
		j.Stage = Done
		j.Result.Ended = explore.Cancelled
		close(j.done)
	}
}

// Close ends every search and waits for them.
func (p *Pool) Close() {
	p.cancel()
	p.mu.Lock()
	waiting := slices.Clone(p.queue)
	p.freed.Broadcast()
	p.mu.Unlock()
	for _, j := range waiting {
		p.cancelJob(j)
	}
	p.wg.Wait()
}

// Stats counts the searches for pages that wait, run and have ended.
func (p *Pool) Stats() (waiting, running, ended int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	stages := map[Stage]int{}
	for _, j := range p.jobs {
		if j.key.Kind.isForPages() {
			stages[j.Stage]++
		}
	}
	return stages[Queued], stages[Running], p.ended
}
