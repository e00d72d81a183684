package draw

import (
	"slices"

	"interleave/engine/recorded/internal/infer"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/scene/nested"
	"interleave/engine/value"
)

// Limits of one tree. They never hide something that has changed.
const (
	maxMembers   = 32  // of one value
	maxFreeSlots = 12  // a sequence is padded with empty slots up to this length
	maxOpenLines = 4   // lines of unchanged members; further members are folded
	maxTreeNodes = 400 // beyond this, a value that has not changed is shown only as a summary
)

// treeBuilder lays out one value in a node of the picture, such as the log of s1.
type treeBuilder struct {
	*Drawer
	nodes int
}

// buildTree lays out a member. level counts the open values around it.
func (b *treeBuilder) buildTree(m trace.MemberPair, f *form, level int) nested.Tree {
	b.nodes++
	v := shownValue(m)
	t := nested.Tree{Layout: f.chooseLayout(v), Change: changeKind(m)}
	if t.Change == nested.Replaced {
		t.Was, _ = summarizeBothSides(m, trace.MaxSummary)
	}
	isSummarized := b.nodes > maxTreeNodes && t.Change != nested.ChangedInside
	if t.Layout == nested.Leaf || isSummarized {
		t.Layout = nested.Leaf
		_, t.Text = summarizeBothSides(trace.MemberPair{Before: m.Before, After: v}, leafTextLimit(v))
		return t
	}
	if t.Change != nested.ChangedInside {
		m.Before = v
		m.After = v
	}
	members := trace.PairMembers(m.Before, m.After)
	hasChanged := func(i int) bool { return changeKind(members[i]) != nested.Unchanged }
	from, to := visibleMemberRange(len(members), t.Layout == nested.Sequence, hasChanged)
	for _, inner := range members[from:to] {
		t.Members = append(t.Members, b.buildMember(inner, f.memberForm(inner.Key.Text), t.Layout, level+1))
	}
	t.More = len(members) - to
	if from > 0 {
		t.Members[0].Skipped = from
	}
	if t.Layout == nested.Sequence {
		slot := f.memberForm("")
		folds := !slot.isShort() && slot.isFolded(t.Layout, level+1)
		t.Width, t.Lines = slot.boxSize(folds)
		// Empty slots keep room for the longest that the sequence gets, within the limits.
		slots := min(f.longest, maxFreeSlots, unfoldedMemberLimit(t, f))
		t.Free = max(0, slots-len(members))
	}
	foldUnchangedMembers(&t, unfoldedMemberLimit(t, f))
	return t
}

func leafTextLimit(v value.Value) int {
	if v.HasMembers() {
		return trace.MaxSummary
	}
	return trace.MaxLeaf
}

// buildMember lays out a member in one of three ways: as one text, as a folded tree, or as an open
// tree. parent is the layout of the value that contains it.
func (b *treeBuilder) buildMember(m trace.MemberPair, f *form, parent nested.Layout, level int) nested.Tree {
	var t nested.Tree
	v := shownValue(m)
	isShortCollection := v.HasMembers() && f.depth > 0 && f.isShort() // such as <<1, 2>>; a word has depth 0
	switch {
	case isShortCollection && parent != nested.Fields:
		t = nested.Tree{Change: changeKind(m), Text: trace.SummarizeValue(v, trace.MaxSummary)}
		if t.Change == nested.ChangedInside || t.Change == nested.Replaced {
			t.Change = nested.Replaced
			t.Was = trace.SummarizeValue(m.Before, trace.MaxSummary)
		}
	case len(v.Items) > 0 && f.isFolded(parent, level):
		t = b.buildTree(m, f, 0)
		if t.Layout != nested.Leaf {
			t.Folds = true
			t.Open = t.Change != nested.Unchanged && t.Change != nested.Removed
			t.Text = trace.SummarizeValue(v, trace.MaxSummary)
			if parent == nested.Sequence {
				t.Text = previewRecord(v)
			}
		}
	default:
		t = b.buildTree(m, f, level)
	}
	if m.Key.Kind != value.None {
		t.Key = trace.SummarizeMembers(m.Key, trace.MaxEditText)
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
				const lead = maxMembers / 4 // members shown before the changed one
				from = max(0, i-lead)
				from = min(from, n-maxMembers)
			}
			break
		}
	}
	return from, from + maxMembers
}

