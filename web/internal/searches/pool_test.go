package searches

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/ask"
	"interleave/scenarios/hdds17458"
)

// setups gives a scenario whose machines are counted, and hold the search of a
// named setup until the gate opens.
func setups(t *testing.T, gate <-chan struct{}) (key func(words string) Key, built *atomic.Int64) {
	t.Helper()
	s := hdds17458.Scenario()
	build := s.Build
	built = &atomic.Int64{}
	s.Build = func(u engine.Setup) engine.Machine {
		built.Add(1)
		if gate != nil {
			<-gate
		}
		return build(u)
	}
	return func(words string) Key {
		setup, err := s.Setup(words)
		if err != nil {
			t.Fatal(err)
		}
		return Key{Setup: setup, Kind: Full}
	}, built
}

// A hundred visitors who request the same search share one run of it, which leaves no goroutine behind.
func TestSameSearchRunsOnce(t *testing.T) { synctest.Test(t, testSameSearchRunsOnce) }

// testSameSearchRunsOnce runs in a bubble, which fails if a goroutine is left in it.
func testSameSearchRunsOnce(t *testing.T) {
	key, built := setups(t, nil)
	p := newPool(func(*engine.Panic) {})
	var all sync.WaitGroup
	for range 100 {
		all.Go(func() {
			r, ok := p.Wait(t.Context(), key(""))
			if !ok || r.States != 5476 || r.Ended != explore.Exhausted {
				t.Errorf("a visitor gets %d states, ended %s, %v, want 5476 states of an exhausted search", r.States, r.Ended, ok)
			}
		})
	}
	all.Wait()
	if n := built.Load(); n != 1 {
		t.Errorf("a hundred visitors started %d searches, want 1", n)
	}
	p.Close()
}

// Only one search of a kind runs at a time, and the others wait in a queue. Cancelling removes a queued
// search before it begins, and stops a running search.
func TestSearchLimitsAndCancel(t *testing.T) {
	gate := make(chan struct{})
	key, built := setups(t, gate)
	p := newPool(func(*engine.Panic) {})
	defer p.Close()
	for _, words := range []string{"", "om1=wait", "om2=wait"} {
		if !p.Start(key(words)) {
			t.Fatalf("%q is not taken", words)
		}
	}
	if a, b := p.Poll(key("")).Stage, p.Poll(key("om1=wait")).Stage; a != Running || b != Queued {
		t.Errorf("the stages are %d and %d, want running and queued", a, b)
	}
	p.Cancel(key("om1=wait"))
	if s := p.Poll(key("om1=wait")).Stage; s != Unknown {
		t.Errorf("a cancelled search that waited is at stage %d, want none", s)
	}
	p.Cancel(key(""))
	close(gate)
	if r, ok := p.Wait(t.Context(), key("om2=wait")); !ok || r.States != 6364 {
		t.Errorf("the third search ends with %d states, %v, want 6364, true", r.States, ok)
	}
	if s := p.Poll(key("")); s.Stage != Done || s.Result.Ended != explore.Cancelled {
		t.Errorf("a cancelled search is at stage %d, ended %q, want Done and %q", s.Stage, s.Result.Ended, explore.Cancelled)
	}
	if n := built.Load(); n != 2 {
		t.Errorf("%d searches were begun, want 2", n)
	}
}

// When nobody asks for a search any more, it is removed from the queue, or cancelled if it is already
// running.
func TestAbandonedSearchEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		gate := make(chan struct{})
		key, built := setups(t, gate)
		p := newPool(func(*engine.Panic) {})
		defer p.Close()
		p.Start(key(""))
		p.Start(key("om1=wait"))
		p.Start(key("log=loop"))
		p.Cancel(key("log=loop")) // nobody asks for this one, either
		time.Sleep(2 * leaseDuration)
		p.Start(key("om2=wait")) // the others are left behind
		if waiting, _, _ := p.Stats(); waiting != 1 || p.Poll(key("om1=wait")).Stage != Unknown {
			t.Errorf("%d searches wait, want 1, and not the search that everybody has left", waiting)
		}
		close(gate)
		if r, ok := p.Wait(t.Context(), key("om2=wait")); !ok || r.States != 6364 {
			t.Errorf("the search that is wanted ends with %d states, %v", r.States, ok)
		}
		if r := p.Poll(key("")).Result; r.Ended != explore.Cancelled {
			t.Errorf("a search that everybody has left ends as %q, want %q", r.Ended, explore.Cancelled)
		}
		if n := built.Load(); n != 2 {
			t.Errorf("%d searches were begun, want 2", n)
		}
	})
}

// Two questions with the same conditions share one search, even if they order or repeat them differently.
func TestQuestionOnce(t *testing.T) {
	key, built := setups(t, nil)
	p := newPool(func(*engine.Panic) {})
	defer p.Close()
	m := key("").Setup.Machine()
	for _, text := range []string{"om1/answer/4=OK om2/applied=0", "om2/applied=0 and om1/answer/4=OK, om2/applied=0"} {
		q, err := ask.Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		b, err := ask.Bind(q, m.View(m.Start(), nil))
		if err != nil {
			t.Fatal(err)
		}
		r, ok := p.Wait(t.Context(), QuestionKey(key("").Setup, b))
		if !ok {
			t.Errorf("the question %q has no result, want one", text)
			continue
		}
		if got := len(r.Answers[0].Schedule); got != 11 {
			t.Errorf("the answer to %q has %d steps, want 11", text, got)
		}
	}
	if n := built.Load(); n != 2 {
		t.Errorf("%d machines were made, want one for the test and one for a search", n)
	}
}

// When there are too many results, the pool evicts the least recently used result first.
func TestOldResultsAreEvicted(t *testing.T) {
	key, _ := setups(t, nil)
	p := newPool(func(*engine.Panic) {})
	defer p.Close()
	for _, words := range []string{"", "om1=wait", "om2=wait"} {
		if r, ok := p.Wait(t.Context(), key(words)); !ok || !r.Complete {
			t.Fatalf("%q has no result", words)
		}
	}
	p.Poll(key("")) // now the second is the least recently used
	p.mu.Lock()
	p.evictOldResults(3)
	p.mu.Unlock()
	if p.Poll(key("om1=wait")).Stage != Unknown || p.Poll(key("")).Stage != Done {
		t.Error("another than the least recently used result was forgotten")
	}
}

func TestClosedPoolRefusesSearches(t *testing.T) {
	key, _ := setups(t, nil)
	p := newPool(func(*engine.Panic) {})
	p.Start(key("log=loop"))
	p.Close()
	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	if _, ok := p.Wait(ctx, key("")); ok {
		t.Error("a closed pool searches")
	}
}
