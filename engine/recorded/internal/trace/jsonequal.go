package trace

import (
	"hash/maphash"
	"slices"

	"interleave/engine/value"
)

// EqualAsJSON reports whether two values would be the same in JSON, where sets are arrays and names are strings.
func EqualAsJSON(a, b value.Value) bool {
	if len(a.Items) != len(b.Items) || a.Text != b.Text {
		return false
	}
	if len(a.Keys) == 0 && (a.Kind == value.Set || b.Kind == value.Set) {
		return containsAllAsJSON(b.Items, a.Items)
	}
	for i, item := range a.Items {
		other, ok := b.Items[i], true
		if len(a.Keys) > 0 {
			other, ok = b.Part(a.Keys[i].Name())
		}
		if !ok || !EqualAsJSON(item, other) {
			return false
		}
	}
	return true
}

// containsAllAsJSON reports whether each wanted value is equal as JSON to one of as many members.
func containsAllAsJSON(members, wanted []value.Value) bool {
	var seed maphash.Seed
	var byHash map[uint64][]value.Value // built when the orders first differ
	for i, v := range wanted {
		if EqualAsJSON(v, members[i]) {
			continue
		}
		if byHash == nil {
			seed = maphash.MakeSeed()
			byHash = map[uint64][]value.Value{}
			for _, member := range members {
				hash := hashAsJSON(seed, member)
				byHash[hash] = append(byHash[hash], member)
			}
		}
		matches := func(member value.Value) bool { return EqualAsJSON(v, member) }
		if slices.ContainsFunc(byHash[hashAsJSON(seed, v)], matches) {
			continue
		}
		// Values with different hashes can still match: {1, "1"} has only members of {1, 2}.
		if !slices.ContainsFunc(members, matches) {
			return false
		}
	}
	return true
}

// hashAsJSON returns a hash that ignores kinds, keys and the order of members.
func hashAsJSON(seed maphash.Seed, v value.Value) uint64 {
	sum := maphash.String(seed, v.Text)
	for _, item := range v.Items {
		sum += maphash.Comparable(seed, hashAsJSON(seed, item))
	}
	return sum
}

// AgreesWith reports whether two states agree in the values that both have. One may be from JSON.
func (s State) AgreesWith(other State) bool {
	for i, v := range s.Vars {
		if w := other.Vars[i].Value; v.Value.Kind != value.None && w.Kind != value.None && !EqualAsJSON(v.Value, w) {
			return false
		}
	}
	return true
}
