package recorded

import (
	"slices"

	"interleave/engine/scene"
	"interleave/engine/value"
)

// Limits of one tree. They never hide something that has changed.
const (
	maxMembers   = 32  // of one value
	maxFreeSlots = 12  // a sequence is padded with empty slots up to this length
	maxOpenLines = 4   // lines of unchanged members; further members are folded
	maxTreeNodes = 400 // beyond this, a value that has not changed is shown only as a summary
)

// treeBuilder lays out the value of one place.
type treeBuilder struct {
	*processLayout
	nodes int
}

// buildTree lays out a member. level counts the open values around it.
func (b *treeBuilder) buildTree(m memberPair, f *form, level int) scene.Tree {
	b.nodes++
	v := m.shownValue()
	t := scene.Tree{Layout: f.chooseLayout(v), Change: m.changeKind()}
	if t.Change == scene.Replaced {
		t.Was, _ = m.summarizeBothSides(maxSummary)
	}
	if t.Layout == scene.Leaf || b.nodes > maxTreeNodes && t.Change != scene.ChangedInside {
		t.Layout = scene.Leaf
		_, t.Text = memberPair{before: m.before, after: v}.summarizeBothSides(leafTextLimit(v))
		return t
	}
	if t.Change != scene.ChangedInside {
		m.before = v
		m.after = v
	}
	members := pairMembers(m.before, m.after)
	hasChanged := func(i int) bool { return members[i].changeKind() != scene.Unchanged }
	from, to := visibleMemberRange(len(members), t.Layout == scene.Sequence, hasChanged)
	for _, inner := range members[from:to] {
		t.Members = append(t.Members, b.buildMember(inner, f.memberForm(inner.key.Text), t.Layout, level+1))
	}
	t.More = len(members) - to
	if from > 0 {
		t.Members[0].Skipped = from
	}
	if t.Layout == scene.Sequence {
		slot := f.memberForm("")
		t.Width, t.Lines = slot.boxSize(!slot.isShort() && slot.isFolded(t.Layout, level+1))
		t.Free = max(0, min(f.longest, maxFreeSlots, unfoldedMemberLimit(t, f))-len(members))
	}
	foldUnchangedMembers(&t, unfoldedMemberLimit(t, f))
	return t
}

func leafTextLimit(v value.Value) int {
	if v.HasMembers() {
		return maxSummary
	}
	return maxLeaf
}

// buildMember lays out a member of a value with a layout: as one text, folded or open.
func (b *treeBuilder) buildMember(m memberPair, f *form, parent scene.Layout, level int) scene.Tree {
	var t scene.Tree
	switch v := m.shownValue(); {
	case v.HasMembers() && f.depth > 0 && parent != scene.Fields && f.isShort():
		t = scene.Tree{Change: m.changeKind(), Text: summarizeValue(v, maxSummary)}
		if t.Change == scene.ChangedInside || t.Change == scene.Replaced {
			t.Change = scene.Replaced
			t.Was = summarizeValue(m.before, maxSummary)
		}
	case len(v.Items) > 0 && f.isFolded(parent, level):
		t = b.buildTree(m, f, 0)
		if t.Layout != scene.Leaf {
			t.Folds = true
			t.Open = t.Change != scene.Unchanged && t.Change != scene.Removed
			t.Text = summarizeValue(v, maxSummary)
			if parent == scene.Sequence {
				t.Text = previewRecord(v)
			}
		}
	default:
		t = b.buildTree(m, f, level)
	}
	if m.key.Kind != value.None {
		t.Key = summarizeMembers(m.key, maxEditText)
	}
	return t
}

