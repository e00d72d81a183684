package replicas

import (
	"slices"

	"interleave/engine/scene"
)

// Relation says how replicas compare. A greater value is more serious.
type Relation int8

// The relations.
const (
	Uncompared Relation = iota // fewer than two replicas count, or they differ only in answers from before a recovery
	Same
	SameData // only the cells differ, such as cached and not cached; that may or may not matter
	Differs  // the model does not say whether that is lag or divergence
	Lags     // the content agrees as far as both have come
	Damaged  // by a fault
	Conflict // entries differ that not all have committed, which the protocol may still repair
	Diverged // the content differs at a position that both have reached
)

// Agrees reports whether no replica is known to hold other data than the rest.
func (r Relation) Agrees() bool { return r <= SameData }

// Column is the comparison of one place. Steps share columns, so callers must not modify one.
type Column struct {
	Key, Title string
	Relation   Relation   // the gravest one among the slots and the indexes
	Slots      []Relation // by item; Uncompared where there is nothing to mark

	names        []string // the replicas that Relation is about: those that lag, are damaged or claim too much
	leftOut      []string // the replicas that are not compared
	unit         [2]string
	isUnordered  bool   // the entries have no order, as with chunks
	lacking      int    // the total number of entries that the lagging replicas lack
	hasCommonGap bool   // some entry is missing on all replicas; lacking does not count it
	behind       string // the [scene.Progress] in which they lag, if they lack no entries
}

// noSlot stands for a finding about a place as a whole.
const noSlot = -1

// note records a relation in a slot. name is the replica concerned, or "".
func (c *Column) note(relation Relation, slot int, name string) {
	if slot != noSlot && slot < len(c.Slots) {
		c.Slots[slot] = max(c.Slots[slot], relation)
	}
	if relation > c.Relation {
		c.Relation = relation
		c.names = nil
	}
	if relation == c.Relation && name != "" && !slices.Contains(c.names, name) {
		c.names = append(c.names, name)
	}
}

func compareColumn(all []member, diverged []divergence) Column {
	c := Column{Key: all[0].ID(), Title: all[0].Title}
	var members []member
	for _, m := range all {
		if m.isLeftOut() {
			c.leftOut = append(c.leftOut, m.name)
		} else {
			members = append(members, m)
		}
	}
	counts := func(node string) bool {
		return slices.ContainsFunc(members, func(m member) bool { return m.node == node })
	}
	diverged = slices.DeleteFunc(slices.Clone(diverged), func(d divergence) bool { return d.place != c.Key || !counts(d.a) || !counts(d.b) })
	isPast := len(diverged) > 0 && !slices.ContainsFunc(diverged, func(d divergence) bool { return !d.isPast })
	if len(members) < 2 || isPast {
		return c
	}
	c.Relation = Same
	c.Slots = make([]Relation, len(members[0].Items))
	if slices.ContainsFunc(members, func(m member) bool { return m.Data == nil }) {
		c.noteUnlikeItems(members, Differs)
		c.noteUnlikeMarks(members, Differs)
		return c
	}
	// If some replicas have indexes, a replica without any only votes, so only its entries are compared.
	working := slices.DeleteFunc(slices.Clone(members), func(m member) bool { return len(m.Data.Progress) == 0 })
	c.unit = members[0].Data.Unit
	c.isUnordered = len(working) == 0
	if c.isUnordered {
		working = members
	}
	for _, m := range members {
		c.compareContent(m, members)
	}
	if c.Relation == Same {
		c.compareProgress(working)
	}
	if data := members[0].Data; c.Relation == Same && data.Kind == scene.Counters && data.Counts == nil {
		c.noteUnlikeItems(members, Differs) // without numbers, nobody knows who lags
	}
	if c.Relation == Same {
		c.noteUnlikeItems(working, SameData)
		c.noteUnlikeMarks(working, SameData)
	}
	for _, d := range diverged {
		if !d.isPast {
			c.note(Diverged, d.slot, "")
		}
	}
	if members[0].Data.Kind == scene.Store {
		c.noteUnlikeItems(members, SameData)
	}
	return c
}

// compareContent records the slots in which m lags behind the other members, conflicts with them, or is damaged.
func (c *Column) compareContent(m member, members []member) {
	switch m.Data.Kind {
	case scene.Entries:
		c.compareEntries(m, members)
	case scene.Store:
		c.compareStore(m, members)
	case scene.Counters:
		c.compareCounters(m, members)
	}
	for _, slot := range m.Data.Damaged {
		c.note(Damaged, slot, m.name)
	}
}

