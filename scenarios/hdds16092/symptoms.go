package hdds16092

import (
	"slices"
	"strings"

	"interleave/engine/symptom"
)

// The names of the log lines that are evidence for or against the bug.
const (
	omRestarted  = "restarted"
	omTerminated = "terminated"
)

// symptoms returns how logs show the bug.
func symptoms() symptom.Guide {
	const machine = "OzoneManagerStateMachine"
	return symptom.Guide{Diagnose: diagnose, Lines: []symptom.Line{
		{Name: omRestarted, Loggers: machine, Level: "INFO", Forms: []string{"LastAppliedIndex is set from TransactionInfo from OM DB as {}"}},
		{Name: omTerminated, Loggers: machine, Level: "ERROR", Forms: []string{"Terminating with exit status {}: Request {}"}},
	}}
}

// diagnose looks for an OM that applies an entry again after a restart.
func diagnose(e symptom.Evidence) symptom.Diagnosis {
	const cause = "Trying to set updateID"
	d := symptom.Diagnosis{Answer: symptom.NoSign, Reason: "No OM restarted from a stored transaction index."}
	if restarts := e.Find(omRestarted); restarts != nil {
		d = symptom.Diagnosis{
			Answer: symptom.Maybe, Lines: restarts[:1],
			Reason: restarts[0].Node + " restarted from its stored transaction index. If that was too low, it applied entries twice.",
			Advice: "Compare this OM's keys with those of its peers: the bug can change data without an exception.",
		}
	}
	for _, om := range e.Logs {
		var restart []symptom.Seen // the last one so far
		for _, s := range e.Of(om).InOrder(omRestarted, omTerminated) {
			lines := append(slices.Clone(restart), s)
			switch {
			case s.Name == omRestarted:
				restart = []symptom.Seen{s}
			case restart != nil && strings.Contains(s.Cause, cause):
				return symptom.Diagnosis{
					Answer: symptom.Bug, Lines: lines,
					Reason: s.Node + " terminated after a restart, on an entry that is older than its key: it had flushed that entry before.",
				}
			case strings.Contains(s.Cause, cause):
				d = symptom.Diagnosis{
					Answer: symptom.Maybe, Lines: lines,
					Reason: s.Node + " terminated on an entry that is older than its key, but no line shows a restart before that.",
					Advice: "Give the log of " + s.Node + " since its last start, with its INFO lines.",
				}
			case s.Cause == "":
				d = symptom.Diagnosis{
					Answer: symptom.Maybe, Lines: lines,
					Reason: s.Node + " terminated on a request.",
					Advice: "Give the stack trace behind that line too. With this bug it says “" + cause + "”.",
				}
			}
		}
	}
	return d
}
