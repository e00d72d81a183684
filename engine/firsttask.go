package engine

import (
	"fmt"
	"slices"
)

// FirstTaskName is the name that links use for [Scenario.FirstTask], or for the task that is made from
// [Scenario.Goal]. A task that is made from Goal has no buttons, hints, property or solution.
const FirstTaskName = "try-it-yourself"

// addFirstTask adds the scenario's first task to the parsed challenges, unless a challenge already has its
// name.
func (s *Scenario) addFirstTask(all map[string]ParsedChallenge) error {
	c := s.FirstTask
	if c.Goal == "" {
		c = s.taskOfGoal()
	}
	if _, isTaken := all[FirstTaskName]; isTaken || c.Goal == "" {
		return nil
	}
	c.Name = FirstTaskName
	switch parsed, err := s.parseRun(c.Setup, c.Start); {
	case err == nil:
		all[c.Name] = ParsedChallenge{Challenge: c, Setup: parsed.setup, Events: parsed.schedule}
	case s.Draft:
		s.warnOfDroppedRun("first task", err)
	default:
		return fmt.Errorf("%s, first task: %w", s.ID, err)
	}
	return nil
}

// taskOfGoal makes a task from s.Goal. The task uses the setup of the run that the start page plays. If that
// run begins with the report's [Scenario.Prelude], the task starts after the prelude.
func (s *Scenario) taskOfGoal() Challenge {
	c := Challenge{Goal: s.Goal}
	for _, name := range []string{"lesson", "shortest", ReportPresetName} {
		i := slices.IndexFunc(s.Presets, func(p Preset) bool { return p.Name == name })
		if i < 0 {
			continue
		}
		c.Setup = s.Presets[i].Setup
		story := s.ready.presets[name].schedule
		report := s.ready.presets[ReportPresetName].schedule
		n := s.Prelude
		hasPrelude := 0 < n && n <= min(len(story), len(report))
		if hasPrelude && slices.Equal(story[:n], report[:n]) {
			c.Start = s.Codes(story[:n])
		}
		break
	}
	return c
}
