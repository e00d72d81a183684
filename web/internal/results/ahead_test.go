package results

import (
	"context"
	"testing"
	"time"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/scenarios/hdds17579"
)

// origin is the first state of a setup that takes long to search.
func origin(t *testing.T) StartState {
	t.Helper()
	s := hdds17579.Scenario()
	setup, err := s.Setup("shipped")
	if err != nil {
		t.Fatal(err)
	}
	return StartState{Setup: setup, State: setup.Machine().Start()}
}

// TestAheadEndsWithItsReader: looking ahead goes on level by level, and ends when its
// reader goes on, or the pool is closed.
func TestAheadEndsWithItsReader(t *testing.T) {
	p := newPool(func(f *engine.Failure) { t.Error(f) })
	for _, c := range []struct {
		name string
		end  func(cancel func())
	}{{"its reader", func(cancel func()) { cancel() }}, {"the pool", func(func()) { p.Close() }}} {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		levels := 0
		last, ok := p.LookAhead(ctx, origin(t), func(now explore.Ahead) {
			if levels++; now.Within != levels-1 {
				t.Errorf("level %d is the %d. that is told", now.Within, levels)
			}
			if levels == 3 {
				c.end(cancel)
			}
		})
		if ended := !ok || last.Ended == explore.Cancelled; !ended || c.name == "its reader" && last.Within != 2 {
			t.Errorf("%s ends, and looking ahead ends as %q within %d, %v", c.name, last.Ended, last.Within, ok)
		}
	}
	if _, ok := p.LookAhead(t.Context(), origin(t), func(explore.Ahead) {}); ok {
		t.Error("a pool that is closed looks ahead")
	}
}

// TestAheadWaitsItsTurn: a bounded number looks ahead at a time, and who waits can go.
func TestAheadWaitsItsTurn(t *testing.T) {
	p := newPool(func(f *engine.Failure) { t.Error(f) })
	defer p.Close()
	for range maxLookAheads {
		p.lookAheadSlots <- struct{}{}
	}
	ctx, cancel := context.WithCancel(t.Context())
	over := make(chan bool)
	go func() {
		_, ok := p.LookAhead(ctx, origin(t), func(explore.Ahead) { t.Error("it does not wait") })
		over <- ok
	}()
	cancel()
	select {
	case ok := <-over:
		if ok {
			t.Error("it has begun")
		}
	case <-time.After(10 * time.Second):
		t.Error("who waits cannot go")
	}
}
