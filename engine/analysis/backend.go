package analysis

import (
	"context"
	"slices"
	"sync"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
)

// Backend computes the expensive parts of a [Result]. A server's backend caches them, and decides
// whether a request may wait for a search.
type Backend interface {
	// Replay returns what [engine.Replay] returns for the machine of a setup.
	Replay(engine.Setup, engine.Schedule) engine.Trace
	// Extend returns what [Extend] returns, or the searched extended run if that is cached.
	Extend(engine.Setup, engine.Schedule) *ExtendedRun
	// Decide returns the result of [ExtendedRun.Search], or the extended run itself if it does not search now.
	Decide(*ExtendedRun) *ExtendedRun
	// LookAhead returns the result of [OutlookQuery.Search], or nil if it does not search now.
	LookAhead(OutlookQuery) *OutlookResult
	// Prepare says that LookAhead is about to be called with each query, so that they can be searched side by side.
	Prepare([]OutlookQuery)
	// Searched returns the result of an earlier search of a whole setup, if there is one. It starts none.
	Searched(engine.Setup) (explore.Result, bool)
}

// Searching returns a [Backend] that runs a search when asked for it, and blocks until it is done.
// Once ctx ends, it gives up on searches, and their results stay pending. It caches nothing.
func Searching(ctx context.Context) Backend { return searchingBackend{ctx: ctx} }

// ReplayOnly returns a backend that never searches. Its results stay pending where they need a search.
// It reuses the machines that it has built and its last runs, so use one backend for several runs of a scenario.
func ReplayOnly() Backend { return &reusingBackend{machines: map[engine.Setup]engine.Machine{}} }

// DecidingEnds is like [ReplayOnly], but searches whether a failure in the tail of a run is inevitable. It leaves out the
// earlier steps, which take nearly all the time of a search. So it suits a list of how many runs end.
func DecidingEnds() Backend { return endBackend{ReplayOnly()} }

type endBackend struct{ Backend }

func (endBackend) Decide(f *ExtendedRun) *ExtendedRun {
	if !f.isEndPending() {
		return f
	}
	return f.searchSteps(context.Background(), f.StepsBeforeTail)
}

type replayOnlyBackend struct{}

func (replayOnlyBackend) Replay(setup engine.Setup, schedule engine.Schedule) engine.Trace {
	return replayUncached(setup, schedule)
}
func (replayOnlyBackend) Extend(setup engine.Setup, schedule engine.Schedule) *ExtendedRun {
	return Extend(nil, setup, schedule)
}
func (replayOnlyBackend) Decide(f *ExtendedRun) *ExtendedRun    { return f }
func (replayOnlyBackend) LookAhead(OutlookQuery) *OutlookResult { return nil }
func (replayOnlyBackend) Prepare([]OutlookQuery)                {}
func (replayOnlyBackend) Searched(setup engine.Setup) (explore.Result, bool) {
	return results.FindInTable(setup)
}

const (
	maxReusedMachines = 64 // more than the presets of a report need
	maxReusedRuns     = 4  // one run in each version: callers ask several questions about a run, and then go on to the next
)

// A reusingBackend is a replayOnlyBackend that keeps its machines. Building one costs more than most replays.
type reusingBackend struct {
	replayOnlyBackend
	mu       sync.Mutex
	machines map[engine.Setup]engine.Machine
	runs     []reusedRun // the newest first
}

type reusedRun struct {
	setup    engine.Setup
	schedule engine.Schedule
	trace    engine.Trace
	extend   func() *ExtendedRun
}

func (s *reusingBackend) Replay(setup engine.Setup, schedule engine.Schedule) engine.Trace {
	return s.runOf(setup, schedule).trace
}

func (s *reusingBackend) Extend(setup engine.Setup, schedule engine.Schedule) *ExtendedRun {
	if setup.Scenario().FromFile() {
		return nil
	}
	return s.runOf(setup, schedule).extend()
}

func (s *reusingBackend) runOf(setup engine.Setup, schedule engine.Schedule) reusedRun {
	s.mu.Lock()
	known := s.runs
	s.mu.Unlock()
	for _, run := range known {
		if run.setup == setup && slices.Equal(run.schedule, schedule) {
			return run
		}
	}
	run := reusedRun{setup: setup, schedule: slices.Clone(schedule), trace: engine.Replay(s.machineOf(setup), schedule)}
	run.extend = sync.OnceValue(func() *ExtendedRun { return Extend(s.Replay, setup, run.schedule) })
	if len(schedule) > 0 { // an empty run is cheap, and would only push a long one out
		s.mu.Lock()
		s.runs = slices.Concat([]reusedRun{run}, s.runs[:min(len(s.runs), maxReusedRuns-1)])
		s.mu.Unlock()
	}
	return run
}

func (s *reusingBackend) machineOf(setup engine.Setup) engine.Machine {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.machines[setup] == nil {
		if len(s.machines) >= maxReusedMachines {
			clear(s.machines)
		}
		s.machines[setup] = setup.Machine()
	}
	return s.machines[setup]
}

type searchingBackend struct {
	replayOnlyBackend
	ctx context.Context
}

func (s searchingBackend) Decide(f *ExtendedRun) *ExtendedRun {
	if searched, err := f.Search(s.ctx); err == nil {
		return searched
	}
	return f
}

func (s searchingBackend) LookAhead(l OutlookQuery) *OutlookResult {
	outlookResult, _ := l.Search(s.ctx) // nil once ctx has ended
	return outlookResult
}

// noOutlooks is the backend of [Result.WithoutOutlooks].
type noOutlooks struct {
	Backend
	owner *resultCache // becomes pending if Backend declines another search
}

func (o noOutlooks) Decide(f *ExtendedRun) *ExtendedRun {
	f = o.Backend.Decide(f)
	o.owner.isPending = o.owner.isPending || f.IsPending
	return f
}

func (noOutlooks) LookAhead(OutlookQuery) *OutlookResult { return nil }
func (noOutlooks) Prepare([]OutlookQuery)                {}
