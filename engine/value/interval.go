package value

import (
	"slices"
	"strconv"
	"strings"
)

// maxExpanded limits how many members all intervals of one value may expand to in total.
const maxExpanded = 2000

// Expanded returns the value with each interval replaced by a set: 1..3 becomes {1, 2, 3}. Intervals in
// keys and very long intervals stay Opaque. [Parse] does not expand intervals, because the events and
// the digests of a file depend on its values as they are printed.
func (v Value) Expanded() Value {
	room := maxExpanded
	v, _ = v.expand(&room)
	return v
}

func (v Value) expand(room *int) (_ Value, changed bool) {
	if v.Kind == Opaque {
		return v.expandInterval(room)
	}
	for i, item := range v.Items {
		if set, ok := item.expand(room); ok {
			if !changed {
				v.Items = slices.Clone(v.Items)
				changed = true
			}
			v.Items[i] = set
		}
	}
	return v, changed
}

func (v Value) expandInterval(room *int) (Value, bool) {
	from, to, _ := strings.Cut(v.Text, "..")
	low, lowErr := strconv.ParseInt(strings.Trim(from, " ()"), 10, 32)
	high, highErr := strconv.ParseInt(strings.Trim(to, " ()"), 10, 32)
	if lowErr != nil || highErr != nil || high-low >= int64(*room) {
		return v, false
	}
	set := Value{Kind: Set}
	for n := low; n <= high; n++ {
		set.Items = append(set.Items, Of(Number, strconv.FormatInt(n, 10)))
	}
	*room -= len(set.Items)
	return set, true
}
