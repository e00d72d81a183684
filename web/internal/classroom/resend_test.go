package classroom_test

import (
	"context"
	"log/slog"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"interleave/store"
	"interleave/web/internal/classroom"
)

// TestStepIsSentAgain checks that students get a step again when its search has ended, also if the
// server was busy at first, and that their votes stay. A step that the class has left is not sent.
func TestStepIsSentAgain(t *testing.T) {
	kept, err := store.Open(t.TempDir(), slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer kept.Close()
	synctest.Test(t, func(t *testing.T) {
		var searched atomic.Value // the address that has its result
		results := make(chan bool)
		c := &class{t: t, registry: classroom.New(kept, func(_, address string, _ bool) classroom.Page {
			p := classroom.Page{Address: address, URL: "/base" + address, HTML: []byte("page of " + address)}
			if searched.Load() != address {
				p.HTML = []byte("pending")
				p.Search = func(ctx context.Context, _ string) (isDone bool) {
					select {
					case isDone = <-results:
					case <-ctx.Done():
					}
					return isDone
				}
			}
			return p
		}, slog.New(slog.DiscardHandler))}
		defer c.registry.Close()
		if c.code, c.secret, err = c.registry.Create("/s/0"); err != nil {
			t.Fatal(err)
		}
		c.presenter = c.join(classroom.Visitor{Secret: c.secret, Seen: 1})
		student := c.join(classroom.Visitor{Voter: "a", Seen: 1})
		c.presenter.Step(1, "/s/1")
		c.presenter.Step(2, "/s/2")
		student.Vote(3, 1)
		synctest.Wait() // the search of /s/1 has ended
		results <- false
		time.Sleep(time.Minute) // on the clock of synctest
		if got := hear(t, student.Steps).html; got != "pending" {
			t.Errorf("while the server is busy, the student has %q, want \"pending\"", got)
		}
		searched.Store("/s/2")
		results <- true
		synctest.Wait()
		wantStep(t, student, 3, "/s/2")
		wantStep(t, c.presenter, 3, own)
		if votes := c.tally().Room.Votes; len(votes) != 1 || votes[0] != 1 {
			t.Errorf("the votes are %v, want [1]", votes)
		}
	})
}
