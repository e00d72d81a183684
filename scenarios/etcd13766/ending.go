package etcd13766

import (
	"fmt"

	"interleave/engine"
	"interleave/scenarios/kit"
)

// narrator words how the runs of a setup end.
type narrator struct{ *model }

const (
	indexFirst   = "A member raises its consistent index before it takes the backend lock. A commit in between stores the index without the write, and a restart trusts it."
	underOneLock = "The index rises under the backend lock, together with the write, so a commit has both or neither."
)

func ending(u engine.Setup) engine.Ending {
	n := narrator{newModel(u)}
	return engine.Ending{
		Rules: []engine.RuleEnding{
			{Name: "no-skip", Label: "write lost", Cause: kit.Text(indexFirst), Held: n.held, Patch: kit.Text(underOneLock),
				Broken: n.words((*member).hasSkipped, "%s skips entry %d, and loses key %s"), Threat: n.words((*member).hasSkipped, "%s will skip entry %d, and lose key %s"),
				Effect: kit.Text("The member goes on serving without a key that the others have.")},
			{Name: "no-repeat", Label: "written twice", Cause: n.why, Held: n.held, Patch: n.patch,
				Broken: n.words((*member).hasRepeated, "%s applies entry %d again, and writes key %s twice"),
				Threat: n.words((*member).hasRepeated, "%s will apply entry %d again, and write key %s twice"),
				Effect: kit.Text("The member's revision is higher than that of the others from then on.")},
			{Name: "all-committed", Label: "key missing", Threat: kit.Text("a member will never get a key")},
			{Name: "atomic", IsCause: true, Cause: n.why, Held: n.held, Patch: n.patch,
				Effect: kit.Text("The next commit puts that right, unless the member crashes first.")},
		},
		IsRestored: n.isRestored, Well: n.well, Acts: n.acts, Instead: n.instead,
		Healed: kit.Text("A member applied an entry wrongly. A crash has undone that, and each member has every key once."),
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

// words fills the member, the entry and the key of the harm into a text.
func (n narrator) words(isHarmed func(*member, int) bool, format string) func(engine.Moment) string {
	return func(at engine.Moment) string {
		i, e := n.find(stateAt(at, at.Harm), isHarmed)
		return fmt.Sprintf(format, members[i].Name, e+1, keys[e])
	}
}

func (n narrator) isRestored(at engine.Moment) bool {
	s := stateAt(at, at.Step)
	return n.missingKey(s).Well() && n.repeatedWrite(s).Well() && n.tornCommit(s).Well()
}

func isTorn(r *member, e int) bool { return r.isAhead(e) || r.isBehind(e) || r.hasRepeated(e) }

// tear returns the version of the member whose disk is wrong, and whether its index is ahead of its data.
func (n narrator) tear(at engine.Moment) (v version, isAhead bool) {
	s := stateAt(at, at.Harm)
	i, e := n.find(s, isTorn)
	return n.versions[i], s.members[i].isAhead(e)
}

func (n narrator) why(at engine.Moment) string {
	switch v, isAhead := n.tear(at); {
	case isAhead:
		return indexFirst
	case v.raisesIndex == afterUnlock:
		return "This version raises the consistent index after the unlock. A commit in between stores the write without the index."
	}
	return "A defragmentation commits the open batch without the consistent index, and a restart trusts the old one."
}

func (n narrator) patch(at engine.Moment) string {
	if v, isAhead := n.tear(at); isAhead || v.raisesIndex == afterUnlock {
		return underOneLock
	}
	return "The fix in 3.5.3 does not cover that. Since 3.5.6 a defragmentation stores the index, too."
}

func (n narrator) held(at engine.Moment) string {
	s := stateAt(at, at.Step)
	switch i, e := n.find(s, isTorn); {
	case i < 0 || !s.members[i].isDown:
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
		if members[i].Name == name && kit.FirstStep(at.Trace, func(s *state) bool { return s.members[i].isDown }) > at.Acts {
			return fmt.Sprintf("%s applies entry %d after its crash, and has every key", name, stateAt(at, at.Acts).members[i].disk.index+1)
		}
	}
	return "each member writes every key exactly once"
}

func (n narrator) acts(at engine.Moment, shipped engine.Trace) string {
	s, other := stateAt(at, at.Step), engine.StateAt[state](shipped, at.Step)
	for i := range n.members {
		if here, there := s.members[i].disk.index, other.members[i].disk.index; here != there {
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
