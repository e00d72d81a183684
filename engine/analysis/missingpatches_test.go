package analysis_test

import (
	"slices"
	"testing"

	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/scenarios"
)

func TestMissingPatches(t *testing.T) {
	all := scenarios.All()
	for query, want := range map[string][]string{
		"v=om1.wait&p=report":          {"om2"},
		"v=om1.wait.om2.wait&p=report": nil,
		"p=report":                     nil,
	} {
		a, err := address.Parse(all, "/s/hdds-17458", query)
		if err != nil {
			t.Fatal(err)
		}
		if got := analysis.Analyze(analysis.ReplayOnly(), address.Of(a.Scenario, a.Setup, a.Schedule)).MissingPatches(); !slices.Equal(got, want) {
			t.Errorf("%s: %q need the patch, want %q", query, got, want)
		}
	}
}
