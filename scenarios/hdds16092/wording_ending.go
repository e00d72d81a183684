package hdds16092

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

// narrator describes how the runs of a setup end. Its methods fill an [engine.Ending].
type narrator struct{ *model }

func newEnding(setup engine.Setup) engine.Ending {
	n := narrator{newModel(setup)}
	patch := kit.TextIf(func(at engine.Moment) bool { return culpritOM(at) >= 0 },
		"A Ratis snapshot writes only a higher index, under a lock that keeps flushes out. It does not repair an index that is too low already.")
	withLowIndexCause := func(r engine.RuleEnding, violation, threat string) engine.RuleEnding {
		r.Cause = n.lowIndexCause
		r.Held = n.timingText
		r.Patch = patch
		r.Broken = culpritText(violation)
		r.Threat = threatText(threat)
		return r
	}
	return engine.Ending{
		Rules: []engine.RuleEnding{
			withLowIndexCause(engine.RuleEnding{Name: "no-termination", Label: "OM terminates", Risk: "an OM can terminate",
				Effect: kit.Text("The OM terminates, because the key of a repeated entry already has a higher updateID. Here it does so at each restart.")},
				" applies a flushed entry again, and terminates", " will apply a flushed entry again, and terminate"),
			withLowIndexCause(engine.RuleEnding{Name: "blocks-kept", Label: "blocks at risk", Risk: "a live key can lose its blocks",
				Effect: kit.Text("If this OM leads, it can order the deletion of blocks that a live key uses.")},
				" lists the blocks of a live key for deletion", " will list the blocks of a live key for deletion"),
			withLowIndexCause(engine.RuleEnding{Name: "state-agreement", Label: "data differs", Risk: "the OMs can diverge"},
				" applies entries again, and ends with other data", " will end with other data than a peer"),
			withLowIndexCause(engine.RuleEnding{Name: "agreement", IsAnswer: true, Label: "OMs diverge", Risk: "the OMs can diverge"},
				"'s response to a repeated entry differs from a peer's", " will apply an entry again, and respond differently"),
			{Name: "progress", Label: "stays behind", Risk: "an OM can get stuck", Threat: kit.Text("an OM will never flush the whole log")},
			{Name: "index-covers", IsCause: true, Cause: n.lowIndexCause, Broken: n.lowIndexText, Held: n.timingText, Patch: patch,
				Effect: lowIndexEffect},
			{Name: "index-true", IsCause: true},
		},
		Synopsis:   n.summarize,
		IsRestored: n.isRestored, Spent: n.reachedBounds, Well: n.goodEndingText, Acts: n.describeChangeFromUnpatched,
		Healed: kit.TextIf(func(at engine.Moment) bool { return at.Rule == "agreement" && n.isRestored(at) },
			"An OM responded differently when it applied an entry again. All OMs have the same data."),
		UpgradedTo: n.upgrades(),
	}
}

// upgrades returns [engine.Ending.UpgradedTo], or nil if no OM of the setup restarts with the fix.
func (n narrator) upgrades() func(engine.State, string) string {
	if !slices.ContainsFunc(n.versions[:], func(v version) bool { return v.upgrades }) {
		return nil
	}
	return func(s engine.State, component string) string {
		for x, o := range s.(state).oms {
			// Only an OM that has restarted can terminate, and it keeps the fix then.
			hasRestarted := o.hasStopped && (o.phase == up || o.phase == terminated)
			if omArgs[x].Name == component && hasRestarted && n.versions[x].upgrades {
				return "ordered"
			}
		}
		return ""
	}
}

func stateAt(at engine.Moment, step int) *state { return engine.StateAt[state](at.Trace, max(step, 0)) }

// firstOMWithLowIndex returns the first OM whose transaction index is too low, or -1.
func firstOMWithLowIndex(s *state) int {
	for x := range s.oms {
		if s.oms[x].isIndexTooLow() {
			return x
		}
	}
	return -1
}

// culpritOM returns the OM whose low index has violated the property at.Rule. It returns -1 unless the violation
// points to exactly one OM that has gone down with a low index.
func culpritOM(at engine.Moment) int {
	if at.Rule == "index-covers" {
		return firstOMWithLowIndex(stateAt(at, at.Harm))
	}
	found := -1
	for x := range omCount {
		low := kit.FirstStep(at.Trace, func(s *state) bool { return s.oms[x].phase == down && s.oms[x].isIndexTooLow() })
		if low < 0 || low > at.Harm || !kit.BlamesNode(at, omArgs[x].Name) {
			continue
		}
		if found >= 0 {
			return -1
		}
		found = x
	}
	return found
}

