package fix

import (
	"interleave/engine"
	"interleave/engine/analysis"
)

// Breaks reports whether a run breaks a rule. If the rule must hold in the end, the run goes
// on until it is over.
func Breaks(t engine.Trace, rule string) Answer {
	answer, _ := findViolation(t, rule)
	return answer
}

// findViolation is like [Breaks], and also returns the cells that show the first violation.
func findViolation(t engine.Trace, rule string) (Answer, []string) {
	answer := Unknown // another run may break a rule that must always hold
	for _, v := range t.Steps[0].Verdicts {
		if v.Property == rule && v.Kind == engine.KindEventually {
			if continued, settled := analysis.Continue(t); settled >= 0 {
				t, answer = continued.Ended(), No
			}
		}
	}
	for _, s := range t.Steps {
		for _, v := range s.Verdicts {
			if v.Property == rule && v.Outcome == engine.Broken {
				return Yes, v.Cells
			}
		}
	}
	return answer, nil
}
