package recorded

import "interleave/engine/value"

// change is a variable, or a part of one, that has another value after a step.
type change struct {
	name          string
	position      int // of a variable, in its state
	before, after value.Value
}

// varsAt returns the variables of a state.
func (t *stateTrace) varsAt(state int) []Var {
	if t.journal != nil {
		return t.journal.varsAt(state)
	}
	return t.States[state].Vars
}

// changesBetween returns the variables that differ between a state and the one after it. For a log,
// their values have only the process that acts.
func (t *stateTrace) changesBetween(from, to int) []change {
	switch {
	case from == to:
		return nil
	case t.journal != nil:
		return t.journal.changesOfLine(to)
	}
	return changedVars(t.States[from].Vars, t.States[to].Vars)
}

func changedVars(before, after []Var) []change {
	var all []change
	for i, v := range after {
		if !v.Value.Equal(before[i].Value) {
			all = append(all, change{v.Name, i, before[i].Value, v.Value})
		}
	}
	return all
}

// changedParts returns the fields, keys or positions at which two values differ. A part that one
// of them lacks has no value there.
func changedParts(before, after value.Value) []change {
	was, is := before.Parts(), after.Parts()
	var all []change
	same := 0
	for ; same < len(was) && same < len(is) && was[same] == is[same]; same++ {
		if !before.Items[same].Equal(after.Items[same]) {
			all = append(all, change{name: is[same], before: before.Items[same], after: after.Items[same]})
		}
	}
	rest := make(map[string]value.Value, len(was)-same)
	for i := same; i < len(was); i++ {
		rest[was[i]] = before.Items[i]
	}
	for i := same; i < len(is); i++ {
		if old := rest[is[i]]; !old.Equal(after.Items[i]) {
			all = append(all, change{name: is[i], before: old, after: after.Items[i]})
		}
		delete(rest, is[i])
	}
	for _, name := range was[same:] {
		if old, gone := rest[name]; gone {
			all = append(all, change{name: name, before: old})
		}
	}
	return all
}

// eachValue calls visit with the values that a variable takes in the run, once for each change.
// For a log with processes it passes the first value, and then one process at a time.
func (t *stateTrace) eachValue(variable int, visit func(value.Value)) {
	visit(t.States[0].Vars[variable].Value)
	j := t.journal
	if j == nil {
		for i := 1; i < len(t.States); i++ {
			if v := t.States[i].Vars[variable].Value; !v.Equal(t.States[i-1].Vars[variable].Value) {
				visit(v)
			}
		}
		return
	}
	for process := range max(1, len(j.processes)) {
		for _, w := range j.history[journalSlot{variable, process}] {
			if len(j.processes) > 0 {
				w.value = value.Value{Kind: value.Record, Keys: j.processes[process : process+1], Items: []value.Value{w.value}}
			}
			visit(w.value)
		}
	}
}

// namesProcesses reports whether the trace is a log with a field for the process.
func (t *stateTrace) namesProcesses() bool { return t.journal != nil && len(t.journal.processes) > 0 }
