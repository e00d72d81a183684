//go:build long

package scenarios_test

import (
	"regexp"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/scenarios"
)

// What can explain a violated property, beside the name of a known limit.
const (
	otherProblem = "another problem" // the page says so, and gives its cause
	reachedBound = "budget"
	unexplained  = "unexplained"
)

// breach is the step of a run that violates a property.
type breach struct {
	setup  engine.Setup
	events engine.Schedule
	ending engine.Ending
	at     engine.Moment
}

// breachesOf returns a breach for each step that violates a property, in a run that is left alone after its
// events. Where a step violates several, it takes the gravest, as a page does.
func breachesOf(setup engine.Setup, events engine.Schedule) (all []breach) {
	trace, _ := analysis.Continue(engine.Replay(setup.Machine(), events))
	trace = trace.Finalized()
	ending := setup.Scenario().Ending(setup)
	for step := range trace.Steps {
		violated := trace.Breaks(step)
		for _, r := range ending.Rules {
			if slices.ContainsFunc(violated, func(v engine.PropertyStatus) bool { return v.Property == r.Name && v.IsRequiredViolation() }) {
				all = append(all, breach{setup, events, ending, engine.Moment{Trace: trace, Step: step, Harm: step, Rule: r.Name, Acts: -1}})
				break
			}
		}
	}
	return all
}

var digits = regexp.MustCompile(`\d+`)

// cause returns what a page gives as the cause of a breach, without the numbers of its run.
func (b breach) cause() string {
	for _, r := range b.ending.Rules {
		if r.Name == b.at.Rule && r.Cause != nil {
			return digits.ReplaceAllString(r.Cause(b.at), "")
		}
	}
	return ""
}

// explain returns the known limit that a breach is a case of, or what else explains it.
func (b breach) explain() string {
	last := b.at.Trace.Steps[b.at.Harm]
	isProgress := slices.ContainsFunc(last.Properties, func(v engine.PropertyStatus) bool {
		return v.Property == b.at.Rule && v.Kind == engine.KindEventually
	})
	switch limit := b.limit(); {
	case isProgress && b.ending.UsedUp != nil && b.ending.UsedUp(last.State) != "":
		return reachedBound
	case b.cause() == "":
		return unexplained
	case limit != "":
		return limit
	case b.ending.IsOtherProblem != nil && b.ending.IsOtherProblem(b.at):
		return otherProblem
	}
	return unexplained
}

// limit returns the known limit that the report names for a breach, or else one whose run has the same cause.
func (b breach) limit() string {
	s := b.setup.Scenario()
	for _, p := range s.Presets {
		if !p.IsLimit() {
			continue
		}
		if b.ending.Limit != nil {
			if b.ending.Limit(b.at) == p.Name {
				return p.Name
			}
		} else {
			setup, events, _ := s.Preset(p.Name)
			if slices.ContainsFunc(breachesOf(setup, events), func(o breach) bool { return o.cause() == b.cause() }) {
				return p.Name
			}
		}
	}
	return ""
}

// TestAuditNoticesAnUnlistedLimit takes the known limits of a report away.
func TestAuditNoticesAnUnlistedLimit(t *testing.T) {
	s := engine.Find(scenarios.All(), "etcd-13766")
	setup, events, _ := s.Preset("limit")
	explain := func() (kinds []string) {
		for _, b := range breachesOf(setup, events) {
			kinds = append(kinds, b.explain())
		}
		return slices.Compact(kinds)
	}
	listed := explain()
	s.Presets = slices.DeleteFunc(slices.Clone(s.Presets), engine.Preset.IsLimit)
	if diff := cmp.Diff([][]string{{"limit"}, {unexplained}}, [][]string{listed, explain()}); diff != "" {
		t.Error(diff)
	}
}
