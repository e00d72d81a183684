//go:build long

package cli

import (
	"slices"
	"strings"
	"testing"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/engine"
	"interleave/engine/analysis"
)

// sharedSearches runs each search once, for a test that prints one run in several ways. The server of such a test
// still searches by itself.
type sharedSearches struct {
	analysis.Backend
	decided  []*analysis.ExtendedRun
	outlooks map[analysis.OutlookQuery]*analysis.OutlookResult
}

func newSharedSearches(t *testing.T) *sharedSearches {
	return &sharedSearches{Backend: analysis.Searching(t.Context()), outlooks: map[analysis.OutlookQuery]*analysis.OutlookResult{}}
}

func (s *sharedSearches) Decide(f *analysis.ExtendedRun) *analysis.ExtendedRun {
	for _, known := range s.decided {
		if known.Setup == f.Setup && slices.Equal(known.Schedule[:known.StepsBeforeTail], f.Schedule[:f.StepsBeforeTail]) {
			return known
		}
	}
	f = s.Backend.Decide(f)
	s.decided = append(s.decided, f)
	return f
}

func (s *sharedSearches) LookAhead(l analysis.OutlookQuery) *analysis.OutlookResult {
	if s.outlooks[l] == nil {
		s.outlooks[l] = s.Backend.LookAhead(l)
	}
	return s.outlooks[l]
}

// runViz runs a command with these searches.
func (s *sharedSearches) runViz(t *testing.T, scenarios func() []*engine.Scenario, args ...string) commandResult {
	var stdout, stderr strings.Builder
	p := &app.Program{Searches: s}
	code := run(t.Context(), p, scenarios, args, strings.NewReader(""), &stdout, &stderr)
	return commandResult{code, stdout.String(), stderr.String()}
}
