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

// Whenever it is cancelled, LookAhead does not overlook a violation within the depth that it claims to
// have checked.
func TestEndsAnywhere(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := drawn(t)
		whole := LookAhead(t.Context(), m, Options{Threads: 1}, func(Ahead) {})
		for after := 0; ; after++ {
			ctx := &ending{t.Context(), after}
			hold := func(now Ahead) {
				claimsNone := now.Nearest < 0
				coversViolation := now.Complete || whole.Nearest <= now.Within && now.States > 0
				if whole.Nearest >= 0 && coversViolation && claimsNone {
					t.Fatalf("cancelled after %d checks of the context: no violation within %d events (complete: %v), want the one after %d",
						after, now.Within, now.Complete, whole.Nearest)
				}
			}
			hold(LookAhead(ctx, m, Options{Threads: 1}, hold))
			if ctx.after >= 0 {
				return
			}
		}
	})
}

// Whenever it is cancelled, PointOfNoReturn either finds the right step or lists that step as undecided.
func TestTurnEndsAnywhere(t *testing.T) {
	trace := engine.Replay(chain(20), engine.Schedule{"e0:x", "e0:x"})
	for after := 0; ; after++ {
		ctx := &ending{t.Context(), after}
		turn := PointOfNoReturn(ctx, trace, 2, "always", Options{Threads: 1})
		if turn.Step != 1 && !slices.Contains(turn.Undecided, 1) {
			t.Fatalf("cancelled after %d checks of the context: Step = %d, Undecided = %v, want step 1 in either",
				after, turn.Step, turn.Undecided)
		}
		if ctx.after >= 0 {
			return
		}
	}
}

// Whenever it is cancelled, Find reports no failure of the model. It calls a state unreachable only if
// the search was complete.
func TestFindEndsAnywhere(t *testing.T) {
	for after := 0; ; after++ {
		ctx := &ending{t.Context(), after}
		r := Find(ctx, chain(5), Options{Threads: 1}, func(engine.State) bool { return false })
		if ctx.after >= 0 {
			return
		}
		if r.Failure != nil {
			t.Fatalf("cancelled after %d checks of the context: Failure = %v, want none", after, r.Failure)
		}
		if r.Answers[0].Verdict == engine.NotReached && !r.Complete {
			t.Fatalf("cancelled after %d checks of the context: an incomplete search says %q, want %q", after, engine.NotReached, engine.Unknown)
		}
	}
}

// In a model whose events choose the first state (Model.Before), a violation in the last state still
// counts for the distances.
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
