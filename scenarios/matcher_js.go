package scenarios

import (
	"slices"
	"strings"

	"interleave/engine"
)

// matchingIDs lists the reports that have their recorded fingerprints, with commas between them.
// viz site, which is built from the same source, sets it through the linker.
var matchingIDs string

// newMatcher hashes nothing, so that a browser need not download the source of the models.
func newMatcher() func(*engine.Scenario) bool {
	return func(s *engine.Scenario) bool { return slices.Contains(strings.Split(matchingIDs, ","), s.ID) }
}
