package sitecmd

import (
	"context"
	"errors"
	"fmt"
	"io"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/internal/stored"
	"interleave/engine/explore/results"
)

// searchForSite repeats the searches of each scenario that has no current results, so that a site
// publishes only what its own model gives. Of the other scenarios, it searches the rows of Check that have
// no result. It writes its progress and its warnings to w.
func (p *publisher) searchForSite(ctx context.Context, w io.Writer) error {
	p.WarnOfLostProofs(w)
	p.searched = map[string]stored.Results{}
	for _, s := range p.Scenarios {
		wasCurrent := s.VerdictsAreCurrent
		before := s.ReportVerdicts
		search := stored.SearchRows
		if !wasCurrent {
			fmt.Fprintln(w, "Searching the setups of "+s.ID)
			search = stored.Search
		}
		results, warnings, err := search(ctx, s, results.MaxStates)
		if err != nil {
			return errors.New("site was interrupted, and has written nothing")
		}
		for _, warning := range warnings {
			fmt.Fprintf(w, "warning: %s: %s\n", s.ID, app.EscapeToOneLine(warning))
		}
		if wasCurrent && results.Report == before {
			continue // the engine has these results already
		}
		p.searched[s.ID] = results
	}
	return nil
}
