package searches

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"interleave/engine"
)

// bench has a cache whose searches run until the test ends them.
type bench struct {
	*testing.T
	queue *Queue
	cache *QueueCache[string, string]

	mu    sync.Mutex
	begun []string
	ends  map[string]chan struct{}
}

// call is one caller of the cache.
type call struct {
	leave context.CancelFunc
	value string
	err   error
}

var errUnanswered = errors.New("still waiting")

func withBench(t *testing.T, test func(*bench)) {
	synctest.Test(t, func(t *testing.T) {
		q := NewQueue()
		defer q.Close()
		test(&bench{T: t, queue: q, cache: NewQueueCache[string, string](q, 2), ends: map[string]chan struct{}{}})
	})
}

// ask begins a call of a visitor, and returns when nothing more happens.
func (b *bench) ask(visitor byte, mode Mode, key string) *call {
	ctx, leave := context.WithCancel(WithVisitor(b.Context(), netip.PrefixFrom(netip.AddrFrom4([4]byte{192, 0, 2, visitor}), 32)))
	c := &call{leave: leave, err: errUnanswered}
	go func() {
		value, err := b.cache.Get(ctx, mode, key, func(ctx context.Context) (string, error) { return b.search(ctx, key) })
		b.mu.Lock()
		defer b.mu.Unlock()
		c.value = value
		c.err = err
	}()
	synctest.Wait()
	return c
}

func (b *bench) search(ctx context.Context, key string) (string, error) {
	end := make(chan struct{})
	b.mu.Lock()
	b.begun = append(b.begun, key)
	b.ends[key] = end
	b.mu.Unlock()
	select {
	case <-end:
		return "result of " + key, nil
	case <-ctx.Done():
		return "a part", nil
	}
}

func (b *bench) end(key string) {
	close(b.ends[key])
	synctest.Wait()
}

func (b *bench) wantBegun(keys ...string) {
	b.Helper()
	synctest.Wait()
	if !slices.Equal(b.begun, keys) {
		b.Errorf("%q have begun, want %q", b.begun, keys)
	}
}

func (b *bench) wantStats(want [3]int) {
	b.Helper()
	synctest.Wait()
	if waiting, running, ended := b.queue.Stats(); [3]int{waiting, running, ended} != want {
		b.Errorf("%d wait, %d run and %d have ended, want %v", waiting, running, ended, want)
	}
}

func (b *bench) wantError(c *call, want error) {
	b.Helper()
	synctest.Wait()
	b.mu.Lock()
	defer b.mu.Unlock()
	if !errors.Is(c.err, want) {
		b.Errorf("the call has %q and the error %v, want %v", c.value, c.err, want)
	}
}

func TestClassSharesOneSearch(t *testing.T) {
	withBench(t, func(b *bench) {
		var class []*call
		for i := range 2 * maxWaiting {
			class = append(class, b.ask(byte(i%3), Mode(i%2), "a"))
		}
		if _, ok := b.cache.Peek("a"); ok {
			b.Error("there is a result before the search has ended")
		}
		class[0].leave() // the one who began it
		b.wantError(class[0], context.Canceled)
		b.end("a")
		for i, c := range append(class[1:], b.ask(9, Now, "a")) {
			if c.value != "result of a" || c.err != nil {
				b.Fatalf("caller %d has %q, %v, want \"result of a\"", i, c.value, c.err)
			}
		}
		b.wantBegun("a")
	})
}

func TestSearchStopsWithLastCaller(t *testing.T) {
	withBench(t, func(b *bench) {
		first := b.ask(1, Wait, "a")
		second := b.ask(2, Wait, "a")
		behind := b.ask(1, Wait, "b")
		behind.leave()
		b.wantStats([3]int{0, 1, 0})
		first.leave()
		b.wantStats([3]int{0, 1, 0})
		second.leave()
		b.wantStats([3]int{0, 0, 1})
		if value, ok := b.cache.Peek("a"); ok {
			b.Errorf("the stopped search has left %q, want nothing cached", value)
		}
		b.ask(1, Wait, "a")
		b.wantBegun("a", "a")
	})
}

func TestVisitorsTakeTurns(t *testing.T) {
	withBench(t, func(b *bench) {
		b.ask(1, Wait, "1a")
		b.ask(1, Wait, "1b")
		b.ask(1, Wait, "1c")
		b.wantBegun("1a")
		b.ask(2, Wait, "2a")
		b.ask(3, Wait, "3a")
		b.wantStats([3]int{3, 2, 0})
		b.end("1a")
		b.end("2a")
		b.end("3a")
		b.wantBegun("1a", "2a", "3a", "1b")
	})
}