// culpritText returns a function that builds a clause from the name of the OM at fault, followed by the given words.
func culpritText(predicate string) func(engine.Moment) string {
	return func(at engine.Moment) string {
		if x := culpritOM(at); x >= 0 {
			return omArgs[x].Name + predicate
		}
		return ""
	}
}

// threatText is like culpritText, but says "an OM" if the culprit is unclear, or if another OM has stopped too and
// could cause the failure first.
func threatText(predicate string) func(engine.Moment) string {
	return func(at engine.Moment) string {
		x := culpritOM(at)
		for y, o := range stateAt(at, at.Step).oms {
			if x < 0 || y != x && o.hasStopped {
				return "an OM" + predicate
			}
		}
		return omArgs[x].Name + predicate
	}
}

func (n narrator) lowIndexCause(at engine.Moment) string {
	x := culpritOM(at)
	switch {
	case x < 0:
		return ""
	case n.versions[x].snapshot == om.SnapshotCompares:
		return "On " + omArgs[x].Name + " a flush comes between the snapshot's comparison and its write, so the snapshot still lowers the transaction index. After a restart the OM trusts that index."
	}
	return "A Ratis snapshot of " + omArgs[x].Name + " stores the applied index, which lags right after a flush. That lowers the transaction index, and after a restart the OM trusts it."
}

// timingText returns a clause on the window between a flush and the advance of the applied index, or
// "" outside it.
func (n narrator) timingText(at engine.Moment) string {
	x := culpritOM(at)
	if x < 0 {
		return ""
	}
	if o := &stateAt(at, at.Step).oms[x]; o.isRunning() && o.Applied < o.Flushed {
		return fmt.Sprintf("while %s had flushed through entry %d, but its applied index was still %d", omArgs[x].Name, o.Flushed, o.Applied)
	}
	return ""
}

// lowIndexEffect says what a restart with a low index does, and whether the run has one.
func lowIndexEffect(at engine.Moment) string {
	const again = "An OM that restarts with such an index applies flushed entries again. Some entries then cause damage, and others do not. "
	for step := 1; step <= at.Trace.Len(); step++ {
		for x, o := range stateAt(at, step).oms {
			if o.phase == up && !stateAt(at, step-1).oms[x].isRunning() && o.isIndexTooLow() {
				return again + omArgs[x].Name + " restarts that way in this run."
			}
		}
	}
	return again + "In this run and version no OM restarts that way."
}

func (n narrator) lowIndexText(at engine.Moment) string {
	s := stateAt(at, at.Step)
	x := firstOMWithLowIndex(s)
	return fmt.Sprintf("%s has flushed entry %d, and its transaction index is back at %d", omArgs[x].Name, s.oms[x].Rows, s.oms[x].Index)
}

func (n narrator) goodEndingText(at engine.Moment) string {
	var restarted []string
	for x, o := range stateAt(at, at.Step).oms {
		if o.hasStopped && o.phase == up {
			restarted = append(restarted, omArgs[x].Name)
		}
	}
	if kit.Keeps(at.Trace, "index-covers") && at.Acts >= 0 {
		if len(restarted) > 1 {
			return "the OMs keep their transaction indexes, and restart cleanly"
		}
		if slices.Contains(restarted, at.Trace.Event(at.Acts).Component) {
			return restarted[0] + " keeps its transaction index, and restarts cleanly"
		}
	}
	return "every transaction index covers what is flushed"
}

func (n narrator) describeChangeFromUnpatched(at engine.Moment, unpatched engine.Trace) string {
	s := stateAt(at, at.Step)
	other := engine.StateAt[state](unpatched, at.Step)
	for x := range s.oms {
		was := engine.StateAt[state](unpatched, at.Step-1).oms[x].Index
		if here, there := s.oms[x].Index, other.oms[x].Index; here == was && there < was {
			return fmt.Sprintf("%s keeps transaction index %d, where it would have lowered it to %d", omArgs[x].Name, here, there)
		}
	}
	return ""
}
