package urls

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/explore/ask"
	"interleave/engine/explore/checkplan"
	"interleave/engine/patchspec"
)

// An Impact is a consequence of the bug, with the run that shows it.
type Impact struct {
	Says    string // the words that link to the run
	Preset  engine.Preset
	Run     address.Address // the preset, with the settings and events that the statement adds
	Shows   string          // the conditions that hold where the run shows it; if empty, that is at the violation
	Mistake error           // why the statement gives no run, or nil
}

// Impacts returns the impacts that a report's answer.txt declares. It replays nothing.
func Impacts(s *engine.Scenario) (all []Impact) {
	for _, statement := range patchspec.Select(s.AnswerText, patchspec.Impact) {
		impact := Impact{Says: statement.Says}
		impact.Mistake = impact.parse(s, statement)
		all = append(all, impact)
	}
	return all
}

// parse fills in an impact from the indented lines of its statement.
func (i *Impact) parse(s *engine.Scenario, statement patchspec.Statement) error {
	if line := statement.UnknownLine("preset", "set", "insert", "shows"); line != "" {
		return fmt.Errorf("%q is none of preset, set, insert and shows with its value", line)
	}
	preset, ok := checkplan.PresetOf(s, statement)
	if !ok {
		return fmt.Errorf("there is no preset %q", statement.Value("preset"))
	}
	i.Preset = preset
	i.Shows = statement.Value("shows")

	setup, err := s.Setup(i.Preset.Setup + " " + statement.Value("set"))
	if err != nil {
		return err
	}
	_, events, _ := s.Preset(i.Preset.Name)
	i.Run = address.Of(s, setup, events)
	i.Run.Preset = i.Preset.Name
	if statement.Value("insert") != "" {
		i.Run, err = insertEvents(i.Run, statement.Value("insert"))
	}
	return err
}

// insertEvents applies the value of a line such as "insert a1.f1 after 8" to the run of a preset.
func insertEvents(run address.Address, value string) (address.Address, error) {
	codes, after, _ := strings.Cut(value, " after ")
	events, unknown := run.Scenario.Schedule(codes)
	step, err := strconv.Atoi(after)
	if err != nil || unknown != nil || step < 0 || step > len(run.Schedule) {
		return run, fmt.Errorf("insert needs events and a step of the preset, as in a1.f1 after 8, not %q", value)
	}
	run.Schedule = slices.Concat(run.Schedule[:step], events, run.Schedule[step:])
	run.Display.Ending = true
	return run.AtStep(len(run.Schedule)), nil
}

// Step returns the step that shows the impact. It panics if the model does.
//
// A preset cannot change, because links name it. So where it misleads, as by failing with the patch for an unrelated
// reason, an impact adds settings or events to it. The step is then in that run.
func (i Impact) Step(backend analysis.Backend) (address.Address, error) {
	if i.Mistake != nil {
		return address.Address{}, i.Mistake
	}
	trace := backend.Replay(i.Run.Setup, i.Run.Schedule)
	if i.Shows != "" {
		return firstStepShowing(i.Run, trace, i.Shows)
	}
	return firstStepViolating(i.Run, trace.Finalized(), i.Preset.Headline)
}

// firstStepViolating returns the first step of a run at which a property is violated.
func firstStepViolating(run address.Address, trace engine.Trace, property string) (address.Address, error) {
	for step := range trace.Steps {
		if slices.ContainsFunc(trace.Violations(step), func(v engine.PropertyStatus) bool { return v.Property == property }) {
			return run.AtStep(step), nil
		}
	}
	return run, errors.New("its run does not violate the property")
}

// firstStepShowing returns the first step of a run in which the conditions of a question hold.
func firstStepShowing(run address.Address, trace engine.Trace, conditions string) (address.Address, error) {
	question, err := ask.Parse(conditions)
	if err != nil {
		return run, err
	}
	bound, err := ask.Bind(question, trace.View(0))
	if err != nil {
		return run, err
	}
	switch step := bound.Step(trace, 0); step {
	case -1:
		return run, fmt.Errorf("no step of its run has %s", conditions)
	case 0:
		return run, fmt.Errorf("its run has %s from its start", conditions)
	default:
		return run.AtStep(step), nil
	}
}
