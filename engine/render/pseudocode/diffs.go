package pseudocode

import (
	"github.com/a-h/templ"

	"interleave/engine"
)

// Diff returns the diff of a run's version with the lines that ran up to a step, or nil if there is none.
func Diff(setup engine.Setup, t engine.Trace, step int) templ.Component {
	if code := at(setup, t, step); code != nil {
		return code.Render()
	}
	return nil
}

// Diffs returns the pseudocode of a scenario's patch, or nil, and that of its other versions.
func Diffs(s *engine.Scenario) (patch templ.Component, others []templ.Component) {
	if code := plain(s); code != nil {
		patch = code.Render()
	}
	for _, code := range otherFixes(s) {
		others = append(others, code.Render())
	}
	return patch, others
}
