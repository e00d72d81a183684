package hdds16092

import (
	"fmt"

	"interleave/engine"
	"interleave/scenarios/kit"
)

// narrator words how the runs of a setup end.
type narrator struct{ *model }

func ending(u engine.Setup) engine.Ending {
	n := narrator{newModel(u)}
	patch := kit.Text("A Ratis snapshot writes only a higher index, under a lock that keeps flushes out. It does not repair an index that is too low already.")
	repeats := func(name, label, broken, threat, effect string) engine.RuleEnding {
		return engine.RuleEnding{Name: name, Label: label, Cause: n.why, Held: n.held, Patch: patch, Effect: kit.Text(effect),
			Broken: func(at engine.Moment) string { return n.repeater(at) + broken }, Threat: func(at engine.Moment) string { return n.repeater(at) + threat }}
	}
	return engine.Ending{
		Rules: []engine.RuleEnding{
			repeats("no-termination", "OM terminates", " applies a flushed entry again, and terminates", " will apply a flushed entry again, and terminate",
				"The key already has a higher updateID. The OM terminates in the same way after each restart."),
			repeats("blocks-kept", "blocks lost", " lists the blocks of a live key for deletion", " will list the blocks of a live key for deletion",
				"If this OM leads, it has those blocks deleted."),
			repeats("state-agreement", "data differs", " applies entries again, and ends with other data", " will end with other data than its peers", ""),
			repeats("agreement", "OMs diverge", " applies an entry again, and responds differently", " will apply an entry again, and respond differently", ""),
			{Name: "progress", Label: "stays behind", Threat: kit.Text("an OM will never flush the whole log")},
			{Name: "index-covers", IsCause: true, Cause: n.why, Broken: n.indexIsLow, Held: n.held, Patch: patch,
				Effect: kit.Text("The next flush corrects the index. If the OM restarts before that, it applies flushed entries again.")},
			{Name: "index-true", IsCause: true},
		},
		IsRestored: n.isRestored, Well: n.well, Acts: n.acts,
		Healed: kit.Text("An OM responded differently when it applied an entry again. All OMs have the same data."),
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

// lastLow returns the OM whose index has last been too low, up to the harm.
func lastLow(at engine.Moment) int {
	for step := at.Harm; step > 0; step-- {
		if x := lowOM(stateAt(at, step)); x >= 0 {
			return x
		}
	}
	return 0
}

func (n narrator) repeater(at engine.Moment) string { return omArgs[lastLow(at)].Name }

func (n narrator) isRestored(at engine.Moment) bool {
	s := stateAt(at, at.Step)
	return n.behind(s).Well() && n.divergence(s).Well() && n.doomed(s).Well()
}

func (n narrator) why(at engine.Moment) string {
	if n.setup.Is(n.repeater(at), "compare") {
		return "A flush comes between the snapshot's comparison and its write, so the snapshot still lowers the transaction index. After a restart the OM trusts that index."
	}
	return "A Ratis snapshot stores the applied index, which lags right after a flush. That lowers the transaction index, and after a restart the OM trusts it."
}

func (n narrator) held(at engine.Moment) string {
	x := lastLow(at)
	if o := &stateAt(at, at.Step).oms[x]; o.Applied < o.Flushed {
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
	s := stateAt(at, at.Step)
	for x := range s.oms {
		if s.oms[x].gone && at.Acts >= 0 && at.Trace.Event(at.Acts).Component == omArgs[x].Name {
			return omArgs[x].Name + " keeps its transaction index, and restarts cleanly"
		}
	}
	return "every transaction index covers what is flushed"
}

func (n narrator) acts(at engine.Moment, shipped engine.Trace) string {
	s, other := stateAt(at, at.Step), engine.StateAt[state](shipped, at.Step)
	for x := range s.oms {
		if here, there := s.oms[x].Index, other.oms[x].Index; here > there {
			return fmt.Sprintf("%s keeps transaction index %d, where it would have lowered it to %d", omArgs[x].Name, here, there)
		}
	}
	return ""
}
