package searches

import (
	"context"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/ledger"
)

// ReplayClaims returns the runs and the control runs of a report's claims that need no search. A run that a claim
// lacks, or that has a mistake, is the zero address.
func ReplayClaims(s *engine.Scenario) (all []address.Address) {
	for _, c := range s.Claims {
		if ledger.Of(c) == ledger.BySearch {
			continue
		}
		row, _ := ledger.Execute(context.Background(), s, c, nil) // the Report shows the error
		all = append(all, row.Seen.At, row.Counter.At)
	}
	return all
}
