package analysis

import (
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/compare"
)

// A model may require a property only once some node has the patch. In HDDS-17579, only the patch requires that
// a ready leader has flushed. If om1 is patched and om2 is not, om2 may violate that property as it always could.
// That is no latent defect, because it would blame om1's patch for it.

// An exemption names a violation that pages do not count.
type exemption struct{ step, property int }

// findExemptions returns the latent defects of ext that pages do not count. Such a defect is only on unpatched nodes,
// and violates a property that is not required when all nodes are unpatched.
func (ext *ExtendedRun) findExemptions(replay Replayer) (all []exemption) {
	unpatched, ok := compare.WithRole(ext.Setup, engine.SetupUnpatched)
	if !ok || unpatched == ext.Setup || ext.MayUpgrade() {
		return nil
	}
	for _, v := range replay(unpatched, nil).Steps[0].Properties {
		property := ext.propertyIndex(v.Property)
		if !v.Optional || property < 0 || ext.roles[property] != cause {
			continue
		}
		for step := range ext.Trace.Steps {
			if ext.isViolated(step, property) && ext.areUnpatched(ext.Trace.Steps[step].Properties[property].Cells, unpatched) {
				all = append(all, exemption{step: step, property: property})
			}
		}
	}
	return all
}

// areUnpatched reports whether all the cells are on nodes that run the same version as in the unpatched setup. It is
// false if there are no cells.
func (ext *ExtendedRun) areUnpatched(cells []string, unpatched engine.Setup) bool {
	for _, sw := range ext.Setup.Scenario().Switches {
		isOnNode := func(cell string) bool { return strings.HasPrefix(cell, sw.Component+"/") }
		if sw.Version && ext.Setup.Get(sw.Key) != unpatched.Get(sw.Key) && slices.ContainsFunc(cells, isOnNode) {
			return false
		}
	}
	return len(cells) > 0
}

// exempt judges the steps of a new extended run again, and ignores the exempted violations.
func (ext *ExtendedRun) exempt(exemptions []exemption) {
	ext.exemptions = exemptions
	if len(exemptions) == 0 {
		return
	}
	ext.Trace = withExemptions(ext.Trace, exemptions)
	ext.Landmarks.Latent = -1
	ext.Landmarks.Failure = -1
	ext.Landmarks.Recovered = -1
	ext.judgeSteps()
}

// withExemptions returns a copy of a trace in which the exempted violations are marked Optional. It ignores
// exemptions for steps after the end of the trace.
func withExemptions(t engine.Trace, exemptions []exemption) engine.Trace {
	t.Steps = slices.Clone(t.Steps)
	for _, x := range exemptions {
		if x.step <= t.Len() {
			step := &t.Steps[x.step]
			step.Properties = slices.Clone(step.Properties)
			step.Properties[x.property].Optional = true
		}
	}
	return t
}

// applyExemptions applies ext's exemptions to r, so that both count the same violations. r must be a new [Run] of ext's
// own steps.
func (ext *ExtendedRun) applyExemptions(r *Run) {
	if len(ext.exemptions) > 0 {
		r.Trace = withExemptions(r.Trace, ext.exemptions)
		r.firstViolated = compare.FirstViolation(r.Trace, "")
	}
}

// hasLatentDefect reports whether a step has a latent defect of property i: the property describes a cause, the step
// violates it, and it is required at that step.
func (ext *ExtendedRun) hasLatentDefect(step, i int) bool {
	return ext.roles[i] == cause && ext.isViolated(step, i) && !ext.Trace.Steps[step].Properties[i].Optional
}
