package searches

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"interleave/engine"
	"interleave/engine/claim"
	"interleave/engine/explore"
	"interleave/engine/explore/ask"
	"interleave/engine/explore/results"
	"interleave/engine/report/claimcheck"
)

// Kind says what a search is for.
type Kind int

// The kinds.
const (
	Full       Kind = iota // the check page
	Query                  // the answer to a question
	Background             // checks the stored result of a declared setup
	Claim                  // tests a claim of a report
)

// isForPages reports whether pages ask for this kind of search. Searches of the other kinds are not limited in
// number, and have no lease: they go on even if no page asks for them.
func (k Kind) isForPages() bool { return k < Background }

// searchOptions returns the limits of a kind of search.
func (k Kind) searchOptions() explore.Options {
	switch k {
	case Query:
		return explore.Options{MaxStates: 2_000_000, Timeout: 2 * time.Minute, MaxMemory: 512 << 20}
	case Background: // it pauses, so it has no limit on time
		return explore.Options{MaxStates: results.MaxStates, MaxMemory: results.MaxMemory, Threads: explore.Half()}
	}
	return explore.Options{MaxStates: results.MaxStates, Timeout: time.Minute, MaxMemory: results.MaxMemory}
}

// capMemory applies the pool's own bound on memory.
func (p *Pool) capMemory(o explore.Options) explore.Options {
	if p.maxMemory > 0 {
		o.MaxMemory = min(o.MaxMemory, p.maxMemory)
	}
	return o
}

// startQueued starts each queued search whose kind is idle. A background search also waits for all
// other kinds. The caller holds the lock.
func (p *Pool) startQueued() {
	p.queue = slices.DeleteFunc(p.queue, func(j *job) bool {
		kind := j.key.Kind
		waitsForOtherKinds := kind == Background && len(p.running) > 0
		if p.running[kind] != nil || waitsForOtherKinds || p.ctx.Err() != nil {
			return false
		}
		p.running[kind] = j
		j.Stage = Running
		p.wg.Go(func() { p.runJob(j) })
		return true
	})
}

