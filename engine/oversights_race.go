package engine

import (
	"fmt"
	"slices"
	"strings"
)

// raceOversights checks [Scenario.Race] on the report's run. It returns a message for each mistake that
// keeps the page from offering a replay in which the two racing events are swapped.
func (s *Scenario) raceOversights() []string {
	report, ok := s.ReportPreset()
	if !ok || s.Race == nil {
		return nil
	}
	parsed := s.ready.presets[report.Name]
	run := Replay(parsed.setup.Machine(), parsed.schedule).Finalized()
	failure := slices.IndexFunc(run.Steps, func(step Step) bool {
		return slices.ContainsFunc(step.Properties, func(v PropertyStatus) bool { return v.Property == report.Headline && v.IsRequiredViolation() })
	})
	if failure <= 0 {
		return nil
	}
	var race Race
	if f := CatchPanic(func() {
		defer repanicWithName(func() string { return "Scenario.Race" })
		race = s.Race(Moment{Trace: run, Step: failure, Rule: report.Headline, Harm: failure, Acts: -1})
	}); f != nil {
		return []string{describePanic(f)}
	}
	if race.Step <= 0 || race.Step > failure {
		return []string{fmt.Sprintf("Race.Step is %d for the preset report, so the page offers no other order: return a step from 1 to %d.", race.Step, failure)}
	}
	return race.oversights(run)
}

func (r Race) oversights(run Trace) (all []string) {
	events := run.Machine.Events()
	for _, name := range appendNew(nil, slices.Concat(r.First, r.Then, strings.Fields(r.Rival))...) {
		if !slices.ContainsFunc(events, func(e EventInfo) bool { return e.isCalled(name) }) {
			all = append(all, fmt.Sprintf("The Race names the event %q, and there is none: write one such as %s.", name, run.Event(r.Step).Event))
		}
	}
	canBegin := false
	hasRival := r.Rival == ""
	for i, e := range events {
		if slices.ContainsFunc(r.First, e.isCalled) {
			_, _, refusal := run.Machine.Step(run.Steps[r.Step-1].State, i)
			canBegin = canBegin || refusal == ""
			hasRival = hasRival || e.isCalled(r.Rival)
		}
	}
	if !canBegin {
		all = append(all, fmt.Sprintf("Race.First has no event that can happen before step %d of the preset report, so the page offers no other order: list the rival, and the events that lead to it.", r.Step))
	} else if !hasRival {
		all = append(all, fmt.Sprintf("Race.Rival is %q, which First lacks, so the page offers no other order: add it there.", r.Rival))
	}
	if r.Label == "" && r.Question == "" {
		all = append(all, "The Race lacks words: give it a Question or a Label.")
	}
	return all
}

// isCalled reports whether a name in a [Race] stands for the event.
func (e EventInfo) isCalled(name string) bool {
	return e.Code == name || strings.HasPrefix(string(e.Event)+":", name+":")
}
