package searches

import (
	"log/slog"
	"sync/atomic"
	"testing"

	"interleave/engine"
	"interleave/engine/verdicts"
	"interleave/scenarios/hdds17458"
	"interleave/scenarios/hdds17579"
	"interleave/web/internal/failures"
)

// searchCounter is a machine that counts its searches.
type searchCounter struct {
	engine.Machine
	searches *atomic.Int64
}

func (m searchCounter) Space(s engine.State, l engine.Limits) engine.Space {
	m.searches.Add(1)
	return m.Machine.Space(s, l)
}

func TestOnlyUntrustedResultsAreSearchedAgain(t *testing.T) {
	for trusted, want := range map[bool]int64{false: 1, true: 0} {
		var searches atomic.Int64
		s := hdds17458.Scenario()
		build := s.Build
		s.Build = func(u engine.Setup) engine.Machine { return searchCounter{build(u), &searches} }
		rs := NewResults(failures.New(slog.New(slog.DiscardHandler)))
		defer rs.Close()
		if trusted {
			rs.TrustStored()
		}
		if found := rs.Snapshot(s).Search(s.Default()); !found.HasResult || found.IsStored == trusted {
			t.Errorf("trusted %v: there is a result: %v, and it is an earlier one: %v", trusted, found.HasResult, found.IsStored)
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
	rs := NewResults(failures.New(slog.New(slog.DiscardHandler)))
	defer rs.Close()
	if got := rs.Snapshot(s).Watch(s.Default()); !got.IsStored || !got.IsCurrent || !got.Result.Complete || len(rs.jobs) > 0 {
		t.Errorf("with %d searches, the status is %+v", len(rs.jobs), got)
	}
	rs.Wait(t.Context(), FullKey(s.Default()))
	if found := rs.Snapshot(s).Search(s.Default()); !found.HasResult || found.IsStored || found.Stage != Done {
		t.Errorf("after a new search the result is %+v", found)
	}
}

func TestTooLargeSearchIsNotRepeated(t *testing.T) {
	rs := NewResults(failures.New(slog.New(slog.DiscardHandler)))
	defer rs.Close()
	patched := verdicts.ReportSetups(hdds17579.Scenario())[1]
	got := rs.Snapshot(patched.Scenario()).Watch(patched)
	if !got.IsStored || !got.IsTooLarge || !got.Result.Complete || got.Result.Failed() {
		t.Errorf("the stored search is %+v", got)
	}
	if again := rs.Poll(Key{Setup: patched, Kind: Background}); again.Stage != Unknown {
		t.Errorf("the server repeats it: stage %d", again.Stage)
	}
}
