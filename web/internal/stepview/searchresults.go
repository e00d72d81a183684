package stepview

import (
	"interleave/engine"
	"interleave/web/internal/searches"
)

// searchResults looks up the results of setups in the snapshot of one page. The zero value knows none.
type searchResults struct{ snapshot *searches.Snapshot }

// latest returns the status of the search of setup, and has a missing or outdated result refreshed.
func (s searchResults) latest(setup engine.Setup) searches.Status {
	if s.snapshot == nil {
		return searches.Status{}
	}
	return s.snapshot.Refresh(setup)
}
