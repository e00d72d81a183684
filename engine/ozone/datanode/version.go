package datanode

import (
	"strconv"
	"strings"
)

// A Version selects the supervisor code that a datanode runs. Each field is one mechanism in which
// versions differ.
type Version struct {
	// ChecksTerm means that a task that gets a thread is dropped if its term is older than
	// the datanode's (TaskRunner.run, since HDDS-7620).
	ChecksTerm bool
	// PeersInKey means that two reconcile tasks of a container are equal only if they list
	// the same peers (ReconcileContainerCommand.equals before HDDS-13086).
	PeersInKey bool
	// TermInKey means that two tasks are equal only if their terms are.
	TermInKey bool
	// KeepsEqual means that the supervisor keeps the last command that equalled a task in
	// flight. If the task is dropped without running and the command's term is
	// newer than the task's, the command is queued (the patch of HDDS-16804).
	KeepsEqual bool
}

// Rules holds the configuration of a datanode, which does not change in a run.
type Rules struct {
	Number  int8 // 1 is d1
	Version Version
	Threads int8 // of the global pool (hdds.datanode.replication.streams.limit)
	// VolumeThreads is the size of the volume's thread pool, which runs the replication tasks. The model has a
	// single volume. With 0, the volume has no pool of its own.
	VolumeThreads int8
}

// Name returns the name of the datanode, such as "d1".
func (r *Rules) Name() string { return "d" + strconv.Itoa(int(r.Number)) }

// Pool is a pool of threads with its queue.
type Pool int8

// The pools.
const (
	Global Pool = iota
	Volume
)

func (r *Rules) poolOf(c *Command) Pool {
	if r.VolumeThreads > 0 && c.Kind.Replicates() {
		return Volume
	}
	return Global
}

func (r *Rules) threadCount(p Pool) int8 {
	if p == Volume {
		return r.VolumeThreads
	}
	return r.Threads
}

// Key names what two tasks of a kind must share to count as equal, such as "container + term".
func (v Version) Key(k Kind) string {
	parts := []string{"container"}
	switch {
	case k.Replicates():
		parts = append(parts, "target")
	case k.Work() == Reconcile && v.PeersInKey:
		parts = append(parts, "peers")
	}
	if v.TermInKey {
		parts = append(parts, "term")
	}
	return strings.Join(parts, " + ")
}

// KeySays returns Key for readers: "container, term".
func (v Version) KeySays(k Kind) string {
	return strings.ReplaceAll(v.Key(k), " + ", ", ")
}
