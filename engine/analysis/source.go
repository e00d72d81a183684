package analysis

import (
	"context"
	"sync"

	"interleave/engine"
)

// Source computes the expensive parts of an [Account]. A server's source caches them, and decides
// whether a request may wait for a search.
type Source interface {
	// Replay returns what [engine.Replay] returns for the machine of a setup.
	Replay(engine.Setup, engine.Schedule) engine.Trace
	// Predict returns what [Predict] returns, or the searched forecast if that is cached.
	Predict(engine.Setup, engine.Schedule) *Forecast
	// Decide returns the result of [Forecast.Search], or the forecast itself if it does not search now.
	Decide(*Forecast) *Forecast
	// LookAhead returns the result of [Lookout.Search], or nil if it does not search now.
	LookAhead(Lookout) *Sighting
}

// Searching returns a [Source] that runs a search when asked for it, and blocks until it is done.
// Once ctx ends, it gives up on searches, and their results stay pending. It caches nothing.
func Searching(ctx context.Context) Source { return searchingSource{ctx: ctx} }

// Replaying returns a source that never searches. Its accounts stay pending where they need a search.
// It reuses the machines that it has built, so use one source for several runs of a scenario.
func Replaying() Source { return &reusingSource{machines: map[engine.Setup]engine.Machine{}} }

type replayingSource struct{}

func (replayingSource) Replay(setup engine.Setup, schedule engine.Schedule) engine.Trace {
	return replayUncached(setup, schedule)
}
func (replayingSource) Predict(setup engine.Setup, schedule engine.Schedule) *Forecast {
	return Predict(nil, setup, schedule)
}
func (replayingSource) Decide(f *Forecast) *Forecast { return f }
func (replayingSource) LookAhead(Lookout) *Sighting  { return nil }

// maxReusedMachines is more than the presets of a report need.
const maxReusedMachines = 64

// A reusingSource is a replayingSource that keeps its machines. Building one costs more than most replays.
type reusingSource struct {
	replayingSource
	mu       sync.Mutex
	machines map[engine.Setup]engine.Machine
}

func (s *reusingSource) Replay(setup engine.Setup, schedule engine.Schedule) engine.Trace {
	return engine.Replay(s.machineOf(setup), schedule)
}

func (s *reusingSource) Predict(setup engine.Setup, schedule engine.Schedule) *Forecast {
	return Predict(s.Replay, setup, schedule)
}

func (s *reusingSource) machineOf(setup engine.Setup) engine.Machine {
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

type searchingSource struct {
	replayingSource
	ctx context.Context
}

func (s searchingSource) Decide(f *Forecast) *Forecast {
	if searched, err := f.Search(s.ctx); err == nil {
		return searched
	}
	return f
}

func (s searchingSource) LookAhead(l Lookout) *Sighting {
	sighting, _ := l.Search(s.ctx) // nil once ctx has ended
	return sighting
}
