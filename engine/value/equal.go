package value

import "hash/maphash"

// Equal reports whether two values are the same. Members of sets, fields and keys may have
// another order.
func (v Value) Equal(w Value) bool {
	if v.Kind != w.Kind || v.Text != w.Text || len(v.Items) != len(w.Items) {
		return false
	}
	if len(v.Items) == 0 || areSameSlice(v.Items, w.Items) && areSameSlice(v.Keys, w.Keys) {
		return true
	}
	switch v.Kind {
	case Set:
		return containsAll(w.Items, v.Items)
	case Record, Map:
		keys := Index{values: w.Keys}
		for i, item := range v.Items {
			if at := keys.Find(v.Keys[i], i); at < 0 || !item.Equal(w.Items[at]) {
				return false
			}
		}
		return true
	}
	for i, item := range v.Items {
		if !item.Equal(w.Items[i]) {
			return false
		}
	}
	return true
}

// HasKeysOf reports whether two values have the same Parts, in any order.
func (v Value) HasKeysOf(w Value) bool {
	if v.Kind != w.Kind || len(v.Items) != len(w.Items) {
		return false
	}
	return areSameSlice(v.Keys, w.Keys) || containsAll(w.Keys, v.Keys)
}

// areSameSlice reports whether two slices are the same memory.
func areSameSlice(a, b []Value) bool { return len(a) == len(b) && (len(a) == 0 || &a[0] == &b[0]) }

func containsAll(values, wanted []Value) bool {
	index := Index{values: values}
	for i, v := range wanted {
		if index.Find(v, i) < 0 {
			return false
		}
	}
	return true
}

// Index finds values in a list. A lookup takes time proportional to the size of the value, not to the length of the
// list.
type Index struct {
	values    []Value
	seed      maphash.Seed
	positions map[uint64]int // the first position of each hash; built when a guess first fails
}

// NewIndex returns an index of the values, which must not change while it is used.
func NewIndex(values []Value) *Index { return &Index{values: values} }

// Find returns a position of the value, or -1. It tries the position guess first, since most files
// keep the order of members.
func (index *Index) Find(v Value, guess int) int {
	if guess >= 0 && guess < len(index.values) && index.values[guess].Equal(v) {
		return guess
	}
	const shortList = 8 // scanning up to this many plain values is cheaper than hashing
	if len(index.values) > shortList || len(v.Items) > 0 && len(index.values) > 1 {
		at, ok := index.lookUpByHash(v)
		if !ok {
			return -1
		}
		if index.values[at].Equal(v) {
			return at
		}
	}
	for i := range index.values {
		if i != guess && index.values[i].Equal(v) {
			return i
		}
	}
	return -1
}

// lookUpByHash returns the first position whose value has the same hash.
func (index *Index) lookUpByHash(v Value) (int, bool) {
	if index.positions == nil {
		index.seed = maphash.MakeSeed()
		index.positions = make(map[uint64]int, len(index.values))
		for i := len(index.values) - 1; i >= 0; i-- {
			index.positions[index.values[i].hash(index.seed)] = i
		}
	}
	at, ok := index.positions[v.hash(index.seed)]
	return at, ok
}

// hash returns a hash that is the same for equal values.
func (v Value) hash(seed maphash.Seed) uint64 {
	sum := maphash.String(seed, v.Text) + uint64(v.Kind)
	for i, item := range v.Items {
		var place uint64
		switch v.Kind {
		case Sequence:
			place = uint64(i)
		case Record, Map:
			place = v.Keys[i].hash(seed)
		}
		sum += maphash.Comparable(seed, [2]uint64{place, item.hash(seed)})
	}
	return sum
}

// Subtract returns values without others, counting duplicates: each of the others removes the first value that
// equals it. For example, [a a b] minus [a] is [a b].
func Subtract(values, others []Value) []Value {
	for len(values) > 0 && len(others) > 0 && values[0].Equal(others[0]) {
		values = values[1:]
		others = others[1:]
	}
	index := NewIndex(others)
	counts := make([]int, len(others))
	for _, other := range others {
		counts[index.Find(other, -1)]++
	}
	var rest []Value
	for _, v := range values {
		if at := index.Find(v, -1); at >= 0 && counts[at] > 0 {
			counts[at]--
		} else {
			rest = append(rest, v)
		}
	}
	return rest
}
