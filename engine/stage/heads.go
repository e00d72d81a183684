package stage

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/scene"
)

// nameSlots derives from the places of a column at step 0 what stands above its slots. Slots whose
// texts count from 1 are a log. Others are named by the model, or by the texts or second lines that
// all replicas share.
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
	if names = sharedNames(places, func(item scene.Item) string { return item.Text }); names == nil {
		names = sharedNames(places, func(item scene.Item) string { return item.Sub })
	}
	return false, names
}

// cutGroup divides one of a place's Heads. If it has two lines, the first names the group of its slot.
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

// isUnnumbered reports whether a slot has another text than its position. An empty slot may have none.
func isUnnumbered(p scene.Place) bool {
	for i, item := range p.Items {
		if item.Text != strconv.Itoa(i+1) && (item.Text != "" || item.Look != scene.Absent) {
			return true
		}
	}
	return false
}

// sharedNames returns a text of each slot, if all places have the same one there and it tells the
// slots apart.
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

// A head stands above one slot of all replicas.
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

// entryHead returns what the replicas that hold entry i of a log agree on. If none holds it, that
// is what all expect there.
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
	switch {
	case name == "":
	case item.Sub == name:
		item.Sub, item.Term = "", ""
	case item.Text == name:
		item.Text, item.Sub = cmp.Or(item.Sub, looks[item.Look].words, "present"), ""
	case item.Sub != "" && strings.HasSuffix(name, " "+item.Text):
		item.Text, item.Sub = item.Sub, ""
	}
	return item
}

// commonHint returns the hint of some places if they all have the same one.
func commonHint(places []scene.Place) string {
	return textIf(!slices.ContainsFunc(places, func(p scene.Place) bool { return p.Hint != places[0].Hint }), places[0].Hint)
}

// findHintedSlot returns the slot that shows the hint of p as its second line, or -1. That is a cause
// whose own second line only repeats its head.
func findHintedSlot(p scene.Place) int {
	return slices.IndexFunc(p.Items, func(item scene.Item) bool { return item.Flag == scene.Cause && slices.Contains(p.Heads, item.Sub) })
}

// nameInTwoLines divides the name of a head so that the longer line is as short as it can be. A single word stays whole.
func (h head) nameInTwoLines() []string {
	var pieces []string
	for _, piece := range splitIdentifiers(h.name) {
		pieces = slices.AppendSeq(pieces, strings.SplitAfterSeq(piece, " "))
	}
	lines, longest := []string{h.name}, TextWidth(h.name)
	for i := 1; i < len(pieces); i++ {
		first, second := strings.Join(pieces[:i], ""), strings.Join(pieces[i:], "")
		if width := max(TextWidth(first), TextWidth(second)); width < longest {
			lines, longest = []string{first, second}, width
		}
	}
	return lines
}
