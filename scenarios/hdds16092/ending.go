package hdds16092

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/scenarios/kit"
)

// narrator words how the runs of a setup end.
type narrator struct{ *model }

func ending(u engine.Setup) engine.Ending {
	n := narrator{newModel(u)}
	patch := kit.TextIf(func(at engine.Moment) bool { return culprit(at) >= 0 },
		"A Ratis snapshot writes only a higher index, under a lock that keeps flushes out. It does not repair an index that is too low already.")
	repeats := func(r engine.RuleEnding, broken, threat string) engine.RuleEnding {
		r.Cause, r.Held, r.Patch, r.Broken, r.Threat = n.why, n.held, patch, aboutCulprit(broken), threatens(threat)
		return r
	}
	return engine.Ending{
		Rules: []engine.RuleEnding{
			repeats(engine.RuleEnding{Name: "no-termination", Label: "OM terminates", Risk: "an OM can terminate",
				Effect: kit.Text("The OM terminates, because the key of a repeated entry already has a higher updateID. It does so after each restart.")},
				" applies a flushed entry again, and terminates", " will apply a flushed entry again, and terminate"),
			repeats(engine.RuleEnding{Name: "blocks-kept", Label: "blocks lost", Risk: "a live key can lose its blocks",
				Effect: kit.Text("If this OM leads, it has the blocks of a live key deleted.")},
				" lists the blocks of a live key for deletion", " will list the blocks of a live key for deletion"),
			repeats(engine.RuleEnding{Name: "state-agreement", Label: "data differs", Risk: "the OMs can diverge"},
				" applies entries again, and ends with other data", " will end with other data than a peer"),
			repeats(engine.RuleEnding{Name: "agreement", IsAnswer: true, Label: "OMs diverge", Risk: "the OMs can diverge"},
				" applies an entry again, and responds differently", " will apply an entry again, and respond differently"),
			{Name: "progress", Label: "stays behind", Risk: "an OM can get stuck", Threat: kit.Text("an OM will never flush the whole log")},
			{Name: "index-covers", IsCause: true, Cause: n.why, Broken: n.indexIsLow, Held: n.held, Patch: patch,
				Effect: kit.Text("The next flush corrects the index. If the OM restarts before that, it applies flushed entries again.")},
			{Name: "index-true", IsCause: true},
		},
		IsRestored: n.isRestored, Spent: n.spent, Well: n.well, Acts: n.acts,
		Healed: kit.TextIf(func(at engine.Moment) bool { return at.Rule == "agreement" && n.isRestored(at) },
			"An OM responded differently when it applied an entry again. All OMs have the same data."),
	}
}

func stateAt(at engine.Moment, step int) *state { return engine.StateAt[state](at.Trace, max(step, 0)) }

// lowOM returns the first OM whose transaction index is too low, or -1.
func lowOM(s *state) int {
	for x := range s.oms {
		if s.oms[x].Rows > s.oms[x].Index {
			return x
		}
	}
	return -1
}

// culprit returns the OM whose low index has broken the rule of a moment. It returns -1 unless that
// is clear: the rule points to exactly one OM that has gone down with a low index.
func culprit(at engine.Moment) int {
	if at.Rule == "index-covers" {
		return lowOM(stateAt(at, at.Harm))
	}
	found := -1
	for x := range oms {
		low := kit.FirstStep(at.Trace, func(s *state) bool { return s.oms[x].phase == down && s.oms[x].Rows > s.oms[x].Index })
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

// aboutCulprit returns words that begin with the name of the culprit.
func aboutCulprit(predicate string) func(engine.Moment) string {
	return func(at engine.Moment) string {
		if x := culprit(at); x >= 0 {
			return omArgs[x].Name + predicate
		}
		return ""
	}
}

// threatens names the culprit only if no other OM has been stopped, which could do the harm first.
func threatens(predicate string) func(engine.Moment) string {
	return func(at engine.Moment) string {
		x := culprit(at)
		for y, o := range stateAt(at, at.Step).oms {
			if x < 0 || y != x && o.gone {
				return "an OM" + predicate
			}
		}
		return omArgs[x].Name + predicate
	}
}

func (n narrator) isRestored(at engine.Moment) bool {
	s := stateAt(at, at.Step)
	return n.behind(s).Well() && n.divergence(s).Well() && n.doomed(s).Well()
}

func (n narrator) why(at engine.Moment) string {
	switch x := culprit(at); {
	case x < 0:
		return ""
	case n.code[x].snapshot == om.SnapshotCompares:
		return "A flush comes between the snapshot's comparison and its write, so the snapshot still lowers the transaction index. After a restart the OM trusts that index."
	}
	return "A Ratis snapshot stores the applied index, which lags right after a flush. That lowers the transaction index, and after a restart the OM trusts it."
}

func (n narrator) held(at engine.Moment) string {
	x := culprit(at)
	if x < 0 {
		return ""
	}
	if o := &stateAt(at, at.Step).oms[x]; o.blocksWork(int8(x)).Well() && o.Applied < o.Flushed {
		return fmt.Sprintf("while %s had flushed through entry %d, but its applied index was still %d", omArgs[x].Name, o.Flushed, o.Applied)
	}
	return ""
}

func (n narrator) indexIsLow(at engine.Moment) string {
	s := stateAt(at, at.Step)
	x := lowOM(s)
	return fmt.Sprintf("%s has flushed entry %d, and its transaction index is back at %d", omArgs[x].Name, s.oms[x].Rows, s.oms[x].Index)
}

func (n narrator) well(at engine.Moment) string {
	var restarted []string
	for x, o := range stateAt(at, at.Step).oms {
		if o.gone && o.phase == up {
			restarted = append(restarted, omArgs[x].Name)
		}
	}
	switch {
	case !kit.Keeps(at.Trace, "index-covers") || at.Acts < 0:
	case len(restarted) > 1:
		return "the OMs keep their transaction indexes, and restart cleanly"
	case slices.Contains(restarted, at.Trace.Event(at.Acts).Component):
		return restarted[0] + " keeps its transaction index, and restarts cleanly"
	}
	return "every transaction index covers what is flushed"
}

func (n narrator) acts(at engine.Moment, shipped engine.Trace) string {
	s, other := stateAt(at, at.Step), engine.StateAt[state](shipped, at.Step)
	for x := range s.oms {
		was := engine.StateAt[state](shipped, at.Step-1).oms[x].Index
		if here, there := s.oms[x].Index, other.oms[x].Index; here == was && there < was {
			return fmt.Sprintf("%s keeps transaction index %d, where it would have lowered it to %d", omArgs[x].Name, here, there)
		}
	}
	return ""
}
