package recorded

import (
	"strconv"

	"interleave/engine/internal/prefix"
	"interleave/engine/scene"
	"interleave/engine/value"
)

// maxShift is the largest number of members that one step is recognized to remove from the front of a sequence.
const maxShift = 8

// memberPair is a member of a value before and after a step. If the step added or removed the member, one
// side is the zero value.
type memberPair struct {
	key           value.Value // its field, key or position; no value in a set
	before, after value.Value
}

func (m memberPair) changeKind() scene.Change {
	switch {
	case m.before.Equal(m.after):
		return scene.Unchanged
	case m.before.Kind == value.None:
		return scene.Added
	case m.after.Kind == value.None:
		return scene.Removed
	case areComparable(m.before, m.after):
		return scene.ChangedInside
	}
	return scene.Replaced
}

// shownValue returns the value that is drawn: the old one only if it has gone.
func (m memberPair) shownValue() value.Value {
	if m.after.Kind == value.None {
		return m.before
	}
	return m.after
}

// summarizeBothSides returns summaries of the value before and after the step. They differ if the
// values do.
func (m memberPair) summarizeBothSides(limit int) (before, after string) {
	before, after = summarizeValue(m.before, limit), summarizeValue(m.after, limit)
	if before == after && !m.before.HasMembers() && m.before.Kind != m.after.Kind { // 1 and "1"
		return m.before.String(), m.after.String()
	}
	if before == after && m.before.Text != m.after.Text {
		was, is := []rune(m.before.Text), []rune(m.after.Text)
		at := prefix.CommonLength(was, is)
		return cutAround(was, at, max(limit, maxSummary)), cutAround(is, at, max(limit, maxSummary))
	}
	return before, after
}

// areComparable reports whether two values can be compared member by member. TLC prints a function
// as a sequence, a record or a map, whichever fits its keys.
func areComparable(a, b value.Value) bool {
	return a.HasMembers() && b.HasMembers() && (a.Kind == value.Set) == (b.Kind == value.Set)
}

// pairMembers pairs the members of two comparable values.
func pairMembers(before, after value.Value) []memberPair {
	if before.Kind == value.Sequence && after.Kind == value.Sequence {
		return pairSequenceMembers(before.Items, after.Items)
	}
	was, is := memberKeys(before), memberKeys(after)
	index := value.NewIndex(was)
	isKept := make([]bool, len(was))
	all := make([]memberPair, len(is))
	for i, k := range is {
		all[i] = memberPair{key: k, after: after.Items[i]}
		if at := index.Find(k, i); at >= 0 {
			all[i].before = before.Items[at]
			isKept[at] = true
		}
	}
	for i, k := range was {
		if !isKept[i] {
			all = append(all, memberPair{key: k, before: before.Items[i]})
		}
	}
	if after.Kind == value.Set {
		for i := range all {
			all[i].key = value.Value{}
		}
	}
	return all
}

// memberKeys returns what identifies each member of a value.
func memberKeys(v value.Value) []value.Value {
	switch v.Kind {
	case value.Set:
		return v.Items
	case value.Sequence:
		keys := make([]value.Value, len(v.Items))
		for i := range keys {
			keys[i] = positionKey(i)
		}
		return keys
	}
	return v.Keys
}

func positionKey(i int) value.Value { return value.Of(value.Number, strconv.Itoa(i+1)) }

// pairSequenceMembers pairs members by position, unless the sequence is a queue that has lost its
// head.
func pairSequenceMembers(before, after []value.Value) []memberPair {
	all := make([]memberPair, 0, max(len(before), len(after)))
	if len(before) != len(after) && !hasPrefix(after, before) && !hasPrefix(before, after) {
		for shift := 1; shift < len(before) && shift <= maxShift; shift++ {
			if hasPrefix(after, before[shift:]) {
				for i, head := range before[:shift] {
					all = append(all, memberPair{key: positionKey(i), before: head})
				}
				before = before[shift:]
				break
			}
		}
	}
	for i := range max(len(before), len(after)) {
		m := memberPair{key: positionKey(i)}
		if i < len(before) {
			m.before = before[i]
		}
		if i < len(after) {
			m.after = after[i]
		}
		all = append(all, m)
	}
	return all
}
