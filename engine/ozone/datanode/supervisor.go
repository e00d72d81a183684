package datanode

import "interleave/engine"

// A StartDecision says whether a thread starts the task that it has picked, or why it drops it.
type StartDecision int8

// The verdicts.
const (
	Starts   StartDecision = iota
	TooLate                // the deadline has passed
	TermOver               // the leader has a newer term
)

// nextTaskIndex returns the index in Waiting of the task that a pool runs next, or -1. Tasks of one
// priority run in the order in which they were made.
func (d *Datanode) nextTaskIndex(r *Rules, p Pool) int {
	in := d.In(Waiting)
	for i := range in {
		if !in[i].Has(Remembered) && r.poolOf(&in[i]) == p {
			return i
		}
	}
	return -1
}

// BlocksPick allows a pool to take a task if one waits and a thread is free.
func (d *Datanode) BlocksPick(r *Rules, p Pool) engine.Reason {
	threads := r.threadCount(p)
	switch {
	case d.nextTaskIndex(r, p) < 0 && p == Volume:
		return engine.Because("no replication task waits for a thread")
	case d.nextTaskIndex(r, p) < 0:
		return engine.Because("no task waits for a thread")
	case d.busyThreads(r, p) >= threads:
		return engine.Because("all its threads are busy: {0}", int(threads))
	}
	return engine.Reason{}
}

// Picked returns the task that a pool takes next, and whether it starts. The deadline is checked
// before the term.
func (d *Datanode) Picked(r *Rules, p Pool, now int16) (Command, StartDecision) {
	c := d.In(Waiting)[d.nextTaskIndex(r, p)]
	switch {
	case c.isOverdue(now):
		return c, TooLate
	case r.Version.ChecksTerm && c.Term < d.Term:
		return c, TermOver
	}
	return c, Starts
}

// Pick gives the next task a thread, which starts it or decides to drop it
// (TaskRunner.run). A dropped task stays in flight until Cleanup.
func (d *Datanode) Pick(r *Rules, p Pool, now int16, rec *engine.Recorder) (Command, StartDecision) {
	c, verdict := d.Picked(r, p, now)
	if rec != nil {
		d.recordTaskPicked(r, &c, verdict, now, rec)
	}
	task := d.removeAt(Waiting, d.nextTaskIndex(r, p))
	task.Deadline = 0 // it is not looked at again
	if verdict == Starts {
		d.forgetDuplicate(r, &task)
		task.Marks = 0
		if task.Term < d.Term {
			task.Marks = Deposed
		}
		d.insertSorted(Running, task)
		return c, verdict
	}
	if verdict == TooLate {
		task.Marks |= Expired
	} else {
		task.Marks = 0
	}
	d.appendTo(Dropping, task)
	return c, verdict
}

// BlocksCleanup allows the removal of a task that is being dropped.
func (d *Datanode) BlocksCleanup(container int8, kind Kind, term int8) engine.Reason {
	if d.indexOfTask(Dropping, container, kind, term) < 0 {
		return engine.Because("it is not dropping this task")
	}
	return engine.Reason{}
}

// Cleanup removes a dropped task from the set in flight, and returns it. With the patch of
// HDDS-16804, a kept duplicate of a newer term becomes a task in the same step.
func (d *Datanode) Cleanup(r *Rules, container int8, kind Kind, term int8, rec *engine.Recorder) Command {
	task := d.removeAt(Dropping, d.indexOfTask(Dropping, container, kind, term))
	isReplaced := d.queueKeptDuplicate(r, &task)
	if !isReplaced {
		d.forgetDuplicate(r, &task)
	}
	if rec != nil {
		recordTaskRemoved(r, isReplaced, rec)
	}
	return task
}

// queueKeptDuplicate turns the kept duplicate of a dropped task into a task, and reports whether it found such a
// duplicate. The duplicate is in the queue already, so only its mark Remembered is removed. Only keepDuplicate
// stores duplicates, so without the patch there are none.
func (d *Datanode) queueKeptDuplicate(r *Rules, dropped *Command) (found bool) {
	waiting := d.In(Waiting)
	for i := range waiting {
		if waiting[i].Has(Remembered) && r.Version.tasksEqual(&waiting[i], dropped) {
			waiting[i].Marks &^= Remembered
			found = true
		}
	}
	return found
}

// BlocksFinish allows the end of a task that is running.
func (d *Datanode) BlocksFinish(container int8, kind Kind, term int8) engine.Reason {
	if d.indexOfTask(Running, container, kind, term) < 0 {
		return engine.Because("it is not running this task")
	}
	return engine.Reason{}
}

// Finish ends the work of a task.
func (d *Datanode) Finish(r *Rules, container int8, kind Kind, term int8, rec *engine.Recorder) {
	task := d.removeAt(Running, d.indexOfTask(Running, container, kind, term))
	d.forgetDuplicate(r, &task)
	if rec != nil {
		recordTaskFinished(r, &task, rec)
	}
}

// Has reports whether a place has a command for a work with a term.
func (d *Datanode) Has(p Place, container int8, work Kind, term int8) bool {
	in := d.In(p)
	for i := range in {
		if in[i].Container == container && in[i].Kind.Work() == work && in[i].Term == term && !in[i].Has(Remembered) {
			return true
		}
	}
	return false
}

// Ahead counts the commands with this container, work and term that have not reached the supervisor yet. They are on
// their way, or in the command queue.
func (d *Datanode) Ahead(container int8, work Kind, term int8) int {
	n := 0
	for _, p := range [...]Place{OnTheWay, Commands} {
		in := d.In(p)
		for i := range in {
			if in[i].Container == container && in[i].Kind.Work() == work && in[i].Term == term {
				n++
			}
		}
	}
	return n
}
