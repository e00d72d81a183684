package match

import (
	"fmt"
	"slices"

	"interleave/engine"
)

// Tell is a line by which a log would tell two schedules apart, as the model writes it.
type Tell struct {
	engine.LogLine
	Breaks bool // the schedule that breaks the property writes it, and the other does not
}

// findDistinguishingLine returns a line that tells a schedule which breaks a property from one
// which keeps it, or nil. It prefers the last line before the violation that the other schedule
// does not write. The given logs lack that line: they leave out its level or its component, or it
// is missing.
func findDistinguishingLine(m engine.Machine, property string, breaks, keeps engine.Schedule) *Tell {
	until, all := linesOfSchedule(m, breaks, property)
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

// linesOfSchedule returns the lines that Ozone would write in a schedule: those until a property
// breaks, and all of them.
func linesOfSchedule(m engine.Machine, schedule engine.Schedule, property string) (until, all []engine.LogLine) {
	broken := false
	for _, step := range engine.Replay(m, schedule).Steps {
		for _, l := range step.Effects.Log {
			if l.Level != engine.Note {
				all = append(all, l)
			}
		}
		if !broken {
			until = slices.Clone(all)
		}
		for _, v := range step.Verdicts {
			broken = broken || v.Property == property && v.Outcome == engine.Broken
		}
	}
	return until, all
}

// Tells returns a sentence on the log line that would distinguish a schedule which breaks the
// property from one which keeps it.
func (j Judged) Tells() string {
	if j.Tell == nil {
		return "Ozone writes the same lines in both."
	}
	which := map[bool]string{true: "breaks", false: "keeps"}[j.Tell.Breaks]
	return fmt.Sprintf("Only the run that %s it writes this line: %s", which, j.Tell.LogLine)
}
