// Package cutfile has the rule for a trace whose file ends early.
package cutfile

import "interleave/engine"

// MayLackViolation reports whether a scenario is a trace that may end before the step that violates its property.
// JSON has that violation at the last step of the file. Pages must not blame that step.
func MayLackViolation(s *engine.Scenario) bool { return s.Truncated && s.Origin == engine.OriginTrace }
