package explore

import (
	"context"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"interleave/engine"
)

// ending is a context that ends when it was asked so often.
type ending struct {
	context.Context
	after int
}

func (e *ending) Err() error {
	e.after--
	if e.after < 0 {
		return context.Canceled
	}
	return nil
}

// TestEndsAnywhere: whenever its context ends, a search from a state never says that a violation
// is farther away than it is.
func TestEndsAnywhere(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := drawn(t)
		whole := LookAhead(t.Context(), m, Options{Threads: 1}, func(Ahead) {})
		for after := 0; ; after++ {
			ctx := &ending{t.Context(), after}
			hold := func(now Ahead) {
				if now.Nearest < 0 && whole.Nearest >= 0 && (now.Complete || whole.Nearest <= now.Within && now.States > 0) {
					t.Fatalf("asked %d times, it says %+v, and in the end %+v", after, now, whole)
				}
			}
			hold(LookAhead(ctx, m, Options{Threads: 1}, hold))
			if ctx.after >= 0 {
				return
			}
		}
	})
}

// TestTurnEndsAnywhere: nor does it say that there is no way out.
func TestTurnEndsAnywhere(t *testing.T) {
	trace := engine.Replay(chain(20), engine.Schedule{"e0:x", "e0:x"})
	for after := 0; ; after++ {
		ctx := &ending{t.Context(), after}
		turn := PointOfNoReturn(ctx, trace, 2, "always", Options{Threads: 1})
		if turn.Step != 1 && !slices.Contains(turn.Undecided, 1) {
			t.Fatalf("asked %d times, it says %+v", after, turn)
		}
		if ctx.after >= 0 {
			return
		}
	}
}

// TestFindEndsAnywhere: a search for a state that is cut has no answer, and does not call it a fault
// of the model.
func TestFindEndsAnywhere(t *testing.T) {
	for after := 0; ; after++ {
		ctx := &ending{t.Context(), after}
		r := Find(ctx, chain(5), Options{Threads: 1}, func(engine.State) bool { return false })
		if ctx.after >= 0 {
			return
		}
		if r.Failure != nil || r.Answers[0].Verdict == engine.NotReached && !r.Complete {
			t.Fatalf("asked %d times, it says %+v", after, r)
		}
	}
}

// TestDistanceBefore: where events choose the first state, the last state counts as well.
func TestDistanceBefore(t *testing.T) {
	m := engine.Compile(engine.Model[spot]{Before: true,
		Actions: []engine.Action[spot]{{
			Name: "up", Key: "u", Each: engine.Each([]engine.Arg{{Name: "x", Short: "0"}}),
			Unless: func(s *spot, _ engine.At) engine.Reason {
				if s.n == 2 {
					return engine.Because("it is the last")
				}
				return engine.Reason{}
			},
			Do: func(s *spot, _ engine.At, _ *engine.Recorder) { s.n++ },
		}},
		Properties: []engine.Property[spot]{engine.Always("low", "", func(s *spot) engine.Reason {
			if s.n == 2 {
				return engine.Because("it is high")
			}
			return engine.Reason{}
		})},
	})
	if steps, known := Search(t.Context(), m, Options{Distances: true}).Distances.Of(m.Start()); steps != 2 || !known {
		t.Errorf("the violation is %d events away, %v, want 2", steps, known)
	}
}
