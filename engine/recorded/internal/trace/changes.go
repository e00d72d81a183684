package trace

import "interleave/engine/value"

// Change is a variable, or a part of one, that has another value after a step.
type Change struct {
	Name          string
	position      int // of a variable, in its state
	Before, After value.Value
}

// VarsAt returns the variables of a state.
func (t *Trace) VarsAt(state int) []Var {
	if t.Journal != nil {
		return t.Journal.varsAt(state)
	}
	return t.States[state].Vars
}

// ChangesBetween returns the variables that differ between a state and the one after it. For a log,
// their values have only the process that acts.
func (t *Trace) ChangesBetween(from, to int) []Change {
	switch {
	case from == to:
		return nil
	case t.Journal != nil:
		return t.Journal.changesOfLine(to)
	}
	return ChangedVars(t.States[from].Vars, t.States[to].Vars)
}

// ChangedVars returns the variables that differ between two states, which must have the same variables in the same
// order.
func ChangedVars(before, after []Var) []Change {
	var all []Change
	for i, v := range after {
		if !v.Value.Equal(before[i].Value) {
			all = append(all, Change{v.Name, i, before[i].Value, v.Value})
		}
	}
	return all
}

// ChangedParts returns the fields, keys or positions at which two values differ. A part that one
// of them lacks has no value there.
func ChangedParts(before, after value.Value) []Change {
	was, is := before.Parts(), after.Parts()
	var all []Change
	same := 0
	for ; same < len(was) && same < len(is) && was[same] == is[same]; same++ {
		if !before.Items[same].Equal(after.Items[same]) {
			all = append(all, Change{Name: is[same], Before: before.Items[same], After: after.Items[same]})
		}
	}
	rest := make(map[string]value.Value, len(was)-same)
	for i := same; i < len(was); i++ {
		rest[was[i]] = before.Items[i]
	}
	for i := same; i < len(is); i++ {
		if old := rest[is[i]]; !old.Equal(after.Items[i]) {
			all = append(all, Change{Name: is[i], Before: old, After: after.Items[i]})
		}
		delete(rest, is[i])
	}
	for _, name := range was[same:] {
		if old, gone := rest[name]; gone {
			all = append(all, Change{Name: name, Before: old})
		}
	}
	return all
}

// EachValue calls visit with the values that a variable takes in the run, once for each change.
// For a log with processes it passes the first value, and then one process at a time.
func (t *Trace) EachValue(variable int, visit func(value.Value)) {
	visit(t.States[0].Vars[variable].Value)
	j := t.Journal
	if j == nil {
		for i := 1; i < len(t.States); i++ {
			if v := t.States[i].Vars[variable].Value; !v.Equal(t.States[i-1].Vars[variable].Value) {
				visit(v)
			}
		}
		return
	}
	for process := range max(1, len(j.Processes)) {
		for _, w := range j.history[journalSlot{variable, process}] {
			if len(j.Processes) > 0 {
				w.value = value.Value{Kind: value.Record, Keys: j.Processes[process : process+1], Items: []value.Value{w.value}}
			}
			visit(w.value)
		}
	}
}

// NamesProcesses reports whether the trace is a log with a field for the process.
func (t *Trace) NamesProcesses() bool { return t.Journal != nil && len(t.Journal.Processes) > 0 }

// VarsChangedByLine returns the variables that line n of a log changes, with their new values.
func (t *Trace) VarsChangedByLine(n int) (vars []Var) {
	if t.Log && n > 0 {
		for _, c := range t.ChangesBetween(n-1, n) {
			vars = append(vars, Var{c.Name, c.After})
		}
	}
	return vars
}