func TestPageNeverWaitsBehindOthers(t *testing.T) {
	withBench(t, func(b *bench) {
		b.ask(1, Wait, "1a")
		b.ask(1, Wait, "1b")
		b.wantError(b.ask(1, Now, "1c"), ErrBusy)
		b.wantError(b.ask(1, Now, "1b"), ErrBusy)
		page := b.ask(2, Now, "1b") // in its own slot
		b.wantError(b.ask(3, Now, "3a"), ErrBusy)
		b.end("1b")
		b.wantError(page, nil)
		b.wantBegun("1a", "1b")
	})
}

func TestWaitingIsBounded(t *testing.T) {
	withBench(t, func(b *bench) {
		running := b.ask(100, Wait, "a")
		b.ask(101, Wait, "b")
		var last *call
		for i := range maxWaiting {
			visitor := byte(i / maxVisitorWaiting)
			last = b.ask(visitor, Wait, fmt.Sprint(i))
			if (i+1)%maxVisitorWaiting == 0 {
				b.wantError(b.ask(visitor, Wait, "one more"), ErrBusy)
			}
		}
		b.wantError(b.ask(102, Wait, "one more"), ErrBusy)
		b.wantError(b.ask(102, Wait, "0"), errUnanswered)
		b.wantError(last, errUnanswered)
		<-time.After(maxWait) // the clock of the bubble jumps
		b.wantError(last, ErrBusy)
		b.wantError(running, errUnanswered)
		b.wantStats([3]int{0, 2, 0})
	})
}

func TestCloseEndsSearches(t *testing.T) {
	withBench(t, func(b *bench) {
		b.ask(1, Wait, "a")
		behind := b.ask(1, Wait, "b")
		b.queue.Close()
		b.wantError(behind, ErrBusy)
		b.wantError(b.ask(2, Wait, "c"), ErrBusy)
		b.wantStats([3]int{0, 0, 1})
	})
}

func TestLeastRecentlyUsedIsEvicted(t *testing.T) {
	withBench(t, func(b *bench) {
		for _, key := range []string{"a", "b", "c"} {
			b.ask(1, Wait, key)
			b.end(key)
			b.cache.Peek("a")
		}
		for key, want := range map[string]bool{"a": true, "b": false, "c": true} {
			if _, ok := b.cache.Peek(key); ok != want {
				b.Errorf("%s is cached: %v, want %v", key, ok, want)
			}
		}
	})
}

func TestSearchMaySearch(t *testing.T) {
	withBench(t, func(b *bench) {
		got, err := b.cache.Get(b.Context(), Now, "outer", func(ctx context.Context) (string, error) {
			return b.cache.Get(ctx, Now, "inner", func(context.Context) (string, error) { return "found", nil })
		})
		if inner, _ := b.cache.Peek("inner"); got != "found" || inner != "found" || err != nil {
			b.Errorf("the outer search has %q and %v, the inner one %q, want \"found\" in both", got, err, inner)
		}
	})
}

func TestPanicReachesCaller(t *testing.T) {
	withBench(t, func(b *bench) {
		defer func() {
			if cause, _ := recover().(string); !strings.HasPrefix(cause, "broken\n") {
				b.Errorf("the caller panics with %q, want it to begin with the line \"broken\"", cause)
			}
			b.wantStats([3]int{0, 0, 1})
		}()
		_, _ = b.cache.Get(b.Context(), Wait, "a", func(context.Context) (string, error) { panic("broken") })
	})
}

func TestPanicReachesEveryCaller(t *testing.T) {
	withBench(t, func(b *bench) {
		fail := make(chan struct{})
		causes := make(chan any)
		for range 3 {
			go func() {
				defer func() { causes <- recover() }()
				_, _ = Do(b.Context(), b.queue, Wait, "a", func(context.Context) (string, error) {
					<-fail
					panic(&engine.Panic{What: "the view"})
				})
			}()
		}
		synctest.Wait()
		close(fail)
		seen := map[*engine.Panic]bool{}
		for range 3 {
			f, ok := (<-causes).(*engine.Panic)
			if !ok || f.What != "the view" || seen[f] {
				b.Errorf("a caller panics with %v, want its own copy of the failure", f)
			}
			seen[f] = true
		}
	})
}
