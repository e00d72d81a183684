package raft

// The largest sizes, so that a ring is a value of fixed size.
const (
	MaxMembers = 3
	MaxLog     = 12
)

// A Role is the Raft role of a member in its current term.
type Role int8

// The roles.
const (
	Follower Role = iota
	Leader
)

func (r Role) String() string { return [...]string{"FOLLOWER", "LEADER"}[r] }

// Entry is one entry of the log. A CONF entry lists the members that the ring has from then on. An entry without
// members is a transaction.
type Entry struct {
	Term int8
	Ring Peers
}

// Conf reports whether the entry is a CONF entry.
func (e Entry) Conf() bool { return e.Ring != 0 }

// Node is one member's view of the log: what is on its disk, and its commit
// index and role.
//
// The entries through Purged are no longer in the member's log, and are never sent to another member. The array
// still keeps them, to represent the content of a checkpoint. They are committed, so they are the same on every
// member.
type Node struct {
	Role     Role
	Term     int8
	Ring     Peers // the members at its start, until a CONF entry replaces them
	Commit   int8
	Snapshot int8 // last entry of its last snapshot
	Purged   int8 // the log begins after it
	Last     int8
	Entries  [MaxLog]Entry // entry i is at i-1
}

// At returns entry i, counted from 1. Where there is none it returns the zero Entry, whose term is 0.
func (n *Node) At(i int8) Entry {
	if i < 1 || i > n.Last {
		return Entry{}
	}
	return n.Entries[i-1]
}

// Writes returns the number of transactions in the log, including purged ones.
func (n *Node) Writes() int {
	writes := 0
	for _, e := range n.Entries[:n.Last] {
		if !e.Conf() {
			writes++
		}
	}
	return writes
}

// Start returns the first index that is not purged.
func (n *Node) Start() int8 { return n.Purged + 1 }

// appendEntry adds an entry of the node's own term: a CONF entry with a ring, or a transaction if ring
// is empty.
func (n *Node) appendEntry(ring Peers) {
	n.Entries[n.Last] = Entry{n.Term, ring}
	n.Last++
}

// truncate drops the entries after index last.
func (n *Node) truncate(last int8) {
	for i := last; i < n.Last; i++ {
		n.Entries[i] = Entry{}
	}
	n.Last = last
}

// Conf returns the members of the ring according to the node's last CONF entry, committed or not, and the members
// before that entry. at is the index of the entry, or 0 if the log has no CONF entry.
func (n *Node) Conf() (ring, before Peers, at int8) {
	ring, before = n.Ring, n.Ring
	for i, e := range n.Entries[:n.Last] {
		if e.Conf() {
			before = ring
			ring = e.Ring
			at = int8(i + 1)
		}
	}
	return ring, before, at
}

// Changed returns the index of the last CONF entry that changes the members, or 0. A startup entry
// does not change them.
func (n *Node) Changed() (at int8) {
	ring := n.Ring
	for i, e := range n.Entries[:n.Last] {
		if e.Conf() && e.Ring != ring {
			ring = e.Ring
			at = int8(i + 1)
		}
	}
	return at
}

// Members returns the members of the node's last CONF entry, committed or not.
func (n *Node) Members() Peers {
	for i := n.Last - 1; i >= 0; i-- {
		if e := n.Entries[i]; e.Conf() {
			return e.Ring
		}
	}
	return n.Ring
}

// Quorum reports whether the given members are enough to commit an entry or to elect a leader. While the last CONF
// entry is uncommitted, they must be a majority of both the old and the new ring. Ratis uses two entries for such a
// change: a joint configuration and a stable configuration.
func (n *Node) Quorum(some Peers) bool {
	ring, before, at := n.Conf()
	if !some.isMajorityOf(ring) {
		return false
	}
	isChanging := at > n.Commit && before != 0
	return !isChanging || some.isMajorityOf(before)
}

// Common returns how many entries two logs share, from the first one on.
func Common(x, y *Node) int8 {
	least := min(x.Last, y.Last)
	for i := least; i > 0; i-- {
		if x.Entries[i-1] == y.Entries[i-1] {
			return i // entries with the same index and term have the same predecessors
		}
	}
	return 0
}

// isAheadOf reports whether a log is more up to date than another, as an election compares them.
func (n *Node) isAheadOf(than *Node) bool {
	mine, other := n.At(n.Last).Term, than.At(than.Last).Term
	return mine > other || mine == other && n.Last > than.Last
}
