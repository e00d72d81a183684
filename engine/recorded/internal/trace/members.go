package trace

import (
	"strconv"

	"interleave/engine/value"
)

// maxShift is the largest number of members that one step is recognized to remove from the front of a sequence.
const maxShift = 8

// MemberPair is a member of a value before and after a step. If the step added or removed the member, one
// side is the zero value.
type MemberPair struct {
	Key           value.Value // its field, key or position; no value in a set
	Before, After value.Value
}

// AreComparable reports whether two values can be compared member by member. TLC prints a function
// as a sequence, a record or a map, whichever fits its keys.
func AreComparable(a, b value.Value) bool {
	return a.HasMembers() && b.HasMembers() && (a.Kind == value.Set) == (b.Kind == value.Set)
}

// PairMembers pairs the members of two comparable values.
func PairMembers(before, after value.Value) []MemberPair {
	if before.Kind == value.Sequence && after.Kind == value.Sequence {
		return pairSequenceMembers(before.Items, after.Items)
	}
	was, is := memberKeys(before), memberKeys(after)
	index := value.NewIndex(was)
	isKept := make([]bool, len(was))
	all := make([]MemberPair, len(is))
	for i, k := range is {
		all[i] = MemberPair{Key: k, After: after.Items[i]}
		if at := index.Find(k, i); at >= 0 {
			all[i].Before = before.Items[at]
			isKept[at] = true
		}
	}
	for i, k := range was {
		if !isKept[i] {
			all = append(all, MemberPair{Key: k, Before: before.Items[i]})
		}
	}
	if after.Kind == value.Set {
		for i := range all {
			all[i].Key = value.Value{}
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
func pairSequenceMembers(before, after []value.Value) []MemberPair {
	all := make([]MemberPair, 0, max(len(before), len(after)))
	if len(before) != len(after) && !HasPrefix(after, before) && !HasPrefix(before, after) {
		for shift := 1; shift < len(before) && shift <= maxShift; shift++ {
			if HasPrefix(after, before[shift:]) {
				for i, head := range before[:shift] {
					all = append(all, MemberPair{Key: positionKey(i), Before: head})
				}
				before = before[shift:]
				break
			}
		}
	}
	for i := range max(len(before), len(after)) {
		m := MemberPair{Key: positionKey(i)}
		if i < len(before) {
			m.Before = before[i]
		}
		if i < len(after) {
			m.After = after[i]
		}
		all = append(all, m)
	}
	return all
}
