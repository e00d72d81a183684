package store_test

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"interleave/store"
)

// turn is an attempt to put one state of a classroom in the place of another.
type turn struct{ from, to string }

// How a turn ended, for who made it.
const (
	stored = iota
	refused
	unknown // the store was away: it may be stored, at any later time
)

// register is what a classroom must be like to servers that compare and set it: as if they did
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

// contest is what several servers have done to a classroom.
type contest struct {
	mu    sync.Mutex
	began time.Time
	all   []porcupine.Operation
	ended [3]int
}

func (h *contest) now() int64 { return int64(time.Since(h.began)) }

// turns changes a classroom as it reads it, until something has happened, and then some times more.
// While the store is away nothing counts: without a leader all would be over at once.
func (h *contest) turns(s *store.Store, client, more int, happened <-chan struct{}) error {
	end := time.Now().Add(time.Minute)
	for n := 0; more > 0; n++ {
		r, err := s.Classroom("abcdefgh")
		if errors.Is(err, store.ErrAway) && time.Now().Before(end) {
			time.Sleep(time.Millisecond)
			continue
		}
		if err != nil && !errors.Is(err, store.ErrNoClassroom) {
			return err
		}
		t := turn{from: r.Address, to: fmt.Sprintf("/s/%d-%d", client, n)}
		r.Address = t.to
		r.Ends = time.Now().Add(time.Hour)
		call := h.now()
		_, err = s.PutClassroom("abcdefgh", r)
		op := porcupine.Operation{ClientId: client, Input: t, Call: call, Output: stored, Return: h.now()}
		began, ended := time.Duration(op.Call), time.Duration(op.Return)
		op.Metadata = fmt.Sprintf("%v to %v, client %d, %q to %q, error: %v", began, ended, client, t.from, t.to, err)
		switch {
		case errors.Is(err, store.ErrChanged):
			op.Output = refused
		case errors.Is(err, store.ErrAway):
			op.Output = unknown
			op.Return = math.MaxInt64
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

// describe lists all turns in the order of their calls, each with its place in the longest legal order.
func (h *contest) describe(info porcupine.LinearizationInfo) string {
	var longest []porcupine.Operation
	for _, order := range slices.Concat(info.PartialLinearizationsOperations()...) {
		if len(order) > len(longest) {
			longest = order
		}
	}
	byCall := func(a, b porcupine.Operation) int { return cmp.Compare(a.Call, b.Call) }
	lines := []string{"Each turn has its place in the longest legal order, or -1 if it has none:"}
	for _, op := range slices.SortedFunc(slices.Values(h.all), byCall) {
		place := slices.IndexFunc(longest, func(placed porcupine.Operation) bool { return placed.Input == op.Input })
		lines = append(lines, fmt.Sprintf("%4d  %s", place, op.Metadata))
	}
	return strings.Join(lines, "\n")
}

// race has servers change a classroom side by side, while something happens, and checks what
// came of it.
func race(t *testing.T, stores []*store.Store, more int, meanwhile func()) *contest {
	t.Helper()
	h := &contest{began: time.Now()}
	happened := make(chan struct{})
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
	if result, info := porcupine.CheckOperationsVerbose(register, h.all, time.Minute); result != porcupine.Ok {
		t.Errorf("%d turns are not as if they had come one after the other: %s\n%s", len(h.all), result, h.describe(info))
	}
	if h.ended[stored] == 0 || h.ended[refused] == 0 {
		t.Errorf("%d turns were stored and %d refused: nothing is compared", h.ended[stored], h.ended[refused])
	}
	return h
}

// Concurrent changes of a classroom are linearizable: a change succeeds only if it is based on the
// latest version.
func TestTurns(t *testing.T) { testTurns(t, inFolder(t)) }

func testTurns(t *testing.T, open func() *store.Store) {
	one := open()
	race(t, []*store.Store{one, one, one, one}, 50, func() {})
}
