package stepview

import "interleave/engine"

// maxLogLines is the number of lines that the server log shows.
const maxLogLines = 12

// loggedLine is a line of the server log.
type loggedLine struct {
	engine.LogLine
	step int
}

// serverLog returns the newest lines that were logged up to the step shown. The newest step comes
// first, and the lines of one step keep their order.
func (u *Run) serverLog() []loggedLine {
	var all []loggedLine
	for n := u.a.Step; n > 0 && len(all) < maxLogLines; n-- {
		for _, line := range u.trace.Steps[n].Effects.Log {
			all = append(all, loggedLine{line, n})
		}
	}
	return all
}
