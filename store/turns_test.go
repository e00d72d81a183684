package store_test

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"interleave/store"
	"interleave/store/storetest"
)

// turn is an attempt to put one state of a room in the place of another.
type turn struct{ from, to string }

// How a turn ended, for who made it.
const (
	stored = iota
	refused
	unknown // the store was away: it may be stored, at any later time
)

// register is what a room must be like to servers that compare and set it: as if they did
// so one after the other.
var register = (&porcupine.NondeterministicModel{
	Init: func() []any { return []any{""} },
	Step: func(now, input, ended any) []any {
		t := input.(turn)
		switch here := now == t.from; {
		case ended == stored && here:
			return []any{t.to}
		case ended == unknown && here:
			return []any{now, t.to}
		case ended != stored && !here:
			return []any{now}
		}
		return nil
	},
}).ToModel()

// contest is what several servers have done to a room.
type contest struct {
	mu    sync.Mutex
	began time.Time
	all   []porcupine.Operation
	ended [3]int
}

func (h *contest) now() int64 { return int64(time.Since(h.began)) }

// turns changes a room as it reads it, until something has happened, and then some times more.
// While the store is away nothing counts: without a leader all would be over at once.
func (h *contest) turns(s *store.Store, client, more int, happened <-chan struct{}) error {
	for n, end := 0, time.Now().Add(time.Minute); more > 0; n++ {
		r, err := s.Room("abcdefgh")
		if errors.Is(err, store.ErrAway) && time.Now().Before(end) {
			time.Sleep(time.Millisecond)
			continue
		}
		if err != nil && !errors.Is(err, store.ErrNoRoom) {
			return err
		}
		t := turn{from: r.Address, to: fmt.Sprintf("/s/%d-%d", client, n)}
		r.Address, r.Ends = t.to, time.Now().Add(time.Hour)
		call := h.now()
		_, err = s.PutRoom("abcdefgh", r)
		op := porcupine.Operation{ClientId: client, Input: t, Call: call, Output: stored, Return: h.now()}
		switch {
		case errors.Is(err, store.ErrChanged):
			op.Output = refused
		case errors.Is(err, store.ErrAway):
			op.Output, op.Return = unknown, math.MaxInt64
		case err != nil:
			return err
		}
		h.mu.Lock()
		h.all = append(h.all, op)
		h.ended[op.Output.(int)]++
		h.mu.Unlock()
		select {
		case <-happened:
			more--
		default:
		}
	}
	return nil
}

// withoutBlocked returns all turns but those that a rival with an unknown end may have blocked.
// NATS refuses a turn while a rival is on its way, and a new leader may then drop the rival.
func (h *contest) withoutBlocked() []porcupine.Operation {
	return slices.DeleteFunc(slices.Clone(h.all), func(op porcupine.Operation) bool {
		return op.Output == refused && slices.ContainsFunc(h.all, func(rival porcupine.Operation) bool {
			return rival.Output == unknown && rival.Call <= op.Return && rival.Input.(turn).from == op.Input.(turn).from
		})
	})
}

// race has servers change a room side by side, while something happens, and checks what
// came of it.
func race(t *testing.T, stores []*store.Store, more int, meanwhile func()) *contest {
	t.Helper()
	h, happened := &contest{began: time.Now()}, make(chan struct{})
	var all sync.WaitGroup
	for client, s := range stores {
		all.Go(func() {
			if err := h.turns(s, client, more, happened); err != nil {
				t.Error(err)
			}
		})
	}
	func() {
		defer close(happened) // also if it fails
		meanwhile()
	}()
	all.Wait()
	if result := porcupine.CheckOperationsTimeout(register, h.withoutBlocked(), time.Minute); result != porcupine.Ok {
		t.Errorf("%d turns are not as if they had come one after the other: %s", len(h.all), result)
	}
	if h.ended[stored] == 0 || h.ended[refused] == 0 {
		t.Errorf("%d turns were stored and %d refused: nothing is compared", h.ended[stored], h.ended[refused])
	}
	return h
}

// TestTurns: whoever changes a room has seen it as it is, whatever others do.
func TestTurns(t *testing.T) {
	eachStore(t, func(t *testing.T, open func() *store.Store) {
		one := open()
		race(t, []*store.Store{one, one, one, one}, 50, func() {})
	})
}

// TestTurnsWithoutLeader does so on three servers. Another one becomes the leader, since a
// cluster needs many seconds to notice that it has none, and the former leader is killed.
func TestTurnsWithoutLeader(t *testing.T) {
	t.Parallel()
	servers := storetest.Cluster(t, 3)
	urls := servers[0].URL + "," + servers[1].URL + "," + servers[2].URL
	var stores []*store.Store
	for range 4 {
		s := connect(t, urls+"?replicas=3")
		s.AnswerWithin(200 * time.Millisecond)
		stores = append(stores, s)
	}
	h := race(t, stores, 30, func() { servers[formerLeader(t, urls)].Stop() })
	t.Logf("%d turns were stored, %d refused, of %d nobody knows", h.ended[stored], h.ended[refused], h.ended[unknown])
}

// formerLeader has another server lead what the bucket stores, and returns the one that led.
func formerLeader(t *testing.T, urls string) int {
	t.Helper()
	conn, err := nats.Connect(urls)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	js, err := jetstream.New(conn)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
	defer cancel()
	stream, err := js.Stream(ctx, "KV_interleave")
	if err != nil {
		t.Fatal(err)
	}
	var n int
	if _, err := fmt.Sscanf(stream.CachedInfo().Cluster.Leader, "n%d", &n); err != nil {
		t.Fatalf("%+v leads: %v", stream.CachedInfo().Cluster, err)
	}
	if answer, err := conn.RequestWithContext(ctx, "$JS.API.STREAM.LEADER.STEPDOWN.KV_interleave", nil); err != nil || !strings.Contains(string(answer.Data), `"success":true`) {
		t.Fatalf("no other server leads: %v, %v", answer, err)
	}
	return n - 1
}
