//go:build !js

package scenarios

import "interleave/engine"

// newMatcher returns a function that reports whether a report has its recorded fingerprint.
func newMatcher() func(*engine.Scenario) bool { return newSourceTree(modelSource{}).matches }
