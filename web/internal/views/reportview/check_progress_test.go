package reportview

import (
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/scenarios/hdds17458"
	"interleave/web/internal/searches"
)

func TestRunningSearchShowsViolatedProperty(t *testing.T) {
	setup := hdds17458.Scenario().Default()
	v := checkView{Search: func(engine.Setup) searches.Status {
		return searches.Status{Stage: searches.Running, Progress: explore.Progress{Violated: "agreement"}}
	}}
	m := setup.Machine()
	for _, property := range m.Check(m.Start()) {
		if c := v.propertyCell(setup, property.Title); (c.mark == "✕") != (property.Property == "agreement") {
			t.Errorf("the cell of %s is %+v, want ✕ only for agreement", property.Property, c)
		}
	}
}
