package stepview

import (
	"interleave/engine"
	"interleave/web/internal/searches"
)

// searchResults looks up the results of setups in the snapshot of one page. The zero value knows none.
type searchResults struct{ snapshot *searches.Snapshot }

// latest returns the status of the search of setup. If its result is missing or outdated, it also requests a new
// search.
func (s searchResults) latest(setup engine.Setup) searches.Status {
	if s.snapshot == nil {
		return searches.Status{}
	}
	return s.snapshot.Refresh(setup)
}
