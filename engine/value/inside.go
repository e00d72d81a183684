package value

// Difference is one place inside a value that has changed.
type Difference struct {
	Path     string // ".votes", "[n1]"; empty: the value itself
	Old, Now Value  // a value that was added or removed has Kind None on the other side
}

// Inside lists the differences between two values. It descends into fields, members and items, so
// that it reports only the parts that have changed.
func Inside(old, now Value) []Difference {
	switch {
	case old.Equal(now):
		return nil
	case old.Kind == Opaque || now.Kind == Opaque:
		if was, is := old.Expanded(), now.Expanded(); was.Kind == Set && is.Kind == Set {
			return Inside(was, is)
		}
		return []Difference{{"", old, now}}
	case old.Kind == Set && now.Kind == Set:
		old, now = old.Expanded(), now.Expanded()
		return memberDifferences(membersMissingFrom(old, now), membersMissingFrom(now, old))
	case old.Kind == Sequence && now.Kind == Sequence && isLongerWithPrefix(now, old):
		return memberDifferences(nil, now.Items[len(old.Items):])
	case old.Kind == Sequence && now.Kind == Sequence && isLongerWithPrefix(old, now):
		return memberDifferences(old.Items[len(now.Items):], nil)
	case len(old.Items) == 0 || !now.HasKeysOf(old):
		if all, ok := entryDifferences(old, now); ok {
			return all
		}
		return []Difference{{"", old, now}}
	}
	var all []Difference
	keys := NewIndex(old.Keys)
	for i, item := range now.Items {
		at := i
		if now.Kind != Sequence {
			at = keys.Find(now.Keys[i], i)
		}
		for _, d := range Inside(old.Items[at], item) {
			all = append(all, Difference{now.Selector(i) + d.Path, d.Old, d.Now})
		}
	}
	return all
}

// entryDifferences lists the entries that a map or a record has lost, changed and gained. It
// reports false unless the values share a key, or one is empty: TLC prints an empty function as
// <<>>.
func entryDifferences(old, now Value) (all []Difference, ok bool) {
	isFunction := func(v Value) bool {
		isPlainRecord := v.Kind == Record && v.Notation != Variant
		isEmptySequence := v.Kind == Sequence && len(v.Items) == 0
		return v.Kind == Map || isPlainRecord || isEmptySequence
	}
	if !isFunction(old) || !isFunction(now) || len(old.Items)+len(now.Items) == 0 {
		return nil, false
	}
	oldKeys, newKeys := NewIndex(old.Keys), NewIndex(now.Keys)
	for i, item := range old.Items {
		if newKeys.Find(old.Keys[i], -1) < 0 {
			all = append(all, Difference{Path: old.Selector(i), Old: item})
		}
	}
	ok = len(all) < len(old.Items) || len(old.Items) == 0 || len(now.Items) == 0
	for i, item := range now.Items {
		at := oldKeys.Find(now.Keys[i], -1)
		if at < 0 {
			all = append(all, Difference{Path: now.Selector(i), Now: item})
			continue
		}
		for _, d := range Inside(old.Items[at], item) {
			all = append(all, Difference{now.Selector(i) + d.Path, d.Old, d.Now})
		}
	}
	return all, ok && all != nil
}

// Selector returns what a path appends for item i of a sequence, a record or a map: ".votes" or "[n1]".
func (v Value) Selector(i int) string {
	if v.Kind == Record {
		return "." + v.PartName(i)
	}
	return "[" + v.PartName(i) + "]"
}

// isLongerWithPrefix reports whether the sequence long begins with short and has more items.
func isLongerWithPrefix(long, short Value) bool {
	if len(long.Items) <= len(short.Items) {
		return false
	}
	for i, item := range short.Items {
		if !item.Equal(long.Items[i]) {
			return false
		}
	}
	return true
}

// memberDifferences returns a difference for each member that went or came.
func memberDifferences(went, came []Value) []Difference {
	var all []Difference
	for _, item := range went {
		all = append(all, Difference{Old: item})
	}
	for _, item := range came {
		all = append(all, Difference{Now: item})
	}
	return all
}

// membersMissingFrom returns the members of a set that another set does not have.
func membersMissingFrom(set, other Value) []Value {
	var all []Value
	members := NewIndex(other.Items)
	for i, item := range set.Items {
		if members.Find(item, i) < 0 {
			all = append(all, item)
		}
	}
	return all
}
