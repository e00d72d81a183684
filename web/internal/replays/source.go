package replays

import (
	"context"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/explore"
	"interleave/web/internal/searches"
)

// maxOutlooks is the number of states for which the result of LookAhead is cached. Each takes a few hundred bytes.
const maxOutlooks = 8192

// Source is the [analysis.Source] of one request. It is not safe for concurrent use.
type Source struct {
	cache *Cache
	ctx   context.Context // nil: it never searches
	mode  searches.Mode
	err   error
}

// Known returns a source that has the results of earlier searches, and never searches or waits.
func (ca *Cache) Known() *Source { return &Source{cache: ca} }

// Searching returns a source that searches in the cache's queue until ctx ends.
func (ca *Cache) Searching(ctx context.Context, mode searches.Mode) *Source {
	return &Source{cache: ca, ctx: ctx, mode: mode}
}

// Err returns the first error that [searches.Do] has returned. After an error, the source starts no more searches.
func (s *Source) Err() error { return s.err }

func (s *Source) maySearch() bool { return s.ctx != nil && s.err == nil }

// Replay implements [analysis.Source].
func (s *Source) Replay(setup engine.Setup, schedule engine.Schedule) engine.Trace {
	return s.cache.Replay(setup, schedule)
}

// Extend implements [analysis.Source].
func (s *Source) Extend(setup engine.Setup, schedule engine.Schedule) *analysis.ExtendedRun {
	return s.cache.knownExtendedRun(setup, schedule)
}

// Decide implements [analysis.Source].
func (s *Source) Decide(f *analysis.ExtendedRun) *analysis.ExtendedRun {
	if !s.maySearch() {
		return f
	}
	searched, err := s.cache.searchExtendedRun(s.ctx, s.mode, f.Setup, f.Schedule[:f.Own])
	s.err = err
	if err != nil {
		return f
	}
	return searched
}

// LookAhead implements [analysis.Source].
func (s *Source) LookAhead(l analysis.OutlookQuery) (seen *analysis.OutlookResult) {
	if seen, ok := s.cache.outlooks.Peek(l); ok || !s.maySearch() {
		return seen
	}
	seen, s.err = s.cache.outlooks.Get(s.ctx, s.mode, l, l.Search)
	return seen
}

// Prepare implements [analysis.Source].
func (s *Source) Prepare(queries []analysis.OutlookQuery) {
	if s.maySearch() {
		s.err = s.cache.outlooks.FillTwo(s.ctx, s.mode, queries, analysis.OutlookQuery.Search)
	}
}

// Searched implements [analysis.Source].
func (s *Source) Searched(setup engine.Setup) (explore.Result, bool) { return s.cache.Searched(setup) }
