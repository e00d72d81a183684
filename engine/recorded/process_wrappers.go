package recorded

import (
	"slices"
	"strings"

	"interleave/engine/value"
)

// wrappers maps each variable that holds a whole system in one record, as is usual in Quint, to its
// fields. The drawing treats a field as a variable, such as "system.nodes".
type wrappers map[string][]string

func findWrappers(t *stateTrace, chosen string) wrappers {
	w := wrappers{}
	if t.journal != nil {
		return w
	}
	args := t.actionArguments()
	isMap := func(v value.Value) bool { return v.Kind == value.Map && len(v.Items) > 1 }
	for i, v := range t.States[0].Vars {
		fields := t.keys[i]
		if v.Value.Kind != value.Record || len(fields) == 0 || v.Name == chosen || !slices.ContainsFunc(v.Value.Items, isMap) {
			continue
		}
		isArgument := func(field string) bool { return args[field] }
		isFunction := len(fields) > 1 && differOnlyInNumber(fields) || slices.ContainsFunc(fields, isArgument)
		if !isFunction {
			w[v.Name] = fields
		}
	}
	return w
}

// unpack replaces each wrapper by its fields.
func (w wrappers) unpack(vars []Var) []Var {
	if len(w) == 0 {
		return vars
	}
	var all []Var
	for _, v := range vars {
		fields, isWrapper := w[v.Name]
		if !isWrapper {
			all = append(all, v)
			continue
		}
		for i, part := range newProcessSet(fields, "").splitByProcess(v.Value) {
			all = append(all, Var{v.Name + "." + fields[i], part})
		}
	}
	return all
}

// unpackTrace returns a trace whose states have the fields in place of the wrappers.
func (w wrappers) unpackTrace(t *stateTrace) *stateTrace {
	if len(w) == 0 {
		return t
	}
	unpacked := *t
	unpacked.States = slices.Clone(t.States)
	for i, s := range t.States {
		unpacked.States[i].Vars = w.unpack(s.Vars)
	}
	unpacked.findStableKeys()
	return &unpacked
}

// originalVariable returns the variable of the file that an unpacked one is, or is a field of.
func (w wrappers) originalVariable(name string) string {
	if wrapper, _, ok := strings.Cut(name, "."); ok && w[wrapper] != nil {
		return wrapper
	}
	return name
}