func (c *Column) compareEntries(m member, members []member) {
	for slot := range slotCount(members) {
		own := valueAt(m.Data.Content, slot)
		holdsAnother := func(other member) bool {
			theirs := valueAt(other.Data.Content, slot)
			return theirs != "" && theirs != own
		}
		switch {
		case !slices.ContainsFunc(members, holdsAnother):
			c.hasCommonGap = c.hasCommonGap || own == ""
		case own == "":
			c.note(Lags, slot, m.name)
			c.lacking++
		default:
			c.note(Conflict, slot, "")
		}
	}
}

// compareStore notes the slots in which m lags behind a member with a higher position. It skips slots that are
// drawn alike: two empty caches are the same, whatever data lies behind them.
func (c *Column) compareStore(m member, members []member) {
	for _, other := range members {
		if m.Data.Position >= other.Data.Position {
			continue
		}
		for slot := range slotCount(members) {
			if valueAt(m.Data.Content, slot) != valueAt(other.Data.Content, slot) && !lookAlike(m, other, slot) {
				c.note(Lags, slot, m.name)
			}
		}
	}
}

func (c *Column) compareCounters(m member, members []member) {
	for _, other := range members {
		for slot := range slotCount(members) {
			if valueAt(m.Data.Counts, slot) < valueAt(other.Data.Counts, slot) {
				c.note(Lags, slot, m.name)
			}
		}
		if m.Data.Overstates && !other.Data.Overstates {
			c.note(Diverged, noSlot, m.name)
		}
	}
}

// compareProgress notes who lags in the first index that differs.
func (c *Column) compareProgress(members []member) {
	for i, progress := range members[0].Data.Progress {
		hasLostIndex := func(m member) bool { return m.isDown && (progress.Volatile || valueAt(m.Data.Progress, i).Volatile) }
		counted := slices.DeleteFunc(slices.Clone(members), hasLostIndex)
		furthest := 0
		for _, m := range counted {
			furthest = max(furthest, valueAt(m.Data.Progress, i).Index)
		}
		for _, m := range counted {
			for slot := valueAt(m.Data.Progress, i).Index; slot < furthest; slot++ {
				c.note(Lags, slot, m.name)
			}
		}
		if c.Relation == Lags {
			c.behind = progress.Behind
			return
		}
	}
}

// noteUnlikeItems gives a relation to the slots that do not look alike on all members.
func (c *Column) noteUnlikeItems(members []member, relation Relation) {
	for _, m := range members[1:] {
		for slot := range max(len(m.Items), len(members[0].Items)) {
			if !lookAlike(members[0], m, slot) {
				c.note(relation, slot, "")
			}
		}
	}
}

func (c *Column) noteUnlikeMarks(members []member, relation Relation) {
	endAlike := func(a, b scene.Mark) bool { return a.Through == b.Through }
	for _, m := range members[1:] {
		if !slices.EqualFunc(labelledMarks(m.Marks), labelledMarks(members[0].Marks), endAlike) {
			c.note(relation, noSlot, "")
		}
	}
}

func lookAlike(a, b member, slot int) bool {
	x, y := valueAt(a.Items, slot), valueAt(b.Items, slot)
	if x.Look == scene.Absent {
		return y.Look == scene.Absent
	}
	return x.Look == y.Look && x.Text == y.Text && trimRemark(x.Sub) == trimRemark(y.Sub)
}

// slotCount returns the length of the longest data. A shorter list has nothing in the remaining slots.
func slotCount(members []member) (count int) {
	for _, m := range members {
		count = max(count, len(m.Data.Content), len(m.Data.Counts))
	}
	return count
}

// valueAt returns the zero value beyond the end of a list.
func valueAt[T any](list []T, i int) (value T) {
	if i < len(list) {
		return list[i]
	}
	return value
}

// labelledMarks leaves out the marks that are only a sentence, which not every replica has.
func labelledMarks(marks []scene.Mark) []scene.Mark {
	isSentence := func(m scene.Mark) bool { return m.Label == "" && m.Sentence != "" }
	if !slices.ContainsFunc(marks, isSentence) {
		return marks
	}
	return slices.DeleteFunc(slices.Clone(marks), isSentence)
}
