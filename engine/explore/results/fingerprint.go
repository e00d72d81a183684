package results

import "interleave/engine"

// MatchesFingerprint reports whether a scenario is a built-in report with its own Build, and still has the
// properties and setups that its stored results came from. Only package scenarios may set this variable, and does
// so when it is imported. That way a program without the built-in reports does not have to compile them.
var MatchesFingerprint = func(*engine.Scenario) bool { return false }
