package stepview

import (
	"interleave/engine"
	"interleave/web/internal/page"
	"interleave/web/internal/reportview"
	"interleave/web/internal/searches"
)

// searchResults looks up the results of setups in the snapshot of one page. The zero value knows none.
type searchResults struct {
	snapshot  *searches.Snapshot
	summaries map[engine.Setup]page.SearchSummary // the menus of a page ask for the same setups
}

func newSearchResults(snapshot *searches.Snapshot) searchResults {
	return searchResults{snapshot, map[engine.Setup]page.SearchSummary{}}
}

// summary returns the last result of setup in one line, or the zero value if there is none.
func (s searchResults) summary(setup engine.Setup) page.SearchSummary {
	summary, ok := s.summaries[setup]
	if !ok && s.snapshot != nil {
		summary = reportview.Summarize(s.snapshot, setup)
		s.summaries[setup] = summary
	}
	return summary
}

// latest returns the status of the search of setup, and has a missing or outdated result refreshed.
func (s searchResults) latest(setup engine.Setup) searches.Status {
	if s.snapshot == nil {
		return searches.Status{}
	}
	return s.snapshot.Refresh(setup)
}
