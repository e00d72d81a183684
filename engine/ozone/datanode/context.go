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

// AddCommand raises the term to that of the command, if it is known at all, and
// queues the command (StateContext.addCommand). So the term is the new leader's
// before anything has looked at its command.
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

// Fate is what becomes of a command that is taken from the command queue.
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

// Dispatch takes the next command from the queue. One of an older term is
// dropped there; the handler of another makes a task of it and adds that to the
// supervisor (StateContext.getNextCommand, ReplicationSupervisor.addTask).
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
		d.tellDispatched(r, &c, fate, rec)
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
func (d *Datanode) dropDuplicate(r *Rules, c Command) {
	p, i := d.findEqualTask(r, &c)
	task := &d.commands[d.startOf(p)+i]
	if p != Running && task.Term == c.Term && c.Deadline > task.Deadline {
		task.Marks |= Joined // only for the invariants
	}
	if r.Version.KeepsEqual { // the patch of HDDS-16804
		mayReplaceTask := p != Running && c.Term > task.Term // only a newer term outlives the task
		d.keepDuplicate(r, c, mayReplaceTask)
	}
}

// keepDuplicate remembers a duplicate in place of an earlier one. If it may replace its task, it
// takes its position in the queue now, but no thread takes it until [Datanode.Cleanup] releases it.
func (d *Datanode) keepDuplicate(r *Rules, c Command, mayReplaceTask bool) {
	d.forgetDuplicate(r, &c)
	if mayReplaceTask {
		c.Marks |= Remembered
		d.appendTo(Waiting, c)
		return
	}
	c.Deadline = 0 // it is not looked at again
	d.insertSorted(Kept, c)
}

// forgetDuplicate removes the command that the patch has kept for the tasks that equal c.
func (d *Datanode) forgetDuplicate(r *Rules, c *Command) {
	for _, p := range [...]Place{Waiting, Kept} {
		for i := 0; i < int(d.lengths[p]); i++ {
			if k := &d.In(p)[i]; (p == Kept || k.Has(Remembered)) && r.Version.tasksEqual(k, c) {
				d.removeAt(p, i)
				i--
			}
		}
	}
}
