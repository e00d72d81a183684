//go:build browser

package e2e_test

import (
	"testing"

	"interleave/scenarios"
)

// The pages of every scenario fit each window size. TestEveryPage checks more, but of fewer scenarios.
func TestEveryScenarioFits(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	for _, s := range scenarios.All() {
		id := s.ID
		paths := []string{"?p=report"}
		if !s.Draft {
			paths = append(paths, "/walk/5")
		}
		if id == "hdds-16832" { // has the most columns, and the longest names
			paths = append(paths, "?p=patched", "/check", "/about")
		}
		for _, at := range paths {
			tb.size(1440, 900)
			tb.open(base + "/s/" + id + at)
			fits(t, tb, "/s/"+id+at)
		}
	}
}
