// Package results runs the searches of the server and keeps their results. Pages ask for
// some. The server itself searches declared setups and tests the claims of reports.
package results

import (
	"context"
	"slices"
	"sync"
	"time"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/ledger"
)

// Limits of the searches that pages ask for.
const (
	mostJobs  = 256             // that wait or are kept
	mostBytes = 512 << 20       // of all distances that are kept
	lease     = 5 * time.Second // after which a search ends if no page asks for it again
)

// Key names a search.
type Key struct {
	Setup   engine.Setup
	Kind    Kind
	Subject string       // the conditions of a question, or the ID of a claim
	From    engine.State // where a question begins; nil: at the start
}

// Stage is how far a search is.
type Stage int

// The stages.
const (
	Unknown Stage = iota // nobody has asked for it
	Queued
	Running
	Done
	Kept   // the result is from an earlier search, and the setup is searched again
	Coming // there is no result yet, and the setup is searched
)

// Answered reports whether there is a result.
func (s Stage) Answered() bool { return s == Done || s == Kept }

// Snapshot is what is known of a search at one moment.
type Snapshot struct {
	Stage    Stage
	Progress explore.Progress
	Result   explore.Result // when Done or Kept
}

// job is one search. The lock of the pool guards its fields.
type job struct {
	Snapshot
	key    Key
	claim  ledger.Row // the result of a Claim
	used   time.Time  // when it was asked for or done
	left   *time.Timer
	ctx    context.Context
	cancel context.CancelFunc
	done   chan struct{}
}

// Pool runs one search of each kind at a time, until Close.
type Pool struct {
	// PagesOnly refuses searches that no page waits for, so that none runs beside a test.
	PagesOnly bool

	failed func(*engine.Failure) // is called when a model panics, once a search
	once   ledger.Searcher       // for claims

	mu      sync.Mutex
	jobs    map[Key]*job
	queue   []*job
	running map[Kind]*job
	freed   *sync.Cond // signals that a search has ended
	ended   int        // searches for pages

	open  context.Context // until Close
	shut  context.CancelFunc
	wg    sync.WaitGroup
	ahead chan struct{} // has one for each reader for whom the server looks ahead
}

// newPool returns a pool that searches nothing yet.
func newPool(failed func(*engine.Failure)) *Pool {
	p := &Pool{failed: failed, once: ledger.Once(), jobs: map[Key]*job{}, running: map[Kind]*job{}, ahead: make(chan struct{}, aheadAtOnce)}
	p.freed = sync.NewCond(&p.mu)
	p.open, p.shut = context.WithCancel(context.Background())
	return p
}

// Ask returns what is known of a search, and starts none. A search for pages ends when none
// asks for it any more.
func (p *Pool) Ask(k Key) Snapshot {
	p.mu.Lock()
	defer p.mu.Unlock()
	j := p.jobs[k]
	if j == nil {
		return Snapshot{}
	}
	j.use()
	return j.Snapshot
}

// use notes that a page asks for a search.
func (j *job) use() {
	if !j.key.Kind.forPages() {
		return
	}
	j.used = time.Now()
	if j.Stage != Done {
		j.left.Reset(lease)
	}
}

// Start queues a search unless it has a result already. It returns false when the pool has
// as many searches as it takes.
func (p *Pool) Start(k Key) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	defer p.next()
	return p.queued(k) != nil
}

// queued returns the job of a search, which it queues if need be, or nil. Searches for pages
// wait in their order. Of the others the one that was asked for last is the first. The lock is
// held.
func (p *Pool) queued(k Key) *job {
	j := p.jobs[k]
	switch {
	case p.open.Err() != nil || p.PagesOnly && !k.Kind.forPages():
		return nil
	case j != nil && (k.Kind.forPages() || j.Stage != Queued) && j.Result.Ended != explore.Cancelled:
		j.use()
		return j
	case j != nil && j.Stage == Queued:
		p.queue = slices.DeleteFunc(p.queue, func(q *job) bool { return q == j })
	case k.Kind.forPages() && !p.makeRoom(mostJobs):
		return nil
	default:
		j = &job{key: k, done: make(chan struct{})}
		j.Stage = Queued
		j.ctx, j.cancel = context.WithCancel(p.open)
		p.jobs[k] = j
	}
	if k.Kind.forPages() {
		j.left = time.AfterFunc(lease, func() { p.end(j) })
		j.use()
		p.queue = append(p.queue, j)
	} else {
		p.queue = slices.Insert(p.queue, 0, j)
	}
	return j
}

// makeRoom forgets results until fewer than most searches for pages are left, the least
// recently used first. It returns false if too many still wait.
func (p *Pool) makeRoom(most int) bool {
	for {
		jobs, bytes := 0, int64(0)
		var oldest *job
		for _, j := range p.jobs {
			if !j.key.Kind.forPages() {
				continue
			}
			jobs++
			if j.Stage == Done && (oldest == nil || j.used.Before(oldest.used)) {
				oldest = j
			}
			if j.Result.Distances != nil {
				bytes += j.Result.Distances.Bytes()
			}
		}
		if jobs < most && bytes <= mostBytes {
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
	j := p.queued(k)
	p.next()
	p.mu.Unlock()
	if j == nil {
		return r, false
	}
	renew := time.NewTicker(lease / 4)
	defer renew.Stop()
	for {
		select {
		case <-j.done:
			return j.Result, j.Result.Ended != explore.Cancelled
		case <-ctx.Done():
			return r, false
		case <-renew.C:
			p.Ask(k)
		}
	}
}

// Cancel ends a search that waits or runs.
func (p *Pool) Cancel(k Key) {
	p.mu.Lock()
	j := p.jobs[k]
	p.mu.Unlock()
	if j != nil {
		p.end(j)
	}
}

// end cancels a search that runs, and forgets one that waits.
func (p *Pool) end(j *job) {
	p.mu.Lock()
	defer p.mu.Unlock()
	j.cancel()
	if j.Stage == Queued {
		p.queue = slices.DeleteFunc(p.queue, func(q *job) bool { return q == j })
		delete(p.jobs, j.key)
		j.Stage, j.Result.Ended = Done, explore.Cancelled
		close(j.done)
	}
}

// Close ends every search and waits for them.
func (p *Pool) Close() {
	p.shut()
	p.mu.Lock()
	waiting := slices.Clone(p.queue)
	p.freed.Broadcast()
	p.mu.Unlock()
	for _, j := range waiting {
		p.end(j)
	}
	p.wg.Wait()
}

// Load counts the searches for pages that wait, run and have ended.
func (p *Pool) Load() (waiting, running, ended int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	stages := map[Stage]int{}
	for _, j := range p.jobs {
		if j.key.Kind.forPages() {
			stages[j.Stage]++
		}
	}
	return stages[Queued], stages[Running], p.ended
}
