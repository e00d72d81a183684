package read

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/sentences"
	"interleave/engine/value"
)

// addTraces adds the traces of a file. A second file must have the same run as the first. Of the two, the file that
// names the violation is kept.
func (c *fileCollection) addTraces(ctx context.Context, name string, traces []*ParsedTrace) error {
	if c.traces == nil {
		c.traces = traces
		c.name = name
		return nil
	}
	first := cmp.Or(c.name, "the first file")
	second := cmp.Or(name, "the next file")
	shape := c.traces[0].describeShapeDifference(traces[0])
	difference := shape
	if shape == "" {
		difference = c.traces[0].describeValueDifference(ctx, traces[0])
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	if shape != "" || difference != "" && c.edition < unmergedEdition {
		return fmt.Errorf("%s and %s have different runs, since %s: open them one by one", first, second, difference)
	}
	if c.traces[0].Finding.Kind == Unsaid || c.traces[0].lacksVerdict() {
		if !c.traces[0].lacksVerdict() && traces[0].lacksVerdict() { // the first file is a counterexample
			traces[0].Finding.Kind = Unsaid
			traces[0].lacksStatus = false
		}
		c.traces, traces = traces, c.traces
		first, second = second, first
	}
	for _, warning := range traces[0].Warnings {
		if !slices.Contains(c.traces[0].Warnings, warning) {
			c.warnings = append(c.warnings, second+": "+warning)
		}
	}
	if len(traces) > 1 && len(traces) != len(c.traces) {
		c.warnings = append(c.warnings, "The further traces of "+second+" are left out. Open that file alone.")
	}
	if difference != "" {
		c.warnings = append(c.warnings, fmt.Sprintf("This is the run of %s alone, as when it was stored. %s has other values: open the files again.", first, second))
	}
	return nil
}

// describeShapeDifference returns a clause on how two traces differ in their length, their end or
// their variables, or "" if they do not.
func (r *ParsedTrace) describeShapeDifference(other *ParsedTrace) string {
	isCommon := func(v trace.Var) bool {
		return slices.ContainsFunc(other.States[0].Vars, func(o trace.Var) bool { return o.Name == v.Name })
	}
	switch {
	case len(r.States) != len(other.States):
		return fmt.Sprintf("one has %s and the other %d", sentences.Count(len(r.States), "state", "states"), len(other.States))
	case r.Ends != other.Ends:
		return "they end differently"
	case !slices.ContainsFunc(r.States[0].Vars, isCommon):
		return "they have no variable in common"
	}
	return ""
}

// describeValueDifference returns a clause on the first place at which two traces of the same shape
// differ, or "" if there is none.
func (r *ParsedTrace) describeValueDifference(ctx context.Context, other *ParsedTrace) string {
	if r.Loop != other.Loop {
		return "they loop back to different states"
	}
	position := map[string]int{}
	for i, v := range other.States[0].Vars {
		position[v.Name] = i
	}
	for n := 0; n < len(r.States) && ctx.Err() == nil; n++ {
		ours := r.VarsChangedByLine(n)
		theirs := other.VarsChangedByLine(n)
		if r.Log && other.Log && !slices.EqualFunc(ours, theirs, func(a, b trace.Var) bool { return a.Name == b.Name && a.Value.Equal(b.Value) }) {
			return fmt.Sprintf("they differ in line %d", r.States[n].Number)
		}
		if r.Log != other.Log {
			return "only one is a log"
		}
		for _, v := range r.States[n].Vars {
			if i, ok := position[v.Name]; ok && !r.Log && !mayBeSameValue(v.Value, other.States[n].Vars[i].Value) {
				return fmt.Sprintf("they differ in %s in state %d", v.Name, r.States[n].Number)
			}
		}
	}
	return ""
}

// mayBeSameValue reports whether a and b, which come from two files, can stand for the same value. A missing value
// agrees with any value.
func mayBeSameValue(a, b value.Value) bool {
	return a.Kind == value.None || b.Kind == value.None || a.Equal(b) || trace.EqualAsJSON(a, b)
}
