package read

import (
	"cmp"
	"context"
	"errors"
	"slices"
)

// Some traces are modules, such as Apalache's counterexample1.tla and TLC's MC_TTrace_….tla. A model's folder keeps them
// from earlier checks. So one with another run is named, whereas a second trace of another format is refused.

// A moduleWithRun is a trace in the form of a module, or a specification that has something else in its file.
type moduleWithRun struct {
	name string
	document
	kind *format
}

var errTooCostlyToCompare = errors.New("the module needs more memory than its size suggests")

// describeUnshownRuns returns a notice that names the modules whose run is not among the traces, or nil.
func (c *fileCollection) describeUnshownRuns(ctx context.Context) []string {
	var names problemList
	for _, m := range c.modulesWithRuns {
		if m.kind != tlaModule && m.kind != traceSpec {
			c.warnings = append(c.warnings, cmp.Or(m.name, "A file")+" is read as a specification, so the trace, graph or log in it is left out.")
		} else if ctx.Err() == nil && c.hasOtherRun(ctx, m) {
			names.addName(cmp.Or(m.name, "a module"))
		}
	}
	return names.formatWarning(
		"The run in %s is not shown. Open that file alone.",
		"The runs in %s are not shown. Open those files one by one.",
	)
}

// hasOtherRun reports whether a module has a run that is not among the traces. A module that cannot be read has none:
// TLC may keep the states in a binary file beside it.
func (c *fileCollection) hasOtherRun(ctx context.Context, m moduleWithRun) bool {
	o := c.readOptions
	o.checkMemory = func(Memory) error { return errTooCostlyToCompare } // a server's check could refuse all files
	runs, err := source{document: m.document, readOptions: o}.readTraces(ctx, m.kind)
	if err != nil {
		return errors.Is(err, errTooCostlyToCompare)
	}
	return !slices.ContainsFunc(c.traces, func(t *ParsedTrace) bool { return t.hasStatesOf(ctx, *runs[0]) })
}

// hasStatesOf reports whether two traces have the same states. It ignores their ends, because a module may not say
// that its run ends in a deadlock or a loop.
func (r *ParsedTrace) hasStatesOf(ctx context.Context, other ParsedTrace) bool {
	other.Ends = r.Ends
	other.Loop = r.Loop
	return len(r.States) == len(other.States) && r.describeShapeDifference(&other) == "" && r.describeValueDifference(ctx, &other) == ""
}
