package recorded

import (
	"slices"
	"strings"

	"interleave/engine/value"
)

// shared is the key of the panel for all that belongs to no process.
const shared = "shared"

// processSet holds the processes of a run, and the variables that have a value for each of them.
type processSet struct {
	names        []string        // empty if no processes were recognized
	positions    map[string]int  // the position of each name
	isPerProcess map[string]bool // variables with a value for each process
	keyVariable  string          // the variable whose keys they are
}

func newProcessSet(names []string, pick string) processSet {
	l := processSet{names: names, positions: make(map[string]int, len(names)), isPerProcess: map[string]bool{}, keyVariable: pick}
	for i, name := range slices.Backward(names) {
		l.positions[name] = i
	}
	return l
}

func (l processSet) has(name string) bool {
	_, ok := l.positions[name]
	return ok
}

// stableProcessSet returns the processes by which events are told apart. They are the keys of the variable that the
// reader has chosen, or else the keys of PlusCal's pc, or else the keys that most variables share. The codes in
// links depend on the result, so it must not change.
func stableProcessSet(t *stateTrace, chosen string) processSet {
	if chosen == "none" {
		return newProcessSet(nil, "")
	}
	args := t.actionArguments()
	vars := t.States[0].Vars
	sets, sharing := t.keySets()
	best := -1
	most := 0
	for i, v := range vars {
		score := sharing[sets[i]]
		switch {
		case len(t.keys[i]) == 0:
			continue
		case v.Name == chosen:
			score += 1000
		case v.Name == "pc":
			score += 100
		case slices.ContainsFunc(t.keys[i], func(name string) bool { return args[name] }):
			score += 10
		case score == 1: // a single variable with these keys is probably just a record
			continue
		}
		if score > most {
			best = i
			most = score
		}
	}
	if best < 0 {
		return newProcessSet(nil, "")
	}
	l := newProcessSet(t.keys[best], vars[best].Name)
	for i, v := range vars {
		l.isPerProcess[v.Name] = sets[i] == sets[best]
	}
	return l
}

// actionArguments returns the values that actions were given or have chosen.
func (t *stateTrace) actionArguments() map[string]bool {
	args := map[string]bool{}
	for _, s := range t.States {
		for _, arg := range s.Action.argumentsAndPicks() {
			args[arg] = true
		}
	}
	return args
}

// keySets returns for each variable a text that identifies its keys in any order, and how many
// variables have each text.
func (t *stateTrace) keySets() (sets []string, sharing map[string]int) {
	sharing = map[string]int{}
	for _, names := range t.keys {
		set := ""
		if len(names) > 0 {
			set = "\x00" + strings.Join(slices.Sorted(slices.Values(names)), "\x00")
		}
		sets = append(sets, set)
		sharing[set]++
	}
	return sets, sharing
}

// findStableKeys sets t.keys to the keys of each variable, or to nil for a variable whose keys
// change during the run. It sets t.changingKeys for those.
func (t *stateTrace) findStableKeys() {
	t.keys = make([][]string, len(t.States[0].Vars))
	t.changingKeys = make([][]string, len(t.States[0].Vars))
	for i, first := range t.States[0].Vars {
		t.keys[i] = first.Value.Parts()
		if t.namesProcesses() {
			continue
		}
		t.eachValue(i, func(v value.Value) {
			if t.keys[i] != nil && !v.HasKeysOf(first.Value) {
				t.keys[i] = nil
			}
		})
		if t.keys[i] == nil && mayHaveProcessKeys(first.Value) {
			t.changingKeys[i] = t.collectKeys(i)
		}
	}
}

// actingProcess returns the process that an action belongs to: its first argument that is a
// process, or else the only one whose values change, or else noProcess.
func (l processSet) actingProcess(changes []change, a Action) string {
	for _, arg := range a.argumentsAndPicks() {
		if l.has(arg) {
			return arg
		}
	}
	if changed := l.changedProcesses(changes); len(changed) == 1 {
		return changed[0]
	}
	return noProcess
}

// changedProcesses returns the processes whose own values change.
func (l processSet) changedProcesses(changes []change) []string {
	var names []string
	for _, c := range changes {
		if !l.isPerProcess[c.name] {
			continue
		}
		for _, part := range changedParts(c.before, c.after) {
			if l.has(part.name) {
				names = append(names, part.name)
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// splitByProcess returns the part of a value for each process.
func (l processSet) splitByProcess(v value.Value) []value.Value {
	parts := make([]value.Value, len(l.names))
	for i, name := range slices.Backward(v.Parts()) {
		if at, ok := l.positions[name]; ok {
			parts[at] = v.Items[i]
		}
	}
	return parts
}