// runJob runs a search and stores its result.
func (p *Pool) runJob(j *job) {
	defer j.cancel()
	defer p.memory.Busy()()
	kind := j.key.Kind
	var result explore.Result
	var claim claimcheck.Row
	if kind == Claim {
		claim = p.checkClaim(j.ctx, j.key)
	} else {
		result = p.searchOrSimulate(j)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	j.Stage = Done
	j.Result = result
	j.claim = claim
	j.lastUsed = time.Now()
	close(j.done)
	if kind.isForPages() {
		p.ended++
	}
	delete(p.running, kind)
	p.freed.Broadcast()
	p.evictOldResults(maxJobs + 1)
	p.startQueued()
}

// searchOrSimulate searches a setup. A model that panics before the search begins fails like one
// that panics in it.
func (p *Pool) searchOrSimulate(j *job) (r explore.Result) {
	repeats := j.key.Kind == Background && !j.key.isSimulation()
	if full := p.Poll(Key{Setup: j.key.Setup}); repeats && full.isFinal() {
		return full.Result
	}
	if r, ok := p.confirmed(j.key.Setup); ok && repeats {
		return r
	}
	o := p.capMemory(j.key.Kind.searchOptions())
	o.Progress = func(now explore.Progress) {
		p.mu.Lock()
		defer p.mu.Unlock()
		j.Progress = now
		for j.key.Kind == Background && len(p.running) > 1 && j.ctx.Err() == nil {
			p.freed.Wait()
		}
	}
	f := engine.CatchPanic(func() {
		m := j.key.Setup.Machine()
		switch {
		case j.key.Kind == Query:
			o.From = j.key.From
			r = searchForQuestion(j.ctx, m, j.key.Subject, o)
		case j.key.isSimulation():
			r = explore.Simulate(j.ctx, m, simulationOptions(j.key.Setup, o))
		default:
			r = explore.Search(j.ctx, m, o)
		}
	})
	if f != nil {
		r = explore.Result{Ended: explore.Failed, Within: -1, Panic: f}
	}
	if r.Panic != nil {
		p.onPanic(r.Panic.In(j.key.Setup.Scenario().ID))
	}
	return r
}

// QuestionKey returns the key of the search for the answer to a question. The same question about
// the same setup has the same key.
func QuestionKey(setup engine.Setup, b *ask.Bound) Key {
	return Key{Setup: setup, Kind: Query, Subject: b.Question.Sorted().String()}
}

// searchForQuestion searches for the answer to a question. It panics if the question is invalid,
// since a page has parsed it before.
func searchForQuestion(ctx context.Context, m engine.Machine, question string, o explore.Options) explore.Result {
	q, err := ask.Parse(question)
	if err != nil {
		panic(err)
	}
	b, err := ask.Bind(q, m.View(m.Start(), nil))
	if err != nil {
		panic(err)
	}
	return b.Search(ctx, m, o)
}

// Limits of a test of a claim. A claim and its control run may each search half a million states.
const (
	claimTimeout    = 30 * time.Second
	claimRetryDelay = 10 * time.Minute // after which a claim that took longer is tested again
)

// Claims returns the results of a scenario's claims in their order, up to the first claim that is not tested yet. It
// queues the untested claims to run next. more reports whether any results are missing.
func (p *Pool) Claims(s *engine.Scenario) (rows []claimcheck.Row, more bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	key := func(c claim.Claim) Key { return Key{Setup: s.Default(), Kind: Claim, Subject: c.ID} }
	for _, c := range slices.Backward(s.Claims) { // the last one that is queued runs first
		old := p.jobs[key(c)]
		again := old != nil && old.Stage == Done && old.claim.Open() && time.Since(old.lastUsed) >= claimRetryDelay
		if again {
			delete(p.jobs, key(c))
		}
		if j := p.enqueue(key(c)); j != nil && again {
			j.claim = old.claim // until there is a new result
		}
	}
	p.startQueued()
	for _, c := range s.Claims {
		j := p.jobs[key(c)]
		if j == nil || j.claim.Claim.ID == "" {
			return rows, true
		}
		rows = append(rows, j.claim)
	}
	return rows, false
}

// AwaitClaims tests the claims of a scenario, and returns when all have a result or ctx ends.
func (p *Pool) AwaitClaims(ctx context.Context, s *engine.Scenario) {
	for _, c := range s.Claims {
		p.Wait(ctx, Key{Setup: s.Default(), Kind: Claim, Subject: c.ID})
	}
}

// checkClaim runs the test of a claim. The addresses of its result are those for the Report's links.
func (p *Pool) checkClaim(ctx context.Context, k Key) claimcheck.Row {
	s := k.Setup.Scenario()
	claim := s.Claims[slices.IndexFunc(s.Claims, func(c claim.Claim) bool { return c.ID == k.Subject })]
	ctx, cancel := context.WithTimeout(ctx, claimTimeout)
	defer cancel()
	row, err := claimcheck.Execute(ctx, s, claim, p.searchForClaim)
	if err != nil && ctx.Err() != nil {
		err = fmt.Errorf("it takes longer than %v: viz claims %s has the time", claimTimeout, s.ID)
	}
	if f, ok := errors.AsType[*engine.Panic](err); ok {
		p.onPanic(f)
	}
	row.Err = err
	_ = engine.CatchPanic(func() { // the link then keeps its step, and that page reports the panic
		row.Seen.At = beforeSkippedSteps(row.Seen.At)
		row.Control.At = beforeSkippedSteps(row.Control.At)
	})
	return row
}

// searchForClaim is the [claimcheck.Searcher] of the server.
func (p *Pool) searchForClaim(ctx context.Context, setup engine.Setup) (explore.Result, error) {
	if r, ok := p.confirmed(setup); ok {
		return r, nil
	}
	return p.claimSearcher(ctx, setup)
}
