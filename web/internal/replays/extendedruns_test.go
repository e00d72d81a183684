package replays_test

import (
	"context"
	"errors"
	"sync"
	"testing"

	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/web/internal/replays"
	"interleave/web/internal/searches"
)

func TestExtendedRunIsSearchedOnce(t *testing.T) {
	setup, schedule, _ := reports()[1].Preset("shortest")
	cache := replays.New()
	cheap := replays.Extended(cache, setup, schedule)
	if !cheap.IsPending || replays.Extended(cache, setup, schedule) != cheap {
		t.Fatalf("a lookup has searched, or has not cached: pending %v", cheap.IsPending)
	}

	stopped, stop := context.WithCancel(t.Context())
	stop()
	if _, err := replays.SearchExtendedRun(cache, stopped, searches.Wait, setup, schedule); !errors.Is(err, context.Canceled) {
		t.Fatalf("a cancelled search returns %v, want %v", err, context.Canceled)
	}
	if replays.Extended(cache, setup, schedule) != cheap {
		t.Fatal("a cancelled search has replaced the cached extended run, want it unchanged")
	}

	var askers sync.WaitGroup
	results := make([]*analysis.ExtendedRun, 8)
	for i := range results {
		askers.Go(func() { results[i], _ = replays.SearchExtendedRun(cache, t.Context(), searches.Wait, setup, schedule) })
	}
	askers.Wait()
	searched := replays.Extended(cache, setup, schedule)
	if searched.IsPending || searched.Landmarks.Inevitable != 5 || cheap.Landmarks.Inevitable != -1 {
		t.Errorf("inevitable at %d after the search (pending: %v), and at %d in the cheap extended run; want 5, not pending, and -1",
			searched.Landmarks.Inevitable, searched.IsPending, cheap.Landmarks.Inevitable)
	}
	for i, f := range results {
		if f != searched {
			t.Errorf("asker %d has a search of its own", i)
		}
	}
}

func TestExtendedRunsAreEvicted(t *testing.T) {
	setup, schedule, _ := reports()[0].Preset("report")
	cache := replays.New()
	oldest := replays.Extended(cache, setup, schedule[:1])
	used := replays.Extended(cache, setup, schedule[:2])
	for _, first := range reports()[0].Events()[:17] {
		for _, second := range reports()[0].Events()[:17] {
			replays.Extended(cache, setup, append(schedule[:3:3], first.Event, second.Event))
			replays.Extended(cache, setup, schedule[:2])
		}
	}
	if replays.Extended(cache, setup, schedule[:2]) != used || replays.Extended(cache, setup, schedule[:1]) == oldest {
		t.Error("the extended run in use is gone, or the oldest one is still there")
	}
}

func TestSteppingIntoTheTailKeepsTheSearch(t *testing.T) {
	setup, schedule, _ := reports()[0].Preset("limit-paused")
	cache := replays.New()
	first, _ := replays.SearchExtendedRun(cache, t.Context(), searches.Wait, setup, schedule)
	for own := first.StepsBeforeTail + 1; own <= first.Trace.Len(); own++ {
		got := replays.Extended(cache, setup, first.Schedule[:own])
		want := analysis.Searching(t.Context()).Decide(analysis.Extend(nil, setup, first.Schedule[:own]))
		if got.Landmarks != want.Landmarks {
			t.Errorf("with %d steps, pages get %+v, want %+v", own, got.Landmarks, want.Landmarks)
		}
		got = analysis.Analyze(cache.CachedOnly(), address.Of(setup.Scenario(), setup, first.Schedule[:own])).Extended
		if got.IsPending {
			t.Errorf("with %d steps, the extended run is pending, want the result of the first search", own)
		}
		if got.StepsBeforeTail != own {
			t.Errorf("with %d steps, Own is %d, want %d", own, got.StepsBeforeTail, own)
		}
		if got.Landmarks != want.Landmarks {
			t.Errorf("with %d steps, the marks are %+v, want %+v", own, got.Landmarks, want.Landmarks)
		}
		if ending := got.Ending(nil); ending != want.Ending(nil) {
			t.Errorf("with %d steps, the ending is %+v, want %+v", own, ending, want.Ending(nil))
		}
	}
}
