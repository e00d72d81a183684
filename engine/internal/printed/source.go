package printed

import (
	"context"
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
)

// A cachingSource lets the two accounts of a run share their searches.
type cachingSource struct {
	analysis.Source
	decided   []*analysis.Forecast
	sightings map[analysis.Lookout]*analysis.Sighting
}

// newCachingSource wraps a source. If that is nil, searches run without a time limit.
func newCachingSource(source analysis.Source) *cachingSource {
	if source == nil {
		source = analysis.Searching(context.Background())
	}
	return &cachingSource{Source: source, sightings: map[analysis.Lookout]*analysis.Sighting{}}
}

// Decide implements [analysis.Source]. Both accounts can share a result, because each account converts it to its own
// audience.
func (s *cachingSource) Decide(f *analysis.Forecast) *analysis.Forecast {
	isSameRun := func(known *analysis.Forecast) bool {
		return known.Setup == f.Setup && slices.Equal(ownEvents(known), ownEvents(f))
	}
	if i := slices.IndexFunc(s.decided, isSameRun); i >= 0 {
		return s.decided[i]
	}
	f = s.Source.Decide(f)
	if !f.IsPending {
		s.decided = append(s.decided, f)
	}
	return f
}

func ownEvents(f *analysis.Forecast) engine.Schedule { return f.Schedule[:f.Own] }

// LookAhead implements [analysis.Source].
func (s *cachingSource) LookAhead(l analysis.Lookout) *analysis.Sighting {
	if s.sightings[l] == nil {
		s.sightings[l] = s.Source.LookAhead(l)
	}
	return s.sightings[l]
}
