package trace

import (
	"slices"

	"interleave/engine/value"
)

// FindStableKeys sets t.Keys to the keys of each variable, or to nil for a variable whose keys
// change during the run. It sets t.ChangingKeys for those.
func (t *Trace) FindStableKeys() {
	t.Keys = make([][]string, len(t.States[0].Vars))
	t.ChangingKeys = make([][]string, len(t.States[0].Vars))
	for i, first := range t.States[0].Vars {
		t.Keys[i] = first.Value.Parts()
		if t.NamesProcesses() {
			continue
		}
		t.EachValue(i, func(v value.Value) {
			if t.Keys[i] != nil && !v.HasKeysOf(first.Value) {
				t.Keys[i] = nil
			}
		})
		if t.Keys[i] == nil && mayHaveProcessKeys(first.Value) {
			t.ChangingKeys[i] = t.collectKeys(i)
		}
	}
}

// collectKeys returns all keys of a variable in the order in which they appear, or nil if they cannot be processes.
func (t *Trace) collectKeys(variable int) (keys []string) {
	fits := true
	hasNames := false
	isEverEmpty := false
	t.EachValue(variable, func(v value.Value) {
		fits = fits && mayHaveProcessKeys(v) && len(keys) <= MaxGuessedProcesses
		if !fits {
			return
		}
		hasNames = hasNames || len(v.Keys) > 0
		isEverEmpty = isEverEmpty || len(v.Items) == 0
		for _, key := range v.Parts() {
			if !slices.Contains(keys, key) {
				keys = append(keys, key)
			}
		}
	})
	if !fits || len(keys) > MaxGuessedProcesses {
		return nil
	}
	if isEverEmpty && !hasNames { // the positions of a queue
		return nil
	}
	return keys
}

// mayHaveProcessKeys reports whether a value is missing, or is a small function on plain values.
func mayHaveProcessKeys(v value.Value) bool {
	switch v.Kind {
	case value.None:
		return true
	case value.Map, value.Record, value.Sequence:
		return v.Notation != value.Variant && len(v.Items) <= MaxGuessedProcesses && !slices.ContainsFunc(v.Keys, value.Value.HasMembers)
	}
	return false
}
