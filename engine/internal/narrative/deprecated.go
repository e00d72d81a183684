package narrative

import (
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/fix"
)

// FollowsPreset reports whether a page's link has prepared the run, or the run is a preset followed at most by fair
// events. Only n.Account needs to be set.
//
// Deprecated: Use [Narrative.IsOwn]. A reader's run stays their own, even if it has the events of a preset.
func (n Narrative) FollowsPreset() bool {
	at := n.Account.At
	if at.Look.Ending || at.Preset != "" {
		return n.isPrepared()
	}
	return slices.ContainsFunc(at.Scenario.Presets, func(p engine.Preset) bool {
		setup, events, _ := at.Scenario.Preset(p.Name)
		isPrefix := slices.Equal(events, at.Schedule[:min(len(events), len(at.Schedule))])
		return isPrefix && len(events) >= max(1, n.lastUnfairStep()) && fix.Settings(setup, at.Setup) == ""
	})
}

// HasMissedGoal reports whether the step is the last event of a reader's unpatched run, and a search has shown
// that the scenario's goal is out of reach from there.
//
// Deprecated: Only a task has a goal. Use [Narrative.Outcome] to learn whether a run can still fail.
func (n Narrative) HasMissedGoal() bool {
	f := n.forecast()
	if n.saved != nil {
		return false // nobody can choose an event on a saved page
	}
	isReadersLastEvent := n.IsOwn && n.Step == f.Own
	if n.scenario().Goal == "" || !isReadersLastEvent {
		return false
	}
	if n.Account.At.Preset != "" || n.FollowsPreset() || n.Account.UnderRole(engine.SetupShipped) != n.Account {
		return false
	}
	if hasFailed := 0 <= f.Marks.Harm && f.Marks.Harm <= f.Own; hasFailed {
		return false
	}
	conclusion := n.ownBox().Conclusion
	return conclusion.Kind == analysis.CannotFail && !conclusion.IsOtherProblem
}
