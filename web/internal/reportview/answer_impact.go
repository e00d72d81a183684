package reportview

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/ask"
	"interleave/engine/fix"
	"interleave/web/internal/places"
)

// impactTopic begins the statements of answer.txt that link words of "How bad is it?" to a run.
const impactTopic = "impact"

// severity is the answer to "How bad is it?", cut into the words that link to a run and those between them.
type severity struct {
	parts    []severityPart
	mistakes []string // a sentence for each statement that gives no link
}

// severityPart has no scenario in its run if it is plain text.
type severityPart struct {
	words string
	run   address.Address
}

func (p severityPart) hasRun() bool { return p.run.Scenario != nil }

func (sv severity) hasRun() bool { return slices.ContainsFunc(sv.parts, severityPart.hasRun) }

func plainSeverity(s *engine.Scenario) severity {
	return severity{parts: []severityPart{{words: s.Severity}}}
}

// newSeverity replays the runs of a report's impacts. It panics if the model does.
func newSeverity(p *places.Places, s *engine.Scenario) severity {
	sv := plainSeverity(s)
	for _, statement := range fix.ParseAnswer(s.Answer) {
		if statement.Topic != impactTopic {
			continue
		}
		run, err := impactRun(p, s, statement.Lines)
		if err == nil {
			err = sv.link(statement.Says, run)
		}
		if err != nil {
			sv.mistakes = append(sv.mistakes, fmt.Sprintf("Not confirmed: “%s”: %s.", statement.Says, strings.TrimSuffix(err.Error(), ".")))
		}
	}
	return sv
}

// link turns the first occurrence of some words into a link.
func (sv *severity) link(words string, run address.Address) error {
	for i, part := range sv.parts {
		before, after, isFound := strings.Cut(part.words, words)
		if isFound && words != "" && !part.hasRun() {
			sv.parts = slices.Replace(sv.parts, i, i+1, severityPart{words: before}, severityPart{words, run}, severityPart{words: after})
			return nil
		}
	}
	return errors.New("the text lacks these words, or they overlap those of another impact")
}

// impactRun returns the step that shows an impact, given the indented lines of its statement.
func impactRun(p *places.Places, s *engine.Scenario, lines []string) (run address.Address, err error) {
	values := map[string]string{}
	for _, line := range lines {
		key, value, _ := strings.Cut(line, " ")
		if !slices.Contains([]string{"preset", "set", "insert", "shows"}, key) {
			return run, fmt.Errorf("%q is none of preset, set, insert and shows with its value", line)
		}
		values[key] = value
	}
	i := slices.IndexFunc(s.Presets, func(p engine.Preset) bool { return p.Name == values["preset"] })
	if i < 0 {
		return run, fmt.Errorf("there is no preset %q", values["preset"])
	}
	preset := s.Presets[i]
	run, _ = p.Preset(s, preset.Name)
	if run.Setup, err = s.Setup(preset.Setup + " " + values["set"]); err != nil {
		return run, err
	}
	if values["insert"] != "" {
		if run, err = insertEvents(run, values["insert"]); err != nil {
			return run, err
		}
	}
	if values["shows"] != "" {
		return firstStepShowing(run, values["shows"])
	}
	return firstStepViolating(run, preset.Headline)
}

// insertEvents applies the value of a line such as "insert a1.f1 after 8" to the run of a preset.
func insertEvents(run address.Address, value string) (address.Address, error) {
	codes, after, _ := strings.Cut(value, " after ")
	events, unknown := run.Scenario.Schedule(codes)
	step, err := strconv.Atoi(after)
	if err != nil || unknown != nil || step < 0 || step > len(run.Schedule) {
		return run, fmt.Errorf("insert needs events and a step of the preset, as in a1.f1 after 8, not %q", value)
	}
	run.Schedule, run.Look.Ending = slices.Concat(run.Schedule[:step], events, run.Schedule[step:]), true
	return run, nil
}

// firstStepViolating returns the first step of a run at which a property is violated.
func firstStepViolating(run address.Address, rule string) (address.Address, error) {
	trace := engine.Replay(run.Setup.Machine(), run.Schedule).Ended()
	for step := range trace.Steps {
		if slices.ContainsFunc(trace.Broken(step), func(v engine.Verdict) bool { return v.Property == rule }) {
			return run.At(step), nil
		}
	}
	return run, errors.New("its run does not violate the property")
}

// firstStepShowing returns the first step of a run in which the conditions of a question hold.
func firstStepShowing(run address.Address, conditions string) (address.Address, error) {
	question, err := ask.Parse(conditions)
	if err != nil {
		return run, err
	}
	trace := engine.Replay(run.Setup.Machine(), run.Schedule)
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
		return run.At(step), nil
	}
}

// listsEffects reports whether the Report lists what follows from the bug. Impacts that link to their runs say the same.
func (v aboutView) listsEffects() bool { return len(v.Scenario.Effects) > 0 && !v.severity().hasRun() }