// buildMessageTree lays out the messages of a channel that are drawn in one node. Those that the
// step has removed are still listed, marked as removed.
func (b *treeBuilder) buildMessageTree(before, after []infer.Message, f *form) nested.Tree {
	const maxReserved = 3
	t := nested.Tree{Layout: nested.Mail, Lines: min(f.longest, maxReserved)}
	type marked struct {
		infer.Message
		change nested.Change
	}
	var all []marked
	came := infer.SubtractMessages(after, before)
	for _, l := range infer.SubtractMessages(before, after) {
		all = append(all, marked{l, nested.Removed})
	}
	for _, l := range infer.SubtractMessages(after, came) {
		all = append(all, marked{l, nested.Unchanged})
	}
	for _, l := range came {
		all = append(all, marked{l, nested.Added})
	}
	if slices.ContainsFunc(all, func(m marked) bool { return m.change != nested.Unchanged }) {
		t.Change = nested.ChangedInside
	}
	if len(all) > maxMembers { // put the changed messages last, so that the limit does not hide them
		rank := func(m marked) int {
			if m.change == nested.Unchanged {
				return 0
			}
			return 1
		}
		slices.SortStableFunc(all, func(a, b marked) int { return rank(a) - rank(b) })
	}
	from, to := visibleMemberRange(len(all), true, func(i int) bool { return all[i].change != nested.Unchanged })
	var visible []infer.Message
	for _, l := range all[from:to] {
		visible = append(visible, l.Message)
	}
	captions := infer.CaptionsApart(visible, trace.MaxSummary)
	for i, l := range all[from:to] {
		item := b.buildTree(trace.MemberPair{Before: l.Body, After: l.Body}, f.memberForm(""), 0)
		item.Folds = item.Layout != nested.Leaf
		item.Change = l.change
		item.Text = captions[i]
		item.Route = l.RouteText()
		item.Copies = l.Copies
		item.From = b.ProcessKey(l.From)
		t.Members = append(t.Members, item)
	}
	t.More = len(all) - to
	if from > 0 {
		t.Members[0].Skipped = from
	}
	foldUnchangedMembers(&t, maxReserved)
	return t
}

// slotsInLine returns how many slots fit side by side in a node, if each is width letters wide.
func slotsInLine(width int) int {
	switch {
	case width <= 2:
		return 6
	case width <= 5:
		return 4
	case width <= 9:
		return 3
	case width <= 13:
		return 2
	}
	return 1
}

// unfoldedMemberLimit returns how many unchanged members of a value are shown before the others
// fold.
func unfoldedMemberLimit(t nested.Tree, f *form) int {
	switch member := f.memberForm(""); t.Layout {
	case nested.Sequence:
		linesPerSlot := max(1, t.Lines)
		rows := max(2, maxOpenLines/linesPerSlot)
		return rows * slotsInLine(t.Width)
	case nested.Group, nested.Pairs:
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
func foldUnchangedMembers(t *nested.Tree, maxMembers int) {
	if len(t.Members) <= maxMembers+1 { // the fold takes a line, too
		return
	}
	for _, m := range t.Members {
		if m.Change != nested.Unchanged {
			maxMembers--
		}
	}
	members := slices.All(t.Members)
	if t.Layout == nested.Sequence || t.Layout == nested.Mail {
		members = slices.Backward(t.Members)
	}
	for i := range members {
		if m := &t.Members[i]; m.Change == nested.Unchanged {
			m.Tucked = maxMembers <= 0
			maxMembers--
		}
	}
}
