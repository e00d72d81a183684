package challenge

import (
	"slices"
	"strings"

	"interleave/engine"
)

// laterPrefix begins a [engine.Challenge.While] whose cells may also get their values after the violation.
const laterPrefix = "then "

// progress is all that decides whether a run has reached the goal of a challenge.
type progress struct {
	state        engine.State
	hasViolation bool // the property is violated now, or was earlier and [laterPrefix] lets that count
}

// advance returns the progress after a step to a state with the given verdicts.
func (p progress) advance(c engine.ParsedChallenge, state engine.State, verdicts []engine.PropertyStatus) progress {
	isViolated := slices.ContainsFunc(verdicts, func(v engine.PropertyStatus) bool { return v.IsRequiredViolation() && v.Property == c.Property })
	stillCounts := p.hasViolation && strings.HasPrefix(c.While, laterPrefix)
	return progress{state, isViolated || stillCounts}
}

// progressAt returns the progress of a run at a step, which must not lie before the challenge's start.
func progressAt(c engine.ParsedChallenge, t engine.Trace, step int) (p progress) {
	for _, s := range t.Steps[len(c.Events) : step+1] {
		p = p.advance(c, s.State, s.Properties)
	}
	return p
}

func (p progress) meetsGoal(c engine.ParsedChallenge, m engine.Machine) bool {
	if !p.hasViolation {
		return false
	}
	for condition := range strings.FieldsSeq(strings.TrimPrefix(c.While, laterPrefix)) {
		key, value, _ := strings.Cut(condition, "=")
		if cell, _ := m.View(p.state, nil).Cell(key); cell.Value != value {
			return false
		}
	}
	return true
}
