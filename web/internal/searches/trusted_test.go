package searches

import (
	"log/slog"
	"sync/atomic"
	"testing"

	"interleave/engine"
	"interleave/engine/explore/results"
	"interleave/engine/statespace"
	"interleave/scenarios/hdds17458"
	"interleave/scenarios/hdds17579"
	"interleave/web/internal/paniclog"
)

// searchCounter is a machine that counts its searches.
type searchCounter struct {
	engine.Machine
	searches *atomic.Int64
}

func (c searchCounter) Space(s engine.State, l statespace.Limits) statespace.Space {
	c.searches.Add(1)
	return c.Machine.Space(s, l)
}

func TestOnlyUntrustedResultsAreSearchedAgain(t *testing.T) {
	for trusted, want := range map[bool]int64{false: 1, true: 0} {
		var searches atomic.Int64
		s := hdds17458.Scenario()
		build := s.Build
		s.Build = func(u engine.Setup) engine.Machine { return searchCounter{build(u), &searches} }
		rs := NewResults(paniclog.New(slog.New(slog.DiscardHandler)))
		defer rs.Close()
		if trusted {
			rs.TrustStored()
		}
		if found := rs.Snapshot(s).Search(s.Default()); !found.HasResult || found.IsStored == trusted {
			t.Errorf("trusted %v: there is a result: %v, and it is an earlier one: %v; want true and %v",
				trusted, found.HasResult, found.IsStored, !trusted)
		}
		r, _ := rs.Wait(t.Context(), Key{Setup: s.Default(), Kind: Background})
		if r.States != 5476 || searches.Load() != want {
			t.Errorf("trusted %v: %d states after %d searches, want %d searches", trusted, r.States, searches.Load(), want)
		}
	}
}

func TestCurrentResultsAreSearchedOnlyOnRequest(t *testing.T) {
	s := hdds17458.Scenario()
	s.VerdictsAreCurrent = true
	rs := NewResults(paniclog.New(slog.New(slog.DiscardHandler)))
	defer rs.Close()
	got := rs.Snapshot(s).Watch(s.Default())
	if !got.IsStored {
		t.Error("Watch gives IsStored = false, want the stored result")
	}
	if !got.IsCurrent {
		t.Error("Watch gives IsCurrent = false, want true for current verdicts")
	}
	if !got.Result.Complete {
		t.Errorf("Watch gives the result %q, want a complete one", got.Result.Summary())
	}
	if len(rs.jobs) > 0 {
		t.Errorf("Watch started %d searches, want none", len(rs.jobs))
	}
	rs.Wait(t.Context(), FullKey(s.Default()))
	found := rs.Snapshot(s).Search(s.Default())
	if !found.HasResult {
		t.Error("after a new search there is no result, want one")
	}
	if found.IsStored {
		t.Error("after a new search the result is still the stored one, want the new one")
	}
	if found.Stage != Done {
		t.Errorf("after a new search the stage is %d, want Done (%d)", found.Stage, Done)
	}
}

func TestTooLargeSearchIsNotRepeated(t *testing.T) {
	rs := NewResults(paniclog.New(slog.New(slog.DiscardHandler)))
	defer rs.Close()
	patched := results.ReportSetups(hdds17579.Scenario())[1]
	got := rs.Snapshot(patched.Scenario()).Watch(patched)
	if !got.IsStored {
		t.Error("Watch gives IsStored = false, want the stored result")
	}
	if !got.IsTooLarge {
		t.Error("Watch gives IsTooLarge = false, want true at the report's size")
	}
	if !got.Result.Complete {
		t.Errorf("the stored search is %q, want it complete", got.Result.Summary())
	}
	if got.Result.Failed() {
		t.Errorf("the stored search is %q, want no property to fail with the patch", got.Result.Summary())
	}
	if again := rs.Poll(Key{Setup: patched, Kind: Background}); again.Stage != Unknown {
		t.Errorf("the server repeats the search (stage %d), want no search", again.Stage)
	}
}
