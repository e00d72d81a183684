package searches

import (
	"context"
	"net/netip"
	"slices"
	"testing"
	"testing/synctest"
)

// fill begins a call of FillTwo for visitor 1.
func (b *bench) fill(cores int, keys ...string) *call {
	b.queue.cores = cores
	ctx, leave := context.WithCancel(WithVisitor(b.Context(), netip.MustParsePrefix("192.0.2.1/32")))
	c := &call{leave: leave, err: errUnanswered}
	go func() {
		err := b.cache.FillTwo(ctx, Wait, keys, func(key string, ctx context.Context) (string, error) { return b.search(ctx, key) })
		b.mu.Lock()
		defer b.mu.Unlock()
		c.err = err
	}()
	synctest.Wait()
	slices.Sort(b.begun) // the two begin in any order
	return c
}

func (b *bench) wantCached(key string, want bool) {
	b.Helper()
	if value, got := b.cache.Peek(key); got != want {
		b.Errorf("%q has the cached result %q: %t, want %t", key, value, got, want)
	}
}

func TestTwoSearchesRunSideBySide(t *testing.T) {
	withBench(t, func(b *bench) {
		c := b.fill(2, "a", "b", "c")
		same := b.fill(2, "a", "b", "c")
		b.wantBegun("a", "b")
		b.end("a")
		b.wantError(c, errUnanswered)
		b.end("b")
		b.wantError(c, nil)
		b.wantError(same, nil)
		b.wantCached("a", true)
		b.wantCached("b", true)
	})
}

func TestSecondSearchNeedsAnIdleCore(t *testing.T) {
	t.Run("one core", func(t *testing.T) {
		withBench(t, func(b *bench) {
			c := b.fill(1, "a", "b")
			b.end("a")
			b.wantError(c, nil)
			b.wantBegun("a")
		})
	})
	t.Run("another visitor has the other slot", func(t *testing.T) {
		withBench(t, func(b *bench) {
			b.ask(2, Wait, "other")
			b.fill(8, "a", "b")
			b.wantBegun("a", "other")
		})
	})
}

// The second search is stopped without a result, so that never more searches run than the limit allows.
func TestSecondSearchGivesWayToAnotherVisitor(t *testing.T) {
	withBench(t, func(b *bench) {
		c := b.fill(8, "a", "b")
		b.ask(2, Now, "other")
		b.wantBegun("a", "b", "other")
		b.end("a")
		b.wantError(c, nil)
		b.wantCached("a", true)
		b.wantCached("b", false)
	})
}

func TestBothSearchesStopWithTheirCaller(t *testing.T) {
	withBench(t, func(b *bench) {
		b.fill(2, "a", "b").leave()
		b.wantStats([3]int{0, 0, 1})
		b.wantCached("a", false)
		b.wantCached("b", false)
	})
}

func TestCoreIsLentOnlyOnce(t *testing.T) {
	withBench(t, func(b *bench) {
		want := func(when string, want bool) {
			b.Helper()
			if got := b.queue.canLendCore(); got != want {
				b.Errorf("%s, a search may take a second thread: %t, want %t", when, got, want)
			}
		}
		b.fill(2, "a", "b")
		want("beside the second search", false)
		b.end("b")
		want("after the second search", true)
		b.ask(2, Wait, "other")
		want("beside another visitor", false)
	})
}
