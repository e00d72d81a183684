package enginetest_test

import (
	"strconv"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
)

// TestReusedMachinesAreLimited checks that a sweep over many setups does not keep a machine for each.
func TestReusedMachinesAreLimited(t *testing.T) {
	size := engine.Switch{Key: "size"}
	for n := range 200 {
		size.Choices = append(size.Choices, engine.Option{Key: strconv.Itoa(n)})
	}
	builds := map[engine.Setup]int{}
	s := &engine.Scenario{
		Settings: []engine.Switch{size},
		Build: func(setup engine.Setup) engine.Machine {
			builds[setup]++
			return nil
		},
	}
	enginetest.ReuseMachines([]*engine.Scenario{s})

	first := s.Default()
	s.Build(first)
	s.Build(first)
	if builds[first] != 1 {
		t.Fatalf("a setup that is used twice is built %d times, want once", builds[first])
	}

	for _, choice := range size.Choices {
		setup, err := first.With(engine.Assignment{Key: size.Key, Choice: choice.Key})
		if err != nil {
			t.Fatal(err)
		}
		s.Build(setup)
	}
	s.Build(first)
	if builds[first] != 2 {
		t.Errorf("after %d setups the first was built %d times, want twice", len(size.Choices), builds[first])
	}
}
