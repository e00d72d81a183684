package verdicts

import "interleave/engine"

// MatchesFingerprint reports whether a built-in report, with its own Build, has the rules and setups that
// its stored results came from. Only package scenarios may set it, and does so when it is imported. So a
// program without the built-in reports does not have to compile them.
var MatchesFingerprint = func(*engine.Scenario) bool { return false }
