package recorded

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"interleave/engine/sentences"
	"interleave/engine/value"
)

// addTraces adds the traces of a file. Two files must have the same run, and then the one that
// names the violation counts.
func (c *collection) addTraces(ctx context.Context, name string, traces []*Trace) error {
	if c.traces == nil {
		c.traces, c.name = traces, name
		return nil
	}
	first, second := cmp.Or(c.name, "the first file"), cmp.Or(name, "the next file")
	shape := c.traces[0].compareShape(traces[0])
	difference := shape
	if shape == "" {
		difference = c.traces[0].compareValues(ctx, traces[0])
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	if shape != "" || difference != "" && c.edition == currentEdition {
		return fmt.Errorf("%s and %s have different runs, since %s: open them one by one", first, second, difference)
	}
	if c.traces[0].Finding.Kind == Unsaid {
		c.traces, first, second = traces, second, first
	}
	if difference != "" {
		c.warnings = append(c.warnings, fmt.Sprintf("This is the run of %s alone, as when it was stored. %s has other values: open the files again.", first, second))
	}
	return nil
}

// compareShape says how two traces differ in their length, their end or their variables, or returns "".
func (t *Trace) compareShape(other *Trace) string {
	isCommon := func(v Var) bool {
		return slices.ContainsFunc(other.States[0].Vars, func(o Var) bool { return o.Name == v.Name })
	}
	switch {
	case len(t.States) != len(other.States):
		return fmt.Sprintf("one has %s and the other %d", sentences.Count(len(t.States), "state", "states"), len(other.States))
	case t.Ends != other.Ends:
		return "they end differently"
	case !slices.ContainsFunc(t.States[0].Vars, isCommon):
		return "they have no variable in common"
	}
	return ""
}

// compareValues names the first common variable in which two traces of one shape differ, or returns "".
func (t *Trace) compareValues(ctx context.Context, other *Trace) string {
	if t.Loop != other.Loop {
		return "they loop back to different states"
	}
	position := map[string]int{}
	for i, v := range other.States[0].Vars {
		position[v.Name] = i
	}
	for n := 0; n < len(t.States) && ctx.Err() == nil; n++ {
		ours, theirs := t.changedIn(n), other.changedIn(n)
		if t.Log && other.Log && !slices.EqualFunc(ours, theirs, func(a, b Var) bool { return a.Name == b.Name && a.Value.Equal(b.Value) }) {
			return fmt.Sprintf("they differ in line %d", t.States[n].Number)
		}
		if t.Log != other.Log {
			return "only one is a log"
		}
		for _, v := range t.States[n].Vars {
			if i, ok := position[v.Name]; ok && !t.Log && !areSame(v.Value, other.States[n].Vars[i].Value) {
				return fmt.Sprintf("they differ in %s in state %d", v.Name, t.States[n].Number)
			}
		}
	}
	return ""
}

// changedIn returns what line n of a log changes.
func (t *Trace) changedIn(n int) (vars []Var) {
	if t.Log && n > 0 {
		for _, c := range t.changes(n-1, n) {
			vars = append(vars, Var{c.name, c.after})
		}
	}
	return vars
}

// areSame reports whether two files can mean one value. A missing one agrees with any.
func areSame(a, b value.Value) bool {
	return a.Kind == value.None || b.Kind == value.None || a.Equal(b) || alike(a, b)
}
