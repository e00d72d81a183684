package hdds16092

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// The answers to "How bad is it?" and "Which releases?".
const (
	severity = "The window is a few statements long, and the last flush before a shutdown must fall into it. The OM then applies flushed entries " +
		"again. In this model it terminates at every start, or its database differs from the others'; no Ozone was run for that. The way " +
		"out is ozone repair om update-transaction."
	releases = "A shutdown can cause it since 2.1.0, when HDDS-13281 switched off the metadata entries of Ratis (read from the source, not run). " +
		"The fix is apache/ozone#10953."
)

// scope returns which cases a search of a setup covers.
func scope(u engine.Setup) string {
	return bounds(u) + kit.Only(u.Is("crash", "off"), ", no crash")
}
