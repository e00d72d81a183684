package page

import "interleave/engine/fix"

// SearchSummary is the result of a search in one line.
type SearchSummary struct {
	fix.Sign
	Link    string // the check page of that setup; empty where the line is part of a link
	Earlier bool   // from an earlier search: the model may have changed since
}

// Earlier marks a result that this server has not found itself.
const Earlier = "from an earlier search"

// Text returns the line, with a note if it is from an earlier search.
func (f SearchSummary) Text() string {
	if f.Earlier {
		return f.Says + " · " + Earlier
	}
	return f.Says
}
