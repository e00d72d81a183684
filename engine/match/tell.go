package match

import (
	"fmt"
	"slices"

	"interleave/engine"
)

// Tell is a log line that would distinguish two schedules, because only one of them writes it. It has the model's
// wording.
type Tell struct {
	engine.LogLine
	Violates bool // the schedule that violates the property writes it, and the other does not
}

// findDistinguishingLine returns a log line that only one of two schedules writes, or nil. The first schedule
// violates the property, and keeps does not. It prefers the last line up to the violation that keeps does not
// write. The given logs lack the line: they leave out its level or its component, or it is missing.
func findDistinguishingLine(m engine.Machine, property string, violates, keeps engine.Schedule) *Tell {
	until, all := linesOfSchedule(m, violates, property)
	_, kept := linesOfSchedule(m, keeps, property)
	if only := subtractLines(until, kept); only != nil {
		return &Tell{only[len(only)-1], true}
	}
	if only := subtractLines(kept, all); only != nil {
		return &Tell{only[0], false}
	}
	return nil
}

// subtractLines returns the lines that others lack, or have less often.
func subtractLines(lines, others []engine.LogLine) []engine.LogLine {
	others = slices.Clone(others)
	var only []engine.LogLine
	for _, l := range lines {
		if i := slices.Index(others, l); i >= 0 {
			others = slices.Delete(others, i, i+1)
		} else {
			only = append(only, l)
		}
	}
	return only
}

// linesOfSchedule returns the lines that Ozone would write in a schedule. until has the lines up to the step that
// violates the property, and all has every line.
func linesOfSchedule(m engine.Machine, schedule engine.Schedule, property string) (until, all []engine.LogLine) {
	violated := false
	for _, step := range engine.Replay(m, schedule).Steps {
		for _, l := range step.Effects.Log {
			if l.Level != engine.Note {
				all = append(all, l)
			}
		}
		if !violated {
			until = slices.Clone(all)
		}
		for _, v := range step.Properties {
			violated = violated || v.Property == property && v.Result == engine.Violated
		}
	}
	return until, all
}

// Tells returns a sentence about the log line that would show whether the property was violated.
func (j Judged) Tells() string {
	if j.Tell == nil {
		return "Ozone writes the same lines in both."
	}
	which := map[bool]string{true: "breaks", false: "keeps"}[j.Tell.Violates]
	return fmt.Sprintf("Only the run that %s it writes this line: %s", which, j.Tell.LogLine)
}
