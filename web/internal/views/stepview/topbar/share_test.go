package topbar

import (
	"testing"

	"interleave/engine"
	"interleave/engine/export"
)

func TestTestPlanNamesItsTestBed(t *testing.T) {
	plan, err := export.Find("repro")
	if err != nil {
		t.Fatal(err)
	}
	for bed, want := range map[string]string{
		"a MiniOzoneCluster": "Test plan for MiniOzoneCluster",
		"a Kafka cluster":    "Test plan for a Kafka cluster",
		"a laptop":           "Test plan for a laptop",
	} {
		if got := formatLabel(plan, &engine.Scenario{System: engine.System{Name: "x", TestBed: bed}}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
