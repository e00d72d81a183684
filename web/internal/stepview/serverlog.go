package stepview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/sentences"
)

// maxLogLines is the number of lines after which the server log includes no earlier step.
const maxLogLines = 12

// serverLog is what the components of one run have logged.
type serverLog struct {
	caption string // of one of two runs
	lines   []loggedLine
}

// loggedLine is one line of the server log.
type loggedLine struct {
	level, text string
	step        int
	isNew       bool // the step shown has logged it
}

func newServerLogs(runs []*Run) []serverLog {
	var all []serverLog
	for _, r := range runs {
		all = append(all, serverLog{sentences.Capitalize(r.caption), recentLogLines(r)})
	}
	return all
}

// recentLogLines returns the newest lines that were logged up to the step shown. The newest step
// comes first, and the lines of one step keep their order.
func recentLogLines(r *Run) []loggedLine {
	var all []loggedLine
	for n := r.addr.Step; n > 0 && len(all) < maxLogLines; n-- {
		for _, line := range r.trace.Steps[n].Effects.Log {
			all = append(all, loggedLine{string(line.Level), r.addr.Scenario.Written(line), n, n == r.addr.Step})
		}
	}
	return all
}

// hasLogLines reports whether any step of a run writes a log line.
func hasLogLines(r *Run) bool {
	return slices.ContainsFunc(r.trace.Steps, func(step engine.Step) bool { return step.Effects.Log != nil })
}
