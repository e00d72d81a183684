package infer

import (
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// ProcessSet holds the processes of a run, and the variables that have a value for each of them.
type ProcessSet struct {
	Names        []string        // empty if no processes were recognized
	Positions    map[string]int  // the position of each name
	IsPerProcess map[string]bool // variables with a value for each process
	keyVariable  string          // the variable whose keys they are
}

func newProcessSet(names []string, pick string) ProcessSet {
	l := ProcessSet{Names: names, Positions: make(map[string]int, len(names)), IsPerProcess: map[string]bool{}, keyVariable: pick}
	for i, name := range slices.Backward(names) {
		l.Positions[name] = i
	}
	return l
}

// Has reports whether a name is that of a process.
func (s ProcessSet) Has(name string) bool {
	_, ok := s.Positions[name]
	return ok
}

// StableProcessSet returns the processes by which events are told apart. They are the keys of the variable that the
// reader has chosen, or else the keys of PlusCal's pc, or else the keys that most variables share. The codes in
// links depend on the result, so it must not change.
func StableProcessSet(t *trace.Trace, chosen string) ProcessSet {
	if chosen == "none" {
		return newProcessSet(nil, "")
	}
	args := actionArguments(t)
	vars := t.States[0].Vars
	sets, sharing := keySets(t)
	best := -1
	most := 0
	for i, v := range vars {
		score := sharing[sets[i]]
		switch {
		case len(t.Keys[i]) == 0:
			continue
		case v.Name == chosen:
			score += 1000
		case v.Name == "pc":
			score += 100
		case slices.ContainsFunc(t.Keys[i], func(name string) bool { return args[name] }):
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
	l := newProcessSet(t.Keys[best], vars[best].Name)
	for i, v := range vars {
		l.IsPerProcess[v.Name] = sets[i] == sets[best]
	}
	return l
}

// actionArguments returns the values that actions were given or have chosen.
func actionArguments(t *trace.Trace) map[string]bool {
	args := map[string]bool{}
	for _, s := range t.States {
		for _, arg := range s.Action.ArgumentsAndPicks() {
			args[arg] = true
		}
	}
	return args
}

// keySets returns for each variable a text that identifies its keys in any order, and how many
// variables have each text.
func keySets(t *trace.Trace) (sets []string, sharing map[string]int) {
	sharing = map[string]int{}
	for _, names := range t.Keys {
		set := ""
		if len(names) > 0 {
			set = "\x00" + strings.Join(slices.Sorted(slices.Values(names)), "\x00")
		}
		sets = append(sets, set)
		sharing[set]++
	}
	return sets, sharing
}

// ActingProcess returns the process that an action belongs to: its first argument that is a
// process, or else the only one whose values change, or else NoProcess.
func (s ProcessSet) ActingProcess(changes []trace.Change, a trace.Action) string {
	for _, arg := range a.ArgumentsAndPicks() {
		if s.Has(arg) {
			return arg
		}
	}
	if changed := s.ChangedProcesses(changes); len(changed) == 1 {
		return changed[0]
	}
	return NoProcess
}

// ChangedProcesses returns the processes whose own values change.
func (s ProcessSet) ChangedProcesses(changes []trace.Change) []string {
	var names []string
	for _, c := range changes {
		if !s.IsPerProcess[c.Name] {
			continue
		}
		for _, part := range trace.ChangedParts(c.Before, c.After) {
			if s.Has(part.Name) {
				names = append(names, part.Name)
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// SplitByProcess returns the part of a value for each process.
func (s ProcessSet) SplitByProcess(v value.Value) []value.Value {
	parts := make([]value.Value, len(s.Names))
	for i, name := range slices.Backward(v.Parts()) {
		if at, ok := s.Positions[name]; ok {
			parts[at] = v.Items[i]
		}
	}
	return parts
}
