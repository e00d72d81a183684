package hdds16804

import (
	"fmt"
	"slices"

	"interleave/engine/symptom"
)

// The names of the lines that tell something about the bug.
const (
	taskIgnored = "task ignored" // for its term
	taskDone    = "task done"
)

// symptoms returns how logs show the bug. They show only its trigger: a duplicate is dropped without a line.
func symptoms() symptom.Guide {
	tasks := func(before, after string) []string {
		return []string{
			before + " {kind}Command: containerId={container}, {}" + after,
			before + " {kind}Command: {}, containerId={container}, {}" + after,
		}
	}
	return symptom.Guide{Subject: "container", Diagnose: diagnose, Lines: []symptom.Line{
		{Name: taskIgnored, Loggers: "ReplicationSupervisor", Level: "INFO", Forms: tasks("Ignoring {}", " since SCM leader has new term {}")},
		{Name: taskDone, Loggers: "ReplicationSupervisor", Level: "INFO", Forms: tasks("Successful {}", "")},
	}}
}

// diagnose judges the lines about one container.
func diagnose(e symptom.Evidence) symptom.Diagnosis {
	d := symptom.Diagnosis{Answer: symptom.NoSign, Reason: "No datanode dropped a queued task because SCM had a new leader."}
	for _, s := range e.Find(taskIgnored) {
		d = symptom.Diagnosis{
			Answer: symptom.Maybe, Lines: []symptom.Seen{s}, Roles: []symptom.Role{{Log: s.Component, Model: "d1"}},
			Reason: fmt.Sprintf("%s dropped a queued task for container %s because SCM had a new leader. If that leader had sent the same command, it was lost as a duplicate.", s.Node, e.Subject),
			Advice: "A duplicate is dropped without a line. Look in the log of the new SCM leader: did it send a command for container " + e.Subject + " before this time?",
		}
		done := e.Of(s.Component).Find(taskDone)
		later := slices.IndexFunc(done, func(t symptom.Seen) bool { return t.At >= s.At && t.Values["kind"] == s.Values["kind"] })
		if later < 0 {
			return d
		}
		d.Lines, d.Weak = append(d.Lines, done[later]), true
		d.Reason += " A later task did the work."
	}
	return d
}
