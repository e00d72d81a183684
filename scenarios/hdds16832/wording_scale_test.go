package hdds16832

import (
	"regexp"
	"slices"
	"strconv"
	"testing"

	"interleave/engine"
)

// TestReportScaleHasOneNumbering wants each entry that a reason names to begin a range of log indexes.
func TestReportScaleHasOneNumbering(t *testing.T) {
	setup, schedule, err := Scenario().Preset("report-scale")
	if err != nil {
		t.Fatal(err)
	}
	machine := setup.Machine()
	m := newModel(setup)
	numbered := regexp.MustCompile(`entry (\d+)`)
	run := engine.Replay(machine, schedule)
	var starts []string
	log := &engine.StateAt[state](run, run.Len()).ring[om2]
	for i := int8(0); i <= log.Last; i++ {
		starts = append(starts, strconv.Itoa(m.logIndex(log, i)+1))
	}
	count := 0
	for n, step := range run.Steps {
		for e := range machine.Events() {
			_, _, reason := machine.Step(step.State, e)
			if entry := numbered.FindStringSubmatch(reason); entry != nil {
				count++
				if !slices.Contains(starts, entry[1]) {
					t.Fatalf("step %d: %q, but the entries begin at %v", n, reason, starts)
				}
			}
		}
	}
	if count == 0 {
		t.Error("no reason names an entry")
	}
}