// visibleMemberRange returns which of n members are shown. By default these are the first members, or the last if
// prefersEnd is set. The range moves if it would hide the first member that has changed.
func visibleMemberRange(n int, prefersEnd bool, hasChanged func(i int) bool) (from, to int) {
	if n <= maxMembers {
		return 0, n
	}
	if prefersEnd {
		from = n - maxMembers
	}
	for i := range n {
		if hasChanged(i) {
			if i < from || i >= from+maxMembers {
				from = min(max(0, i-maxMembers/4), n-maxMembers)
			}
			break
		}
	}
	return from, from + maxMembers
}

// buildMessageTree lays out the messages that one node shows of a channel, with those that have
// just gone.
func (b *treeBuilder) buildMessageTree(before, after []channelMessage, f *form) scene.Tree {
	const maxReserved = 3
	t := scene.Tree{Layout: scene.Mail, Lines: min(f.longest, maxReserved)}
	type marked struct {
		channelMessage
		change scene.Change
	}
	var all []marked
	came := subtractMessages(after, before)
	for _, l := range subtractMessages(before, after) {
		all = append(all, marked{l, scene.Removed})
	}
	for _, l := range subtractMessages(after, came) {
		all = append(all, marked{l, scene.Unchanged})
	}
	for _, l := range came {
		all = append(all, marked{l, scene.Added})
	}
	if slices.ContainsFunc(all, func(m marked) bool { return m.change != scene.Unchanged }) {
		t.Change = scene.ChangedInside
	}
	if len(all) > maxMembers { // put the changed messages last, so that the limit does not hide them
		slices.SortStableFunc(all, func(a, b marked) int { return int(min(a.change, scene.Added) - min(b.change, scene.Added)) })
	}
	from, to := visibleMemberRange(len(all), true, func(i int) bool { return all[i].change != scene.Unchanged })
	var visible []channelMessage
	for _, l := range all[from:to] {
		visible = append(visible, l.channelMessage)
	}
	captions := captionsApart(visible, maxSummary)
	for i, l := range all[from:to] {
		item := b.buildTree(memberPair{before: l.body, after: l.body}, f.memberForm(""), 0)
		item.Folds = item.Layout != scene.Leaf
		item.Change = l.change
		item.Text = captions[i]
		item.Route = l.routeText()
		item.Copies = l.copies
		item.From = b.processKey(l.from)
		t.Members = append(t.Members, item)
	}
	t.More = len(all) - to
	if from > 0 {
		t.Members[0].Skipped = from
	}
	foldUnchangedMembers(&t, maxReserved)
	return t
}

// slotsInLine returns how many slots of a width in letters stand side by side in a node.
func slotsInLine(width int) int {
	size, _ := slices.BinarySearch([]int{2, 5, 9, 13}, width)
	return [...]int{6, 4, 3, 2, 1}[size]
}

// unfoldedMemberLimit returns how many unchanged members of a value are shown before the others
// fold.
func unfoldedMemberLimit(t scene.Tree, f *form) int {
	switch member := f.memberForm(""); t.Layout {
	case scene.Sequence:
		return max(2, maxOpenLines/max(1, t.Lines)) * slotsInLine(t.Width)
	case scene.Group, scene.Pairs:
		if member.isShort() {
			return maxOpenLines * slotsInLine(member.width)
		}
		return maxOpenLines
	}
	if f.fields != nil { // the fields of a record are no list
		return maxMembers
	}
	return 2 * maxOpenLines
}

// foldUnchangedMembers folds away the unchanged members that do not fit into room, which is a number of members. A
// sequence or a list of messages keeps its last members visible, and other values keep their first.
func foldUnchangedMembers(t *scene.Tree, room int) {
	if len(t.Members) <= room+1 { // the fold takes a line, too
		return
	}
	for _, m := range t.Members {
		if m.Change != scene.Unchanged {
			room--
		}
	}
	for i := range t.Members {
		if t.Layout == scene.Sequence || t.Layout == scene.Mail {
			i = len(t.Members) - 1 - i
		}
		if m := &t.Members[i]; m.Change == scene.Unchanged {
			m.Tucked = room <= 0
			room--
		}
	}
}
