package enginetest

import (
	"math/rand/v2"
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
)

// RandomRun returns a run such as a reader might make. It leaves a preset at some step, with any
// version and up to two other choices, and goes on with random events, faults among them.
func RandomRun(s *engine.Scenario, random *rand.Rand) address.Address {
	const meanSteps = 8
	setup := s.Default()
	var schedule engine.Schedule
	if len(s.Presets) > 0 {
		setup, schedule, _ = s.Preset(s.Presets[random.IntN(len(s.Presets))].Name)
	}
	var changes []engine.Assignment
	if versions := compare.VersionSetups(setup); len(versions) > 0 && random.IntN(2) == 0 {
		changes = slices.Clone(versions[random.IntN(len(versions))].Set)
	}
	otherChoices := random.IntN(3)
	all := s.Choosable()
	for n := 0; n < otherChoices && len(all) > 0; n++ {
		sw := all[random.IntN(len(all))]
		changes = append(changes, engine.Assignment{Key: sw.Key, Choice: sw.Choices[random.IntN(len(sw.Choices))].Key})
	}
	if changed, err := setup.With(changes...); err == nil {
		setup = changed
	}
	schedule = slices.Clip(schedule[:random.IntN(len(schedule)+1)])
	trace := engine.Replay(setup.Machine(), schedule)
	for can, _ := trace.Next(trace.Len()); len(can) > 0 && random.IntN(meanSteps) > 0; can, _ = trace.Next(trace.Len()) {
		schedule = append(schedule, can[random.IntN(len(can))].Event.Event)
		trace = trace.Further(schedule[trace.Len():])
	}
	return address.Of(s, setup, schedule)
}
