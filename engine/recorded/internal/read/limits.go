package read

import "fmt"

// Limits on what is built from a file. docs/security.md lists the limits for which a file is refused.
const (
	maxLogProcesses = 1000
	maxLogCells     = 100_000    // processes times fields: every state of a log shows them all
	maxVariables    = 10_000     // of a trace, or fields of a log
	maxTraceValues  = 10_000_000 // states times variables, where every state has all variables
)

// checkSize returns an error if a trace is too large to have every variable in every state.
func (o readOptions) checkSize(states, variables int) error {
	switch {
	case o.isLenient:
		return nil
	case variables > maxVariables:
		return fmt.Errorf("this file has %d variables or fields, and at most %d can be shown: leave some out", variables, maxVariables)
	case states*variables > maxTraceValues:
		return fmt.Errorf("this file has %d states of %d variables, and at most %d values can be shown: leave out states or variables", states, variables, maxTraceValues)
	}
	return nil
}

func tooManyProcessesError(field string, n int) error {
	return fmt.Errorf("the field %s of this log names %d processes, and at most %d can be shown: choose another field with --process", field, n, maxLogProcesses)
}
