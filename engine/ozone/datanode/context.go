package datanode

import "interleave/engine"

// Send puts a command into a heartbeat response.
func (d *Datanode) Send(c Command) { d.appendTo(OnTheWay, c) }

// BlocksDeliver allows a delivery if a command is on its way.
func (d *Datanode) BlocksDeliver() engine.Reason {
	if d.lengths[OnTheWay] == 0 {
		return engine.Because("no command is on its way to it")
	}
	return engine.Reason{}
}

// Deliver brings the oldest command to the state context.
func (d *Datanode) Deliver() { d.AddCommand(d.removeAt(OnTheWay, 0)) }

// AddCommand queues the command (StateContext.addCommand). If the datanode knows a term already, it first raises
// that term to the command's term. So it has the new leader's term before it dispatches that leader's command.
func (d *Datanode) AddCommand(c Command) {
	if d.Term > 0 {
		d.Term = max(d.Term, c.Term)
	}
	d.appendTo(Commands, c)
}

// BlocksHeartbeat allows a heartbeat response that raises a known term to that of the leader.
func (d *Datanode) BlocksHeartbeat(leader int8) engine.Reason {
	switch {
	case d.Term == 0:
		return engine.Because("it learns its first term from a command")
	case d.Term >= leader:
		return engine.Because("it knows the leader's term already")
	}
	return engine.Reason{}
}

// Heartbeat takes the term that a heartbeat response of the leader carries, with
// commands or without (HeartbeatEndpointTask.processResponse,
// StateContext.updateTermOfLeaderSCM, since HDDS-7621).
func (d *Datanode) Heartbeat(leader int8) { d.Term = leader }

// BlocksInitTerm allows a datanode that knows no term to take one from its queued commands.
func (d *Datanode) BlocksInitTerm() engine.Reason {
	switch {
	case d.Term > 0:
		return engine.Because("it knows the leader's term already")
	case d.lengths[Commands] == 0:
		return engine.Because("it has no command to take the term from")
	}
	return engine.Reason{}
}

// InitTerm takes the newest term in the command queue
// (StateContext.initTermOfLeaderSCM).
func (d *Datanode) InitTerm() {
	for _, c := range d.In(Commands) {
		d.Term = max(d.Term, c.Term)
	}
}

// A Fate says what happens to a command that is taken from the command queue.
type Fate int8

// The fates.
const (
	Outdated Fate = iota // dropped for its term, before it becomes a task
	Queued               // a task of its own
	Merged               // dropped: an equal task waits
	TooSoon              // dropped: an equal task is given up and not removed yet
	Covered              // dropped: an equal task is running
)

// BlocksDispatch allows the command thread to go on if it has a command and knows the leader's term.
func (d *Datanode) BlocksDispatch() engine.Reason {
	switch {
	case d.lengths[Commands] == 0:
		return engine.Because("its command queue is empty")
	case d.Term == 0:
		return engine.Because("it does not know the leader's term yet")
	}
	return engine.Reason{}
}

// Next returns the command that is dispatched next, what becomes of it, and the equal task that
// decides that.
func (d *Datanode) Next(r *Rules) (c Command, fate Fate, task Command) {
	c = d.In(Commands)[0]
	if c.Term < d.Term {
		return c, Outdated, Command{}
	}
	place, i := d.findEqualTask(r, &c)
	switch {
	case i < 0:
		return c, Queued, Command{}
	case place == Running:
		return c, Covered, d.In(place)[i]
	case place == Dropping:
		return c, TooSoon, d.In(place)[i]
	}
	return c, Merged, d.In(place)[i]
}

// Dispatch takes the next command from the queue, and drops it if its term is older than the datanode's term.
// Otherwise the command becomes a task of the supervisor, unless an equal task is in flight
// (StateContext.getNextCommand, ReplicationSupervisor.addTask).
func (d *Datanode) Dispatch(r *Rules, rec *engine.Recorder) (Command, Fate) {
	c, fate, _ := d.Next(r)
	d.removeAt(Commands, 0)
	switch fate {
	case Queued:
		d.appendTo(Waiting, c)
	case Merged, TooSoon, Covered:
		d.dropDuplicate(r, c)
	}
	if rec != nil {
		d.recordDispatch(r, &c, fate, rec)
	}
	return c, fate
}

// findEqualTask returns the place and index of the task in flight that a command equals. The index is
// -1 if there is none.
func (d *Datanode) findEqualTask(r *Rules, c *Command) (p Place, i int) {
	for _, p := range [...]Place{Running, Dropping, Waiting} {
		in := d.In(p)
		for i := range in {
			if !in[i].Has(Remembered) && r.Version.tasksEqual(&in[i], c) {
				return p, i
			}
		}
	}
	return Waiting, -1
}

// dropDuplicate drops a command that equals a task in flight (ReplicationSupervisor.addToQueue).
// Unpatched, nothing of it remains. If that task is later dropped for its old term, the work is never
// done, which is the bug of HDDS-16804.
func (d *Datanode) dropDuplicate(r *Rules, duplicate Command) {
	place, i := d.findEqualTask(r, &duplicate)
	task := &d.commands[d.startOf(place)+i]
	hasStarted := place == Running
	if !hasStarted && task.Term == duplicate.Term && duplicate.Deadline > task.Deadline {
		task.Marks |= Joined // Ozone has no such mark, and only the invariants read it
	}
	if r.Version.KeepsEqual { // the patch
		d.keepDuplicate(r, duplicate, *task, hasStarted)
	}
}

// keepDuplicate stores the last duplicate of a task in flight, as the patch does. The patch queues it
// later if the task is dropped without running, and the duplicate has a newer term.
//
// The model knows at once whether that can happen. If so, it stores the duplicate in Waiting, and otherwise in Kept.
func (d *Datanode) keepDuplicate(r *Rules, duplicate, task Command, hasStarted bool) {
	d.forgetDuplicate(r, &duplicate) // a task has at most one
	if !hasStarted && duplicate.Term > task.Term {
		d.keepAsReplacement(duplicate)
	} else {
		d.keepWithoutQueueing(duplicate)
	}
}

// keepAsReplacement stores a duplicate that becomes a task if its own task is dropped. Tasks run in
// the order in which they were made, so it takes its position in Waiting now. Threads skip it until
// [Datanode.Cleanup] removes its mark.
func (d *Datanode) keepAsReplacement(duplicate Command) {
	duplicate.Marks |= Remembered
	d.appendTo(Waiting, duplicate)
}

// keepWithoutQueueing stores a duplicate that the patch keeps but will never queue.
func (d *Datanode) keepWithoutQueueing(duplicate Command) {
	duplicate.Deadline = 0 // it is not looked at again
	d.insertSorted(Kept, duplicate)
}

// forgetDuplicate removes the duplicate that the patch has kept for the task that equals c, from
// either place.
func (d *Datanode) forgetDuplicate(r *Rules, c *Command) {
	for _, p := range [...]Place{Waiting, Kept} {
		for i := 0; i < int(d.lengths[p]); i++ {
			if kept := &d.In(p)[i]; kept.isKeptDuplicateIn(p) && r.Version.tasksEqual(kept, c) {
				d.removeAt(p, i)
				i--
			}
		}
	}
}

// isKeptDuplicateIn reports whether c, a command in place p, is a kept duplicate and not a task.
func (c *Command) isKeptDuplicateIn(p Place) bool { return p == Kept || c.Has(Remembered) }
