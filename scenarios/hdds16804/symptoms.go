package hdds16804

import (
	"fmt"

	"interleave/engine/symptom"
)

// The names of the log lines that are evidence for or against the bug.
const (
	taskIgnored = "task ignored" // for its term
	taskExpired = "task expired" // which hides whether its term was over too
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
		{Name: taskExpired, Loggers: "ReplicationSupervisor", Level: "INFO", Forms: tasks("Ignoring {}", " since the deadline has passed {}")},
		{Name: taskDone, Loggers: "ReplicationSupervisor", Level: "INFO", Forms: tasks("Successful {}", "")},
	}}
}

// diagnose judges the lines about one container.
func diagnose(e symptom.Evidence) symptom.Diagnosis {
	advice := "A duplicate is dropped without a line. Look in the log of the SCM leader: did it send another command for container " + e.Subject + " while this task waited?"
	d := symptom.Diagnosis{Answer: symptom.NoSign, Reason: "No datanode dropped a queued task."}
	if expired := e.Find(taskExpired); expired != nil {
		d = symptom.Diagnosis{
			Answer: symptom.Maybe, Lines: expired[:1], Weak: true, Roles: []symptom.Role{{Log: expired[0].Component, Model: "d1"}},
			Reason: fmt.Sprintf("%s dropped a queued task for container %s after its deadline. Any equal command that came while it waited was lost as a duplicate.", expired[0].Node, e.Subject),
			Advice: advice,
		}
	}
	type work struct{ datanode, kind string }
	lastDone := map[work]symptom.Seen{}
	for _, s := range e.Find(taskDone) {
		lastDone[work{s.Component, s.Values["kind"]}] = s
	}
	for _, s := range e.Find(taskIgnored) {
		d = symptom.Diagnosis{
			Answer: symptom.Maybe, Lines: []symptom.Seen{s}, Roles: []symptom.Role{{Log: s.Component, Model: "d1"}},
			Reason: fmt.Sprintf("%s dropped a queued task for container %s because SCM had a new leader. If that leader had sent the same command, it was lost as a duplicate.", s.Node, e.Subject),
			Advice: advice,
		}
		done := lastDone[work{s.Component, s.Values["kind"]}]
		if done.At < s.At {
			return d
		}
		d.Lines = append(d.Lines, done)
		d.Weak = true
		d.Reason += " A later task did the work."
	}
	return d
}
