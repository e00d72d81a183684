package etcd13766

import (
	"fmt"
	"strings"

	"interleave/engine"
	"interleave/scenarios/kit"
)

// narrator describes how the runs of a setup end. Its methods fill an [engine.Ending].
type narrator struct{ *model }

const underOneLock = "The index rises under the backend lock, together with the write, so a regular commit has both or neither."

func newEnding(setup engine.Setup) engine.Ending {
	n := narrator{newModel(setup)}
	return engine.Ending{
		Synopsis: n.synopsis,
		Rules: []engine.RuleEnding{
			{
				Name:   "no-skip",
				Label:  "write lost",
				Risk:   "a member can lose a write",
				Cause:  n.causeText,
				Held:   n.timingText,
				Patch:  n.patchText,
				Broken: n.failureText("%s skips entry %d, and loses key %s"),
				Threat: n.threatText("%s will skip entry %d, and lose key %s"),
				Effect: kit.Text("The member goes on serving without a key that is committed."),
			},
			{
				Name:   "no-repeat",
				Label:  "written twice",
				Risk:   "a member can repeat a write",
				Cause:  n.causeText,
				Held:   n.timingText,
				Patch:  n.patchText,
				Broken: n.failureText("%s applies entry %d again, and writes key %s twice"),
				Threat: n.threatText("%s will apply entry %d again, and write key %s twice"),
				Effect: kit.Text("The member's revision is higher than its WAL implies."),
			},
			{Name: "all-committed", Label: "key missing", Risk: "a member can miss a key", Threat: kit.Text("a member will never get a key")},
			{
				Name:    "atomic",
				IsCause: true,
				Broken:  n.severalTornText,
				Cause:   n.causeText,
				Held:    n.timingText,
				Patch:   n.patchText,
				Effect:  kit.Text("That can cause a failure if the member crashes before a commit has corrected its disk."),
			},
		},
		IsRestored: n.isRestored,
		Spent:      n.reachedBounds,
		Well:       n.goodEndingText,
		Acts:       n.describeChangeFromUnpatched,
		Instead:    n.describeBlockedEvent,
	}
}

func stateAt(at engine.Moment, step int) *state { return engine.StateAt[state](at.Trace, step) }

// findEntry returns the first member and entry, both counted from 0, that pass a test. The member is
// -1 if none does.
func (n narrator) findEntry(s *state, passes func(*member, int) bool) (i, entry int) {
	for i := range n.memberCount {
		for e := range n.entryCount {
			if passes(&s.members[i], e) {
				return i, e
			}
		}
	}
	return -1, 0
}

// culpritEntry returns the member and the entry for which the property at.Rule is violated.
func (n narrator) culpritEntry(at engine.Moment) (i, entry int) {
	s := stateAt(at, at.Harm)
	switch at.Rule {
	case "no-skip":
		return n.findEntry(s, (*member).hasSkipped)
	case "no-repeat":
		return n.findEntry(s, (*member).hasRepeated)
	}
	i, entry = n.findEntry(s, (*member).isIndexAhead)
	if i >= 0 {
		return i, entry
	}
	return n.findEntry(s, (*member).isIndexBehind)
}

// failureText returns a function that fills the member, the entry and the key of the failure into format.
func (n narrator) failureText(format string) func(engine.Moment) string {
	return func(at engine.Moment) string {
		i, e := n.culpritEntry(at)
		return fmt.Sprintf(format, members[i].Name, e+1, keys[e])
	}
}

// threatText is like failureText, but its function returns "" until the member's disk is wrong.
func (n narrator) threatText(format string) func(engine.Moment) string {
	return func(at engine.Moment) string {
		i, e := n.culpritEntry(at)
		return kit.Only(isTorn(&stateAt(at, at.Step).members[i], e), n.failureText(format)(at))
	}
}

// isTorn reports whether the consistent index on a member's disk is wrong about entry e.
func isTorn(r *member, e int) bool { return r.isIndexAhead(e) || r.isIndexBehind(e) }

// severalTornText returns a clause if the disks of several members are wrong, of which the property would
// name only the first.
func (n narrator) severalTornText(at engine.Moment) string {
	var names []string
	for i := range n.memberCount {
		for e := range n.entryCount {
			if isTorn(&stateAt(at, at.Step).members[i], e) {
				names = append(names, members[i].Name)
				break
			}
		}
	}
	return kit.Only(len(names) > 1, "the consistent index on disk does not match the data on "+strings.Join(names, " and "))
}

// tearKind says how the index on a disk has come to differ from its data.
type tearKind int8

const (
	byEarlyIndex tearKind = iota + 1
	byLateIndex
	byDefragmentation
	byBoth // a defragmentation before a late index has risen
)

