//go:build browser

package e2e_test

import (
	"testing"

	"interleave/e2e/sweep"
	"interleave/scenarios"
)

// The pages of every scenario fit each window size. TestEveryPage checks more, but of fewer scenarios.
func TestEveryScenarioFits(t *testing.T) { testEveryScenarioFits(t, sweep.Sample) }

func testEveryScenarioFits(t *testing.T, p sweep.Portion) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	var paths []string
	for _, s := range scenarios.All() {
		report := "/s/" + s.ID
		paths = append(paths, report+"?p=report")
		if !s.Draft {
			paths = append(paths, report+"/walk/5")
		}
		if s.ID == "hdds-16832" { // has the most columns, and the longest names
			paths = append(paths, report+"?p=patched", report+"/check", report+"/about")
		}
	}
	for _, path := range sweep.Cases(p, paths) {
		tb.size(1440, 900)
		tb.open(base + path)
		fits(t, tb, path)
	}
}
