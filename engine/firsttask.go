package engine

import (
	"fmt"
	"slices"
)

// FirstTaskName is the name in links of [Scenario.FirstTask], or of the task that [Scenario.Goal] gives. The
// latter has no buttons, hints, property or solution.
const FirstTaskName = "try-it-yourself"

// addFirstTask adds the scenario's first task to its parsed challenges, unless one of those has its name.
func (s *Scenario) addFirstTask(all map[string]Posed) error {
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
		all[c.Name] = Posed{Challenge: c, Setup: parsed.setup, Events: parsed.schedule}
	case s.Draft:
		s.warnOfDroppedRun("first task", err)
	default:
		return fmt.Errorf("%s, first task: %w", s.ID, err)
	}
	return nil
}

// taskOfGoal returns s.Goal as a task in the setup of the run that the start page plays. It starts after the
// prelude if that run begins with it.
func (s *Scenario) taskOfGoal() Challenge {
	c := Challenge{Goal: s.Goal}
	for _, name := range []string{"lesson", "shortest", ReportPresetName} {
		i := slices.IndexFunc(s.Presets, func(p Preset) bool { return p.Name == name })
		if i < 0 {
			continue
		}
		c.Setup = s.Presets[i].Setup
		story, report := s.ready.presets[name].schedule, s.ready.presets[ReportPresetName].schedule
		if n := s.Prelude; 0 < n && n <= min(len(story), len(report)) && slices.Equal(story[:n], report[:n]) {
			c.Start = s.Codes(story[:n])
		}
		break
	}
	return c
}