// tearCause returns what has made the disk of the culprit wrong, or 0.
func (n narrator) tearCause(at engine.Moment) tearKind {
	i, e := n.culpritEntry(at)
	step := kit.Onset(at.Harm, func(step int) bool { return isTorn(&stateAt(at, step).members[i], e) })
	switch {
	case step < 0:
		return 0
	case stateAt(at, step).members[i].isIndexAhead(e):
		return byEarlyIndex
	case !kit.Happens(at.Trace, step, "defragment"):
		return byLateIndex
	case stateAt(at, step).members[i].memory.consistentIndex > int8(e):
		return byDefragmentation
	}
	return byBoth
}

func (n narrator) causeText(at engine.Moment) string {
	i, _ := n.culpritEntry(at)
	return map[tearKind]string{
		byEarlyIndex:      "A member raises its consistent index before it takes the backend lock. A commit in between stores the index without the write, and a restart trusts it.",
		byLateIndex:       members[i].Name + " runs a version that raises the consistent index after the unlock. A commit in between stores the write without the index.",
		byBoth:            members[i].Name + " raises the consistent index after the unlock. Any commit in between, here a defragmentation, stores the write without the index.",
		byDefragmentation: "A defragmentation commits the open batch without the consistent index, and a restart trusts the old one.",
	}[n.tearCause(at)]
}

func (n narrator) patchText(at engine.Moment) string {
	return map[tearKind]string{
		byEarlyIndex: underOneLock, byLateIndex: underOneLock,
		byBoth:            underOneLock + " That is not enough for a defragmentation, which stores the index only from 3.5.6 on.",
		byDefragmentation: "The patch, which is 3.5.3, does not cover that. Only from 3.5.6 on does a defragmentation store the index.",
	}[n.tearCause(at)]
}

// timingText returns a clause about the crash that made the failure inevitable, or "" if step at.Step is not that
// crash.
func (n narrator) timingText(at engine.Moment) string {
	s := stateAt(at, at.Step)
	switch i, e := n.culpritEntry(at); {
	case !isTorn(&s.members[i], e) || !kit.Happens(at.Trace, at.Step, "crash") || at.Trace.Event(at.Step).Component != members[i].Name:
		return ""
	case s.members[i].isIndexAhead(e):
		index := s.members[i].disk.consistentIndex
		return fmt.Sprintf("when %s crashed with index %d on disk, but not the write of entry %d", members[i].Name, index, e+1)
	default:
		index := s.members[i].disk.consistentIndex
		return fmt.Sprintf("when %s crashed with the write of entry %d on disk, but index %d", members[i].Name, e+1, index)
	}
}

func (n narrator) goodEndingText(at engine.Moment) string {
	if at.Rule != "no-skip" || at.Acts < 0 {
		return "each member writes every key exactly once"
	}
	name := at.Trace.Event(at.Acts).Component
	for i := range n.memberCount {
		crash := kit.NextStep(at.Trace, at.Acts, func(s *state) bool { return s.members[i].isDown })
		if members[i].Name != name || crash < 0 {
			continue
		}
		if next := int(stateAt(at, crash).members[i].disk.consistentIndex) + 1; next <= n.entryCount {
			return fmt.Sprintf("%s applies entry %d after its crash, and has every key", name, next)
		}
	}
	return "each member writes every key exactly once"
}

func (n narrator) describeChangeFromUnpatched(at engine.Moment, unpatched engine.Trace) string {
	if !kit.Happens(at.Trace, at.Step, "commit", "defragment") || !unpatched.Steps[at.Step].Happened() {
		return ""
	}
	s := stateAt(at, at.Step)
	other := engine.StateAt[state](unpatched, at.Step)
	for i := range n.memberCount {
		here, there := s.members[i].disk.consistentIndex, other.members[i].disk.consistentIndex
		if here != there && members[i].Name == at.Trace.Event(at.Step).Component {
			isAtSameEntry := s.members[i].appliedIndex == other.members[i].appliedIndex // or else the runs have parted before
			contrast := kit.Only(isAtSameEntry, fmt.Sprintf(", where it would have committed %d", there))
			return fmt.Sprintf("%s commits consistent index %d", members[i].Name, here) + contrast
		}
	}
	return ""
}

func (n narrator) describeBlockedEvent(at engine.Moment) string {
	event := at.Trace.Event(at.Step)
	s := stateAt(at, at.Step)
	for i := range n.memberCount {
		r := &s.members[i]
		if members[i].Name != event.Component || r.isDown || r.phase != idle || int(r.appliedIndex) >= n.entryCount {
			continue
		}
		if next := r.appliedIndex + 1; event.Action == "skip" {
			return fmt.Sprintf("%s must apply entry %d, because its consistent index is %d", event.Component, next, r.memory.consistentIndex)
		} else if r.memory.consistentIndex >= next && (event.Action == "begin" || event.Action == "write") {
			return fmt.Sprintf("%s need not apply entry %d, because its consistent index is %d", event.Component, next, r.memory.consistentIndex)
		}
	}
	return ""
}
