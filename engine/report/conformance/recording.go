package conformance

import (
	"strconv"
	"strings"
)

// recordingLabel begins the line of a recording, whose fields are separated by tabs. The last field,
// "real-fix", is optional.
const recordingLabel = "Recording"

// Recording is a run that a real build has made, and that answer.txt cites.
type Recording struct {
	// Citation has the name of the run and the values that were read from the build, such as
	// "patched/limit om2/answer/4=WAITING".
	Citation string
	Build    string  // as in [Run]
	Builds   []Build // what Build names
	Setup    string  // in words
	Events   string  // the codes of all events that happened, joined by dots
	Step     int     // the number of events after which the values were read
	// IsRealFix reports whether the build had the project's own code for the fix in Setup.
	IsRealFix bool
}

func parseRecording(label, text string) (Recording, bool) {
	f := strings.Split(text, "\t")
	if label != recordingLabel || len(f) < 5 {
		return Recording{}, false
	}
	step, err := strconv.Atoi(f[4])
	r := Recording{Citation: f[0], Build: f[1], Setup: f[2], Events: f[3], Step: step}
	r.IsRealFix = len(f) > 5 && f[5] == "real-fix"
	return r, err == nil && step > 0
}

// FindRecording returns the recording with a citation.
func (c Comparison) FindRecording(citation string) (Recording, bool) {
	for _, r := range c.Recordings {
		if r.Citation == citation {
			return r, true
		}
	}
	return Recording{}, false
}
