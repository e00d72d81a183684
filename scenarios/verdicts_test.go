//go:build long

package scenarios_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/explore/results"
)

// TestSharedSearchesAgree compares the results of setups that share a search in viz check --all.
// Those of verdicts.txt come from separate searches.
func TestSharedSearchesAgree(t *testing.T) {
	shared := 0
	for _, s := range listed() {
		known := results.Read(s)
		machines := map[engine.Setup]engine.Machine{}
		for setup, result := range known {
			m := setup.Machine()
			for other, earlier := range machines {
				if !engine.SameSearch(m, earlier) {
					continue
				}
				shared++
				if diff := cmp.Diff(result, known[other]); diff != "" {
					t.Errorf("%s: %s and %s share a search, and their results differ:\n%s", s.ID, setup.Name(), other.Name(), diff)
				}
			}
			machines[setup] = m
		}
	}
	if shared == 0 {
		t.Error("no two setups share a search")
	}
}
