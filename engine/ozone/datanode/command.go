package datanode

import "fmt"

// Kind is the type of a command. It includes the arguments that a version may compare, such as the target of
// a replication.
type Kind int8

// The kinds. The two reconcile commands list different peers, the two
// replication commands push to different targets.
const (
	Reconcile Kind = iota
	ReconcileD4
	EC
	ReplicationD2
	ReplicationD3
	Kinds int = iota
)

var kindNames = [...]string{"reconcile", "reconcile-d4", "ec", "replication-d2", "replication-d3"}

func (k Kind) String() string { return kindNames[k] }

// Said returns the name of each kind for use in a sentence, such as "the reconciliation".
func Said() []string {
	return []string{"the reconciliation", "the reconciliation with d4", "the reconstruction", "the replication to d2", "the replication to d3"}
}

// Kindred returns, for each kind, the name that its work has in cell keys, such as "replication-d2".
func Kindred() []string {
	var all []string
	for k := range Kind(Kinds) {
		all = append(all, k.Work().String())
	}
	return all
}

// Work maps kinds that ask for the same work to a single kind. ReconcileD4 becomes Reconcile, because the list of
// peers does not change the work.
func (k Kind) Work() Kind {
	if k == ReconcileD4 {
		return Reconcile
	}
	return k
}

// Replicates reports whether the command pushes a replica to a target. Only
// these tasks move to the pools of volumes.
func (k Kind) Replicates() bool { return k == ReplicationD2 || k == ReplicationD3 }

// FromManager reports whether SCM's ReplicationManager sends the command. Such
// a command has a deadline; reconcile commands come from an administrator and
// have none.
func (k Kind) FromManager() bool { return k.Work() != Reconcile }

// Command is a command of an SCM leader, or the task that the datanode creates for that command. The zero
// value is no command.
type Command struct {
	Container int8 // 1 is c1
	Kind      Kind
	Term      int8 // of the leader that sent it
	Marks     Mark
	Deadline  int16 // in minutes; 0 if there is none, or if it no longer matters
}

// A Mark is a set of flags on a command, which the datanode or an invariant reads.
type Mark int8

// The marks.
const (
	// Remembered marks a command in Waiting that is no task yet. It is the last duplicate
	// of a task in flight, which the patch of HDDS-16804 has kept.
	Remembered Mark = 1 << iota
	// Expired marks a task that is dropped because its deadline has passed.
	Expired
	// Joined marks a task that had a duplicate of the same term with a later deadline.
	Joined
	// Deposed marks a task that was started although its term was over.
	Deposed
)

// Has reports whether a mark is set.
func (c *Command) Has(m Mark) bool { return c.Marks&m != 0 }

// String returns the command as lists show it: "c11 reconcile t2".
func (c *Command) String() string { return fmt.Sprintf("c%d %s t%d", c.Container, c.Kind, c.Term) }

// Task returns the work that the command asks for, such as "reconcile c11".
func (c *Command) Task() string { return fmt.Sprintf(taskWords[c.Kind], c.Container) }

// taskWords name the work of each kind, with its container.
var taskWords = [...]string{"reconcile c%d", "reconcile c%d with d4", "reconstruct c%d", "replicate c%d to d2", "replicate c%d to d3"}

// Said returns the command for a sentence: "reconcile c11 (term 2)".
func (c *Command) Said() string {
	return fmt.Sprintf("%s (term %d)", c.Task(), c.Term)
}

// isOverdue reports whether the deadline has passed. A deadline of minute 5 has passed when now is 5.
func (c *Command) isOverdue(now int16) bool { return c.Deadline > 0 && now >= c.Deadline }

// sortsBefore orders the tasks in places whose order has no meaning, such as Running. Two states with the same tasks
// there are then equal.
func (c *Command) sortsBefore(o *Command) bool {
	switch {
	case c.Container != o.Container:
		return c.Container < o.Container
	case c.Kind != o.Kind:
		return c.Kind < o.Kind
	}
	return c.Term < o.Term
}

// tasksEqual reports whether the equals method of a version takes two tasks for equal. Unpatched, it
// ignores the term.
func (v Version) tasksEqual(a, b *Command) bool {
	switch {
	case a.Container != b.Container:
		return false
	case v.TermInKey && a.Term != b.Term: // an idea that HDDS-16804 rejects
		return false
	case v.PeersInKey: // before the fix of HDDS-13086
		return a.Kind == b.Kind
	}
	return a.Kind.Work() == b.Kind.Work()
}
