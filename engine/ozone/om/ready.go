package om

import "interleave/engine/ozone/raft"

// A Status is the leader status that an OM reports.
type Status int8

// The statuses (OzoneManagerRatisServer.RaftServerStatus).
const (
	NotLeader Status = iota
	LeaderNotReady
	LeaderReady
)

func (s Status) String() string {
	return [...]string{"NOT_LEADER", "LEADER_AND_NOT_READY", "LEADER_AND_READY"}[s]
}

// Readiness lists the mechanisms in which versions differ when they decide whether an OM is ready, and
// how it reads. The zero value is the unpatched code.
type Readiness struct {
	// NeedsTerm makes READY also need the term of the applied index to be the current
	// one (the patch).
	NeedsTerm bool
	// NeedsIndex makes READY mean an applied index at or past the startup entry, as
	// with Ratis 2.
	NeedsIndex bool
	// RejectsFollowerRead rejects LINEARIZABLE_ALLOW_FOLLOWER on a leader that
	// is not ready.
	RejectsFollowerRead bool
	// LeaseIsForFollowers keeps a leader from answering by local lease.
	LeaseIsForFollowers bool
	// ServiceWaits gives the two deleting services their own check of whether the leader is ready.
	ServiceWaits bool
	// StartupWaits makes Ratis complete the startup future only when every transaction
	// before the startup entry is executed.
	StartupWaits bool
	// NotifiesInOrder lets a CONF entry release a ReadIndex wait only when every
	// transaction before it is executed.
	NotifiesInOrder bool
	// CallbackWaits makes notifyLeaderReady hold the updater until the apply queue is
	// empty.
	CallbackWaits bool
}

// StartupDone reports whether a leader's startup future is complete, which is
// what Ratis calls ready (LeaderStateImpl.checkReady).
func (p *Pipeline) StartupDone(v *Readiness, n *raft.Node) bool {
	start := n.StartIndex()
	isCallingForStart := p.Calling && p.Handed+1 == start // the updater is inside notifyLeaderReady
	hasReachedStart := p.Handed >= start || isCallingForStart
	if start == 0 || !hasReachedStart {
		return false
	}
	return !v.StartupWaits || p.CaughtUp(n)
}

// CaughtUp reports whether a leader has executed every transaction before its
// term.
func (p *Pipeline) CaughtUp(n *raft.Node) bool {
	return p.Executed >= n.Transaction(n.StartIndex())
}

// Status returns what the OM says of its leadership (OzoneManagerRatisServer.getLeaderStatus).
func (p *Pipeline) Status(v *Readiness, n *raft.Node) Status {
	if n.Role != raft.Leader {
		return NotLeader
	}
	ready := p.StartupDone(v, n)
	switch {
	case v.NeedsIndex:
		ready = p.Applied >= n.StartIndex()
	case v.NeedsTerm: // the patch of HDDS-17579
		ready = ready && n.At(p.Applied).Term == n.Term
	}
	if ready {
		return LeaderReady
	}
	return LeaderNotReady
}
