package address

import (
	"fmt"
	"strconv"
	"strings"
)

// Otherwise locates the first step at which a run differs from the file that it was read from,
// because the model has changed or somebody has edited the file.
type Otherwise struct {
	Revision int    // the revision of the model that the file was made with; 0 if unknown
	Step     int    // the first step that differs from the file, from 1
	What     string // "unknown", "missed", "happens", "state" or "start"
}

// mismatchClauses has the words for each kind of difference, which follow "its step 13".
var mismatchClauses = map[string]string{
	"unknown": "is unknown, so the rest of the run is left out",
	"missed":  "happened when the file was made, and cannot happen now",
	"happens": "did not happen when the file was made, and happens now",
	"state":   "leads to another state than in the file",
	"start":   "begins in another state than in the file",
}

// String returns the difference in sentences, or "" if everything is as in the file.
func (o Otherwise) String() string {
	if o.Step < 1 || mismatchClauses[o.What] == "" {
		return ""
	}
	made := ""
	if o.Revision > 0 {
		made = fmt.Sprintf(", made with revision %d of the model", o.Revision)
	}
	return fmt.Sprintf("This run is from a file%s. Its step %d %s. You see the step before it.", made, o.Step, mismatchClauses[o.What])
}

// fileMismatchKey is the key of the note that a run differs from the file that it was read from.
const fileMismatchKey = "file"

// Part returns the part of a query that makes the page report the difference, or "" if there is
// none.
func (o Otherwise) Part() string {
	if o.String() == "" {
		return ""
	}
	return fmt.Sprintf("%s=%d.%d.%s", fileMismatchKey, o.Revision, o.Step, o.What)
}

// parseOtherwise parses a value of the form "revision.step.what". It returns the zero value if the
// step is out of range.
func parseOtherwise(value string) (o Otherwise) {
	revision, rest, _ := strings.Cut(value, ".")
	step, what, _ := strings.Cut(rest, ".")
	o.Revision, _ = strconv.Atoi(revision) // 0, for unknown, if it is not a number
	o.Step, _ = strconv.Atoi(step)
	if o.Step > MaxEvents {
		return Otherwise{}
	}
	o.What = what
	return o
}
