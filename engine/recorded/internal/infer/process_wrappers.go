package infer

import (
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// Wrappers maps each variable that holds a whole system in one record, as is usual in Quint, to its
// fields. The drawing treats a field as a variable, such as "system.nodes".
type Wrappers map[string][]string

func findWrappers(t *trace.Trace, chosen string) Wrappers {
	w := Wrappers{}
	if t.Journal != nil {
		return w
	}
	args := actionArguments(t)
	isMap := func(v value.Value) bool { return v.Kind == value.Map && len(v.Items) > 1 }
	for i, v := range t.States[0].Vars {
		fields := t.Keys[i]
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

// Unpack replaces each wrapper by its fields.
func (w Wrappers) Unpack(vars []trace.Var) []trace.Var {
	if len(w) == 0 {
		return vars
	}
	var all []trace.Var
	for _, v := range vars {
		fields, isWrapper := w[v.Name]
		if !isWrapper {
			all = append(all, v)
			continue
		}
		for i, part := range newProcessSet(fields, "").SplitByProcess(v.Value) {
			all = append(all, trace.Var{Name: v.Name + "." + fields[i], Value: part})
		}
	}
	return all
}

// unpackTrace returns a trace whose states have the fields in place of the wrappers.
func (w Wrappers) unpackTrace(t *trace.Trace) *trace.Trace {
	if len(w) == 0 {
		return t
	}
	unpacked := *t
	unpacked.States = slices.Clone(t.States)
	for i, s := range t.States {
		unpacked.States[i].Vars = w.Unpack(s.Vars)
	}
	unpacked.FindStableKeys()
	return &unpacked
}

// OriginalVariable returns the variable of the file that an unpacked one is, or is a field of.
func (w Wrappers) OriginalVariable(name string) string {
	if wrapper, _, ok := strings.Cut(name, "."); ok && w[wrapper] != nil {
		return wrapper
	}
	return name
}
