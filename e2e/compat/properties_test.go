//go:build long

package compat

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
)

// propertiesRecord has the names of the properties of a declared setup, separated by spaces.
type propertiesRecord struct{ Scenario, Setup, Rules string }

// TestProperties checks that each declared setup of the last release still exists, and has its properties at the
// same positions. New properties may follow them.
func TestProperties(t *testing.T) {
	var found []difference
	r := lastRelease(t)
	for _, was := range readRecords[propertiesRecord](t, r.dir, "rules.jsonl") {
		setup, ok := engine.Find(testScenarios(), was.Scenario).Named(was.Setup)
		if !ok {
			t.Errorf("%s has no setup %s any more", was.Scenario, was.Setup)
			continue
		}
		var names []string
		m := setup.Machine()
		want := strings.Fields(was.Rules)
		for _, v := range m.Check(m.Start()) {
			names = append(names, v.Property)
		}
		if !slices.Equal(names[:min(len(names), len(want))], want) {
			found = append(found, difference{r.name, "rules " + was.Scenario + " " + was.Setup, "names", was.Rules, strings.Join(names, " ")})
		}
	}
	checkAccepted(t, found, "rules")
}
