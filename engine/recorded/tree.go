package recorded

import (
	"slices"

	"interleave/engine/scene"
	"interleave/engine/value"
)

// Limits of one tree. What has changed is never left out for their sake.
const (
	maxMembers   = 32  // of one value
	maxFreeSlots = 12  // that a sequence is padded to
	maxTreeNodes = 400 // beyond which a value that has not changed is only a summary
)

// treeBuilder lays out the value of one place.
type treeBuilder struct {
	*cast
	nodes int
}

// build lays out a member. level counts the open values around it.
func (b *treeBuilder) build(m member, f *form, level int) scene.Tree {
	b.nodes++
	v := m.shown()
	t := scene.Tree{Layout: f.layout(v), Change: m.change()}
	if t.Change == scene.Replaced {
		t.Was, _ = m.texts(maxSummary)
	}
	if t.Layout == scene.Leaf || b.nodes > maxTreeNodes && t.Change != scene.ChangedInside {
		t.Layout = scene.Leaf
		_, t.Text = member{before: m.before, after: v}.texts(leafLimit(v))
		return t
	}
	if t.Change != scene.ChangedInside {
		m.before, m.after = v, v
	}
	members := align(m.before, m.after)
	from, to := window(len(members), t.Layout == scene.Sequence, func(i int) bool { return members[i].change() != scene.Unchanged })
	for _, inner := range members[from:to] {
		t.Members = append(t.Members, b.buildMember(inner, f.member(inner.key.Text), t.Layout, level+1))
	}
	if t.More = len(members) - to; from > 0 {
		t.Members[0].Skipped = from
	}
	if t.Layout == scene.Sequence {
		slot := f.member("")
		t.Width, t.Lines = slot.card(!slot.isShort() && slot.folds(t.Layout, level+1))
		t.Free = max(0, min(f.longest, maxFreeSlots)-len(members))
	}
	return t
}

func leafLimit(v value.Value) int {
	if v.HasMembers() {
		return maxSummary
	}
	return maxLeaf
}

// buildMember lays out a member of a value with a layout: as one text, folded or open.
func (b *treeBuilder) buildMember(m member, f *form, parent scene.Layout, level int) scene.Tree {
	var t scene.Tree
	switch v := m.shown(); {
	case v.HasMembers() && f.depth > 0 && parent != scene.Fields && f.isShort():
		t = scene.Tree{Change: m.change(), Text: summarize(v, maxSummary)}
		if t.Change == scene.ChangedInside || t.Change == scene.Replaced {
			t.Change, t.Was = scene.Replaced, summarize(m.before, maxSummary)
		}
	case len(v.Items) > 0 && f.folds(parent, level):
		if t = b.build(m, f, 0); t.Layout != scene.Leaf {
			t.Folds, t.Open = true, t.Change != scene.Unchanged && t.Change != scene.Removed
			if t.Text = summarize(v, maxSummary); parent == scene.Sequence {
				t.Text = glimpse(v)
			}
		}
	default:
		t = b.build(m, f, level)
	}
	if m.key.Kind != value.None {
		t.Key = summarizeMembers(m.key, maxEditText)
	}
	return t
}

// window returns which of n members are shown: those around the first that has changed, or else
// the first ones, or the last ones of a sequence.
func window(n int, prefersEnd bool, hasChanged func(i int) bool) (from, to int) {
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

// buildMail lays out the messages that one node shows of a channel, with those that have just gone.
func (b *treeBuilder) buildMail(before, after []letter, f *form) scene.Tree {
	const maxReserved = 3
	t := scene.Tree{Layout: scene.Mail, Lines: min(f.longest, maxReserved)}
	type marked struct {
		letter
		change scene.Change
	}
	var all []marked
	came := subtractLetters(after, before)
	for _, l := range subtractLetters(before, after) {
		all = append(all, marked{l, scene.Removed})
	}
	for _, l := range subtractLetters(after, came) {
		all = append(all, marked{l, scene.Unchanged})
	}
	for _, l := range came {
		all = append(all, marked{l, scene.Added})
	}
	if slices.ContainsFunc(all, func(m marked) bool { return m.change != scene.Unchanged }) {
		t.Change = scene.ChangedInside
	}
	from, to := window(len(all), true, func(i int) bool { return all[i].change != scene.Unchanged })
	for _, l := range all[from:to] {
		item := b.build(member{before: l.body, after: l.body}, f.member(""), 0)
		item.Folds = item.Layout != scene.Leaf
		item.Change, item.Text, item.Route, item.Copies, item.From = l.change, l.caption(maxSummary), l.routeText(), l.copies, b.processKey(l.from)
		t.Members = append(t.Members, item)
	}
	if t.More = len(all) - to; from > 0 {
		t.Members[0].Skipped = from
	}
	return t
}

// caption returns the label of a message, and the beginning of its content.
func (l letter) caption(limit int) string {
	label, content := labelOf(l.body), contentOf(l.body)
	if len(content.Keys) == 1 && content.Keys[0].Text == label { // a variant
		content = contentOf(content.Items[0])
	}
	if len(content.Items) == 0 || label == summarizeMembers(content, maxSummary) || len(label) >= limit {
		return label
	}
	return label + " (" + summarizeMembers(content, limit-len(label)) + ")"
}

// routeText names the ends of a message as far as they are known.
func (l letter) routeText() string {
	switch {
	case l.from != "" && l.to != "":
		return l.from + " → " + l.to
	case l.from != "":
		return "from " + l.from
	case l.to != "":
		return "to " + l.to
	}
	return ""
}

func groupByReceiver(letters []letter) map[string][]letter {
	groups := map[string][]letter{}
	for _, l := range letters {
		groups[l.to] = append(groups[l.to], l)
	}
	return groups
}
