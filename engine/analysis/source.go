package analysis

import (
	"context"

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
func Replaying() Source { return replayingSource{} }

type replayingSource struct{}

func (replayingSource) Replay(setup engine.Setup, schedule engine.Schedule) engine.Trace {
	return replayUncached(setup, schedule)
}
func (replayingSource) Predict(setup engine.Setup, schedule engine.Schedule) *Forecast {
	return Predict(nil, setup, schedule)
}
func (replayingSource) Decide(f *Forecast) *Forecast { return f }
func (replayingSource) LookAhead(Lookout) *Sighting  { return nil }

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
