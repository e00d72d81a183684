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

// Backend is the [analysis.Backend] of one request. It is not safe for concurrent use.
type Backend struct {
	cache *Cache
	ctx   context.Context // nil: it never searches
	mode  searches.Mode
	err   error
}

// CachedOnly returns a backend that has the results of earlier searches, and never searches or waits.
func (ca *Cache) CachedOnly() *Backend { return &Backend{cache: ca} }

// Searching returns a backend that searches in the cache's queue until ctx ends.
func (ca *Cache) Searching(ctx context.Context, mode searches.Mode) *Backend {
	return &Backend{cache: ca, ctx: ctx, mode: mode}
}

// Err returns the first error that [searches.Do] has returned. After an error, the backend starts no more searches.
func (s *Backend) Err() error { return s.err }

func (s *Backend) maySearch() bool { return s.ctx != nil && s.err == nil }

// Replay implements [analysis.Backend].
func (s *Backend) Replay(setup engine.Setup, schedule engine.Schedule) engine.Trace {
	return s.cache.Replay(setup, schedule)
}

// Extend implements [analysis.Backend].
func (s *Backend) Extend(setup engine.Setup, schedule engine.Schedule) *analysis.ExtendedRun {
	return s.cache.knownExtendedRun(setup, schedule)
}

// Decide implements [analysis.Backend].
func (s *Backend) Decide(f *analysis.ExtendedRun) *analysis.ExtendedRun {
	if !s.maySearch() {
		return f
	}
	searched, err := s.cache.searchExtendedRun(s.ctx, s.mode, f.Setup, f.Schedule[:f.StepsBeforeTail])
	s.err = err
	if err != nil {
		return f
	}
	return searched
}

// LookAhead implements [analysis.Backend].
func (s *Backend) LookAhead(l analysis.OutlookQuery) (seen *analysis.OutlookResult) {
	if seen, ok := s.cache.outlooks.Peek(l); ok || !s.maySearch() {
		return seen
	}
	seen, s.err = s.cache.outlooks.Get(s.ctx, s.mode, l, l.Search)
	return seen
}

// Prepare implements [analysis.Backend].
func (s *Backend) Prepare(queries []analysis.OutlookQuery) {
	if s.maySearch() {
		s.err = s.cache.outlooks.FillTwo(s.ctx, s.mode, queries, analysis.OutlookQuery.Search)
	}
}

// Searched implements [analysis.Backend].
func (s *Backend) Searched(setup engine.Setup) (explore.Result, bool) { return s.cache.Searched(setup) }
