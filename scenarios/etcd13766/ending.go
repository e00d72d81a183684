package etcd13766

import (
	"fmt"

	"interleave/engine"
	"interleave/scenarios/kit"
)

// narrator words how the runs of a setup end.
type narrator struct{ *model }

const underOneLock = "The index rises under the backend lock, together with the write, so a commit has both or neither."

func ending(u engine.Setup) engine.Ending {
	n := narrator{newModel(u)}
	return engine.Ending{
		Rules: []engine.RuleEnding{
			{Name: "no-skip", Label: "write lost", Risk: "a member can lose a write", Cause: n.why, Held: n.held, Patch: n.patch,
				Broken: n.words("%s skips entry %d, and loses key %s"), Threat: n.threat("%s will skip entry %d, and lose key %s"),
				Effect: kit.Text("The member goes on serving without a key that is committed.")},
			{Name: "no-repeat", Label: "written twice", Risk: "a member can repeat a write", Cause: n.why, Held: n.held, Patch: n.patch,
				Broken: n.words("%s applies entry %d again, and writes key %s twice"), Threat: n.threat("%s will apply entry %d again, and write key %s twice"),
				Effect: kit.Text("The member's revision is higher than its WAL implies.")},
			{Name: "all-committed", Label: "key missing", Risk: "a member can miss a key", Threat: kit.Text("a member will never get a key")},
			{Name: "atomic", IsCause: true, Cause: n.why, Held: n.held, Patch: n.patch,
				Effect: kit.Text("The next commit makes the index fit the data again, unless the member crashes first.")},
		},
		IsRestored: n.isRestored, Spent: n.spent, Well: n.well, Acts: n.acts, Instead: n.instead,
	}
}

func stateAt(at engine.Moment, step int) *state { return engine.StateAt[state](at.Trace, step) }

// find returns the first member and entry, both from 0, that pass a test. The member is -1 if none does.
func (n narrator) find(s *state, passes func(*member, int) bool) (i, entry int) {
	for i := range n.members {
		for e := range n.entries {
			if passes(&s.members[i], e) {
				return i, e
			}
		}
	}
	return -1, 0
}

// culprit returns the member and the entry that the rule of a moment is about.
func (n narrator) culprit(at engine.Moment) (i, entry int) {
	s := stateAt(at, at.Harm)
	switch at.Rule {
	case "no-skip":
		return n.find(s, (*member).hasSkipped)
	case "no-repeat":
		return n.find(s, (*member).hasRepeated)
	}
	if i, entry = n.find(s, (*member).isAhead); i >= 0 {
		return i, entry
	}
	return n.find(s, (*member).isBehind)
}

// words fills the member, the entry and the key of the harm into a text.
func (n narrator) words(format string) func(engine.Moment) string {
	return func(at engine.Moment) string {
		i, e := n.culprit(at)
		return fmt.Sprintf(format, members[i].Name, e+1, keys[e])
	}
}

// threat is words for a member whose disk is wrong already.
func (n narrator) threat(format string) func(engine.Moment) string {
	return func(at engine.Moment) string {
		i, e := n.culprit(at)
		return kit.Only(isTorn(&stateAt(at, at.Step).members[i], e), n.words(format)(at))
	}
}

func (n narrator) isRestored(at engine.Moment) bool {
	s := stateAt(at, at.Step)
	return n.missingKey(s).Well() && n.repeatedWrite(s).Well() && n.tornCommit(s).Well()
}

func isTorn(r *member, e int) bool { return r.isAhead(e) || r.isBehind(e) }

// tearKind says how the index on a disk has come to differ from its data.
type tearKind int8

const (
	byEarlyIndex tearKind = iota + 1
	byLateIndex
	byDefragmentation
)

// tear returns what has made the disk of the culprit wrong, or 0.
func (n narrator) tear(at engine.Moment) tearKind {
	i, e := n.culprit(at)
	step := kit.Onset(at.Harm, func(step int) bool { return isTorn(&stateAt(at, step).members[i], e) })
	switch {
	case step < 0:
		return 0
	case stateAt(at, step).members[i].isAhead(e):
		return byEarlyIndex
	case kit.Happens(at.Trace, step, "defragment"):
		return byDefragmentation
	}
	return byLateIndex
}

func (n narrator) why(at engine.Moment) string {
	return map[tearKind]string{
		byEarlyIndex:      "A member raises its consistent index before it takes the backend lock. A commit in between stores the index without the write, and a restart trusts it.",
		byLateIndex:       "This version raises the consistent index after the unlock. A commit in between stores the write without the index.",
		byDefragmentation: "A defragmentation commits the open batch without the consistent index, and a restart trusts the old one.",
	}[n.tear(at)]
}

func (n narrator) patch(at engine.Moment) string {
	return map[tearKind]string{
		byEarlyIndex: underOneLock, byLateIndex: underOneLock,
		byDefragmentation: "The fix in 3.5.3 does not cover that. Since 3.5.6 a defragmentation stores the index, too.",
	}[n.tear(at)]
}

func (n narrator) held(at engine.Moment) string {
	s := stateAt(at, at.Step)
	switch i, e := n.culprit(at); {
	case !isTorn(&s.members[i], e) || !kit.Happens(at.Trace, at.Step, "crash") || at.Trace.Event(at.Step).Component != members[i].Name:
		return ""
	case s.members[i].isAhead(e):
		return fmt.Sprintf("when %s crashed with index %d on disk, but not the write of entry %d", members[i].Name, s.members[i].disk.index, e+1)
	default:
		return fmt.Sprintf("when %s crashed with the write of entry %d on disk, but index %d", members[i].Name, e+1, s.members[i].disk.index)
	}
}

func (n narrator) well(at engine.Moment) string {
	if at.Rule != "no-skip" || at.Acts < 0 {
		return "each member writes every key exactly once"
	}
	name := at.Trace.Event(at.Acts).Component
	for i := range n.members {
		crash := kit.NextStep(at.Trace, at.Acts, func(s *state) bool { return s.members[i].isDown })
		if members[i].Name != name || crash < 0 {
			continue
		}
		if next := int(stateAt(at, crash).members[i].disk.index) + 1; next <= n.entries {
			return fmt.Sprintf("%s applies entry %d after its crash, and has every key", name, next)
		}
	}
	return "each member writes every key exactly once"
}

func (n narrator) acts(at engine.Moment, shipped engine.Trace) string {
	if !kit.Happens(at.Trace, at.Step, "commit", "defragment") || !shipped.Steps[at.Step].Happened() {
		return ""
	}
	s, other := stateAt(at, at.Step), engine.StateAt[state](shipped, at.Step)
	for i := range n.members {
		if here, there := s.members[i].disk.index, other.members[i].disk.index; here != there && members[i].Name == at.Trace.Event(at.Step).Component {
			return fmt.Sprintf("%s commits consistent index %d, where it would have committed %d", members[i].Name, here, there)
		}
	}
	return ""
}

func (n narrator) instead(at engine.Moment) string {
	event, s := at.Trace.Event(at.Step), stateAt(at, at.Step)
	for i := range n.members {
		r := &s.members[i]
		if members[i].Name != event.Component || r.isDown || r.phase != idle || int(r.passed) >= n.entries {
			continue
		}
		if next := r.passed + 1; event.Action == "skip" {
			return fmt.Sprintf("%s must apply entry %d, because its consistent index is %d", event.Component, next, r.memory.index)
		} else if r.memory.index >= next && (event.Action == "begin" || event.Action == "write") {
			return fmt.Sprintf("%s will not apply entry %d, because its consistent index is %d", event.Component, next, r.memory.index)
		}
	}
	return ""
}
