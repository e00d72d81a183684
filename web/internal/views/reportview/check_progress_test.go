package reportview

import (
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/scenarios/hdds17458"
	"interleave/web/internal/searches"
)

func TestRunningSearchShowsBrokenRule(t *testing.T) {
	setup := hdds17458.Scenario().Default()
	v := checkView{Search: func(engine.Setup) searches.Status {
		return searches.Status{Stage: searches.Running, Progress: explore.Progress{Broken: "agreement"}}
	}}
	m := setup.Machine()
	for _, rule := range m.Check(m.Start()) {
		if c := v.ruleCell(setup, rule.Title); (c.mark == "✕") != (rule.Property == "agreement") {
			t.Errorf("the cell of %s is %+v, want ✕ only for agreement", rule.Property, c)
		}
	}
}
