package datanode

import (
	"fmt"

	"interleave/engine"
)

// The functions here record the log lines of the modelled classes, in the words of Ozone's source. "…" replaces
// an ID or a time that the model does not have. Ozone logs nothing when it drops a duplicate, so the model
// does not either.

var commandNames = [...]string{
	"reconcileContainerCommand: containerId=%d, peerNodes=[d2, d3]",
	"reconcileContainerCommand: containerId=%d, peerNodes=[d2, d4]",
	"reconstructECContainersCommand: …, containerID: %d, …",
	"replicateContainerCommand: …, containerId=%d, …, targetNode=d2, …",
	"replicateContainerCommand: …, containerId=%d, …, targetNode=d3, …",
}

// Text returns the command as Ozone prints it.
func (c *Command) Text() string { return fmt.Sprintf(commandNames[c.Kind], c.Container) }

// taskTextForLog returns what Ozone prints of the command in the lines of its task.
func (c *Command) taskTextForLog() string {
	if c.Kind == EC {
		return fmt.Sprintf("reconstructECContainersCommand: containerID=%d, …", c.Container)
	}
	return c.Text()
}

// clockTime formats a minute of the clock and some seconds as a time of day.
func clockTime(minute int16, seconds int) string {
	return fmt.Sprintf("%02d:%02d:%02d", minute/60, minute%60, seconds)
}

func addToCounter(r *Rules, counter string, n int, rec *engine.Recorder) {
	rec.Count(r.Name()+"/counter/"+counter, n)
}

// recordDispatch records the log line or the count for a command that the command thread dispatches.
// Ozone has no counter for commands that are dropped because an equal task exists, so the model
// counts them in its own counter, "silent/merged".
func (d *Datanode) recordDispatch(r *Rules, c *Command, fate Fate, rec *engine.Recorder) {
	switch fate {
	case Outdated:
		rec.Log(r.Name(), engine.Warn, "StateContext", "Detect and drop a SCMCommand %s from stale leader SCM, stale term %d, latest term %d.",
			c.Text(), c.Term, d.Term)
	case Queued:
		addToCounter(r, "queued", 1, rec)
	case Merged, TooSoon, Covered:
		rec.Count(r.Name()+"/silent/merged", 1)
	}
}

// recordTaskPicked logs what a thread logs before it runs a task or drops it.
func (d *Datanode) recordTaskPicked(r *Rules, c *Command, verdict StartDecision, now int16, rec *engine.Recorder) {
	addToCounter(r, "requests", 1, rec)
	switch verdict {
	case Starts:
		rec.Count(fmt.Sprintf("%s/processed/c%d", r.Name(), c.Container), 1)
	case TooLate:
		addToCounter(r, "timeout", 1, rec)
		rec.Log(r.Name(), engine.Info, "ReplicationSupervisor", "Ignoring QUEUED %s, queued at … since the deadline has passed (%s < %s)",
			c.taskTextForLog(), clockTime(c.Deadline, 0), clockTime(now, 1))
	case TermOver:
		rec.Count(r.Name()+"/silent/term", 1)
		rec.Log(r.Name(), engine.Info, "ReplicationSupervisor", "Ignoring QUEUED %s, queued at … since SCM leader has new term (%d < %d)",
			c.taskTextForLog(), c.Term, d.Term)
	}
}

// recordTaskRemoved updates the gauge of queued tasks. Ozone logs nothing here.
func recordTaskRemoved(r *Rules, isReplaced bool, rec *engine.Recorder) {
	addToCounter(r, "queued", -1, rec)
	if isReplaced {
		addToCounter(r, "queued", 1, rec)
	}
}

func recordTaskFinished(r *Rules, c *Command, rec *engine.Recorder) {
	addToCounter(r, "queued", -1, rec)
	addToCounter(r, "success", 1, rec)
	rec.Log(r.Name(), engine.Info, "ReplicationSupervisor", "Successful DONE %s", c.taskTextForLog())
}
