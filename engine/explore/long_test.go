//go:build long

package explore_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"interleave/engine"
	"interleave/engine/explore"
)

// TestLargeCancel checks that a cancelled search returns what it has found so far, and that progress
// comes now and then, never backwards. TestCancelledAtOnce checks how soon it returns.
func TestLargeCancel(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var last explore.Progress
	r := explore.Search(ctx, newSnapdel(3, 8).machine(), explore.Options{Progress: func(p explore.Progress) {
		if gap := p.Elapsed - last.Elapsed; gap < explore.ProgressEvery {
			t.Errorf("two progress reports are %v apart, want at least %v", gap, explore.ProgressEvery)
		}
		if p.States < last.States {
			t.Errorf("Progress.States = %d, want at least the %d of the report before", p.States, last.States)
		}
		if p.Depth < last.Depth {
			t.Errorf("Progress.Depth = %d, want at least the %d of the report before", p.Depth, last.Depth)
		}
		if p.Frontier < 0 {
			t.Errorf("Progress.Frontier = %d, want at least 0", p.Frontier)
		}
		if p.Rate() <= 0 {
			t.Errorf("Progress.Rate() = %v, want more than 0", p.Rate())
		}
		last = p
		if p.Elapsed > 3*explore.ProgressEvery {
			cancel()
		}
	}})
	if r.Ended != explore.Cancelled || r.Complete {
		t.Fatalf("a cancelled search has Ended = %q, Complete = %v, want %q, false", r.Ended, r.Complete, explore.Cancelled)
	}
	if r.States < last.States {
		t.Fatalf("a cancelled search has %d states, want at least the %d of its last progress report", r.States, last.States)
	}
	a := r.Answers[0]
	if says := r.Sentence(a); a.Verdict == engine.Unknown && !strings.Contains(says, "when the search was cancelled") {
		t.Errorf("the unknown answer says %q, want it to say that the search was cancelled", says)
	}
}

// TestLargeTimeout checks that a search names the time as the limit that has ended it.
func TestLargeTimeout(t *testing.T) {
	r := explore.Search(t.Context(), newSnapdel(3, 8).machine(), explore.Options{Timeout: 300 * time.Millisecond})
	if r.Ended != explore.Bounded || r.Limit != explore.TimeLimit {
		t.Errorf("a search with a timeout has Ended = %q, Limit = %q, want %q, %q",
			r.Ended, r.Limit, explore.Bounded, explore.TimeLimit)
	}
}

// sizes of the benchmark model, with counts that other checkers found too.
var sizes = []struct {
	replicas, entries int
	counts
}{
	{2, 4, counts{1444, 4712, 90, 16}},
	{3, 4, counts{54_872, 268_584, 7_830, 24}},
	{2, 10, counts{102_400, 460_160, 13_736, 30}},
	{3, 5, counts{274_625, 1_470_300, 82_620, 30}},
	{3, 6, counts{804_357, 4_644_513, 169_344, 33}}, // BenchmarkSearch has a larger one
}

// TestLargeSnapdel does so for the sizes that other checkers have counted.
func TestLargeSnapdel(t *testing.T) {
	for _, size := range sizes {
		p := newSnapdel(size.replicas, size.entries)
		if p.want() != size.counts {
			t.Errorf("snapdel(%d, %d): the formulas give %+v, want %+v", size.replicas, size.entries, p.want(), size.counts)
		}
		searchSnapdel(t, p, size.counts)
	}
}
