package draw

import (
	"strings"
	"unicode/utf8"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/scene/nested"
	"interleave/engine/value"
)

// form describes what all values at one path have in common over a whole run. The layout depends on
// it alone, so it is the same in every step.
type form struct {
	kinds   [value.Opaque + 1]bool
	longest int // the largest number of members
	depth   int // the levels of members below it
	leaves  int
	width   int // of the value on one line, in letters

	isConstant bool // set for a variable that has the same value in the whole run

	members *form            // of a set, a sequence or a map
	fields  map[string]*form // of a record
}

// measureForms returns the form of each variable. For a per-process variable, the form describes one process's
// part. For a channel, it describes the list of messages at one node.
func (dr *Drawer) measureForms() map[string]*form {
	forms := map[string]*form{}
	for i, v := range dr.Trace.States[0].Vars {
		f := &form{}
		ch := dr.Channels[v.Name]
		forms[v.Name] = f
		values := 0
		dr.Trace.EachValue(i, func(now value.Value) {
			now = now.Expanded()
			values++
			f.isConstant = values == 1
			switch {
			case ch != nil:
				for _, own := range dr.MessagesByHolder(ch, now) {
					bodies := value.Value{Kind: value.Set}
					for _, l := range own {
						bodies.Items = append(bodies.Items, l.Body)
					}
					dr.widenForm(f, bodies)
				}
			case dr.IsPerProcess[v.Name]:
				for _, part := range now.Items {
					dr.widenForm(f, part)
				}
			default:
				dr.widenForm(f, now)
			}
		})
	}
	return forms
}

// widenForm widens a form so that it covers a value, and returns the measures of that value.
func (dr *Drawer) widenForm(f *form, v value.Value) (depth, leaves, width int) {
	kind := v.Kind
	if dr.IsKeyedByProcesses(v) {
		kind = value.Map
	}
	leaves = 1
	width = utf8.RuneCountInString(v.Text)
	if v.HasMembers() {
		depth = 1
		leaves = 0
		width = 2
	}
	for i, item := range v.Items {
		d, l, w := dr.widenForm(f.ensureMemberForm(kind, v, i), item)
		depth = max(depth, d+1)
		leaves += l
		width += w + 2
		if v.Kind == value.Record || v.Kind == value.Map {
			width += len(v.Keys[i].Text) + 2
		}
	}
	f.kinds[kind] = true
	f.longest = max(f.longest, len(v.Items))
	f.depth = max(f.depth, depth)
	f.leaves = max(f.leaves, leaves)
	f.width = max(f.width, width)
	return depth, leaves, width
}

// ensureMemberForm returns the form of item i of a value, and creates it if it is the first of its
// kind.
func (f *form) ensureMemberForm(kind value.Kind, v value.Value, i int) *form {
	if kind != value.Record {
		if f.members == nil {
			f.members = &form{}
		}
		return f.members
	}
	if f.fields == nil {
		f.fields = map[string]*form{}
	}
	name := v.Keys[i].Text
	if f.fields[name] == nil {
		f.fields[name] = &form{}
	}
	return f.fields[name]
}

// memberForm returns the form of the member with a key. It is empty for a member that was not
// measured, which a state graph may have.
func (f *form) memberForm(name string) *form {
	if field := f.fields[name]; field != nil {
		return field
	}
	if f.members != nil {
		return f.members
	}
	return &form{}
}

// chooseLayout returns how a value of this form arranges its members.
func (f *form) chooseLayout(v value.Value) nested.Layout {
	switch {
	case !v.HasMembers():
		return nested.Leaf
	case v.Kind == value.Set:
		return nested.Group
	case v.Kind == value.Sequence && !f.kinds[value.Map]:
		return nested.Sequence
	case f.fields == nil && f.members != nil && f.members.isShort():
		return nested.Pairs
	}
	return nested.Fields
}

// isShort reports whether every value of the form is a word, or a short tuple or set of words.
func (f *form) isShort() bool {
	return f.depth <= 1 && f.width <= trace.MaxInline && !f.kinds[value.Record] && !f.kinds[value.Map]
}

// isFolded reports whether a value of this form is folded, as a member at a level of an open value.
func (f *form) isFolded(parent nested.Layout, level int) bool {
	const maxCardRows, maxOpenRows = 3, 4
	switch {
	case f.depth == 0:
		return false
	case parent != nested.Fields:
		return f.depth > 1 || f.longest > maxCardRows || level > 2
	case f.fields != nil || f.kinds[value.Map] && f.depth > 1:
		return f.leaves > maxOpenRows || level > 1
	}
	return level > 2
}

// boxSize returns the width and the lines of the box that shows a value of this form as a member.
func (f *form) boxSize(folds bool) (width, lines int) {
	switch {
	case folds:
		return min(f.width, trace.MaxInline), 1
	case f.fields == nil:
		return f.width, 1
	}
	for name, field := range f.fields {
		width = max(width, len(name)+1+field.width)
	}
	return width, f.longest
}

// previewRecord returns the first plain members of a record, for a narrow slot. It leaves out their field names,
// except for Booleans: TRUE alone would say nothing.
func previewRecord(v value.Value) string {
	if v.Kind != value.Record || v.Notation == value.Variant {
		return trace.SummarizeValue(v, trace.MaxInline)
	}
	var parts []string
	length := 0
	for i, item := range v.Items {
		if item.HasMembers() || length >= trace.MaxInline {
			continue
		}
		text := trace.SummarizeValue(item, trace.MaxInline)
		if text == "TRUE" || text == "FALSE" {
			text = trace.SummarizeValue(v.Keys[i], trace.MaxInline) + ": " + text
		}
		parts = append(parts, text)
		length += len(text) + 3
	}
	switch len(parts) {
	case 0:
		return trace.SummarizeValue(v, trace.MaxInline)
	case len(v.Items):
		return strings.Join(parts, " · ")
	}
	return strings.Join(parts, " · ") + " …"
}
