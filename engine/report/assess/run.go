package assess

import (
	"interleave/engine"
	"interleave/engine/analysis"
)

// Violates reports whether a run violates a property. For a liveness property, it first continues the run with its
// tail. The answer is No only if that run settles and meets the property. An invariant that holds in this run
// gives Unknown, because another run may violate it.
func Violates(t engine.Trace, property string) Tristate {
	answer, _ := Violation(t, property)
	return answer
}

// Violation is like [Violates], and also returns the cells that show the first violation.
func Violation(t engine.Trace, property string) (Tristate, []string) {
	answer := Unknown // another run may violate an invariant
	for _, v := range t.Steps[0].Properties {
		if v.Property == property && v.Kind == engine.KindEventually {
			if continued, settled := analysis.Continue(t); settled >= 0 {
				t = continued.Finalized()
				answer = No
			}
		}
	}
	for _, s := range t.Steps {
		for _, v := range s.Properties {
			if v.Property == property && v.Result == engine.Violated {
				return Yes, v.Cells
			}
		}
	}
	return answer, nil
}
