package diagram

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/render/textwidth"
	"interleave/engine/scene"
)

// nameSlots decides what is written above the slots of a column, given its places at step 0. If the slots read 1, 2,
// 3 and so on, the column is a log. Otherwise the names are the model's Heads, or else the texts or second lines
// that are equal on all replicas.
func nameSlots(places []scene.Place) (isLog bool, names []string) {
	first := places[0]
	hasOtherLength := func(p scene.Place) bool { return len(p.Items) != len(first.Items) }
	switch {
	case first.Shape != scene.Slots || first.Rows > 1 || slices.ContainsFunc(places, hasOtherLength):
		return false, nil
	case len(first.Heads) == len(first.Items):
		for _, h := range first.Heads {
			_, name := cutGroup(h)
			names = append(names, name)
		}
		return false, names
	case len(first.Items) < 2:
		return false, nil
	case !slices.ContainsFunc(places, isUnnumbered):
		return true, nil
	}
	names = sharedNames(places, func(item scene.Item) string { return item.Text })
	if names == nil {
		names = sharedNames(places, func(item scene.Item) string { return item.Sub })
	}
	return false, names
}

// cutGroup splits an entry of [scene.Place.Heads] into a group and a name. The first of two lines is the group. An
// entry of one line has no group.
func cutGroup(text string) (group, name string) {
	if group, name, ok := strings.Cut(text, "\n"); ok {
		return group, name
	}
	return "", text
}

// A slotGroup is some neighbouring slots under one name, such as the chunks of a block.
type slotGroup struct {
	name  string
	slots int
}

// slotGroups returns the groups of a column, or nil unless each slot has one.
func (c *column) slotGroups() (groups []slotGroup) {
	for _, h := range c.Heads {
		name, _ := cutGroup(h)
		if name == "" {
			return nil
		}
		if groups == nil || groups[len(groups)-1].name != name {
			groups = append(groups, slotGroup{name: name})
		}
		groups[len(groups)-1].slots++
	}
	return groups
}

// isUnnumbered reports whether the text of some slot of p differs from its position, counted from 1. An empty slot
// without a text does not count.
func isUnnumbered(p scene.Place) bool {
	for i, item := range p.Items {
		if item.Text != strconv.Itoa(i+1) && (item.Text != "" || item.Look != scene.Absent) {
			return true
		}
	}
	return false
}

// sharedNames returns textOf for each slot, to be used as its name. It returns nil unless all places have the same
// texts, and each slot's text is unique and not empty.
func sharedNames(places []scene.Place, textOf func(scene.Item) string) (names []string) {
	for i, item := range places[0].Items {
		name := textOf(item)
		isOther := func(p scene.Place) bool { return textOf(p.Items[i]) != name }
		if name == "" || name == engine.Empty || slices.Contains(names, name) || slices.ContainsFunc(places, isOther) {
			return nil
		}
		names = append(names, name)
	}
	return names
}

// A head is the text above one slot of a column, such as "3 DeleteBucket". All replicas share it.
type head struct{ number, name string }

func (h head) String() string { return strings.TrimSpace(h.number + " " + h.name) }

// heads returns the heads of a column in this state. isHidden selects the items that they must not
// give away.
func (c *column) heads(isHidden func(scene.Place, scene.Item) bool) (all []head) {
	for _, name := range c.slotNames {
		all = append(all, head{name: name})
	}
	for i := 0; c.isLog && i < len(c.Items); i++ {
		var entries []scene.Item
		for _, p := range c.places {
			if p != nil && i < len(p.Items) && !isHidden(*p, p.Items[i]) {
				entries = append(entries, p.Items[i])
			}
		}
		all = append(all, entryHead(i, entries))
	}
	return all
}

// entryHead returns the head above entry i of a log: the number and the name, as far as the replicas that hold the
// entry agree on them. If no replica holds it, the head shows what they all expect there.
func entryHead(i int, entries []scene.Item) head {
	if held := slices.DeleteFunc(slices.Clone(entries), isAbsent); len(held) > 0 {
		entries = held
	}
	if len(entries) == 0 {
		return head{number: strconv.Itoa(i + 1)}
	}
	h := head{entries[0].Text, entries[0].Sub}
	for _, other := range entries[1:] {
		h = head{textIf(other.Text == h.number, h.number), textIf(other.Sub == h.name, h.name)}
	}
	return h
}

func isAbsent(item scene.Item) bool { return item.Look == scene.Absent }

// withoutHead returns an item without the texts that its head says already.
func withoutHead(item scene.Item, name string) scene.Item {
	if name == "" {
		return item
	}
	switch {
	case item.Sub == name:
		item.Sub = ""
		item.Term = ""
	case item.Text == name:
		item.Text = cmp.Or(item.Sub, looks[item.Look].words, "present")
		item.Sub = ""
	case item.Sub != "" && strings.HasSuffix(name, " "+item.Text):
		item.Text = item.Sub
		item.Sub = ""
	}
	return item
}

// commonHint returns the hint of some places if they all have the same one.
func commonHint(places []scene.Place) string {
	return textIf(!slices.ContainsFunc(places, func(p scene.Place) bool { return p.Hint != places[0].Hint }), places[0].Hint)
}

// findHintedSlot returns the index of the slot that shows the hint of p as its second line, or -1. Such a slot is
// flagged as a cause, and its own second line would only repeat a head.
func findHintedSlot(p scene.Place) int {
	return slices.IndexFunc(p.Items, func(item scene.Item) bool { return item.Flag == scene.Cause && slices.Contains(p.Heads, item.Sub) })
}

// nameInTwoLines divides the name of a head so that the longer line is as short as it can be. A single word stays whole.
func (h head) nameInTwoLines() []string {
	var pieces []string
	for _, piece := range textwidth.SplitIdentifiers(h.name) {
		pieces = slices.AppendSeq(pieces, strings.SplitAfterSeq(piece, " "))
	}
	lines := []string{h.name}
	longest := textwidth.Of(h.name)
	for i := 1; i < len(pieces); i++ {
		first := strings.Join(pieces[:i], "")
		second := strings.Join(pieces[i:], "")
		if width := max(textwidth.Of(first), textwidth.Of(second)); width < longest {
			lines = []string{first, second}
			longest = width
		}
	}
	return lines
}
