package om

// Mode is the consistency that a client asks for in a read
// (ReadConsistencyHint).
type Mode int8

// The modes.
const (
	NoHint Mode = iota
	DefaultRead
	LeaderOnly
	AllowFollower
	LocalLease
	Modes = 5
)

// String returns the mode in Ozone's spelling.
func (m Mode) String() string {
	return [...]string{"no hint", "DEFAULT", "LINEARIZABLE_LEADER_ONLY", "LINEARIZABLE_ALLOW_FOLLOWER", "LOCAL_LEASE"}[m]
}

// A Way says how an OM handles a read when it arrives.
type Way int8

// The ways.
const (
	RejectNotLeader Way = iota // OMNotLeaderException
	RejectNotReady             // OMLeaderNotReadyException
	Local                      // answered at once from the caches and RocksDB
	Ratis                      // goes through Ratis, which waits for a read index
)

func (w Way) String() string {
	return [...]string{"OMNotLeaderException", "OMLeaderNotReadyException", "local", "Ratis"}[w]
}

// ReadOptions are the settings that reads depend on.
type ReadOptions struct {
	Linearizable bool // ozone.om.ha.raft.server.read.option=LINEARIZABLE
	Skip         bool // ozone.om.allow.leader.skip.linearizable.read
	Lease        bool // ozone.om.follower.read.local.lease.enabled, and the lease's limits are not exceeded
}

// Route returns where an OM with the status s sends a read in the mode m
// (OzoneManagerProtocolServerSideTranslatorPB.submitReadRequestToOM).
func (o ReadOptions) Route(v *Readiness, m Mode, s Status) Way {
	lease := o.Lease && (s == NotLeader || !v.LeaseIsForFollowers)
	switch m {
	case NoHint:
		if lease {
			return Local
		}
		return o.routeWithoutHint(s)
	case LeaderOnly:
		return o.routeLeaderOnly(s)
	case AllowFollower:
		return o.routeAllowFollower(v, s)
	case LocalLease:
		if lease {
			return Local
		}
	}
	return rejectUnlessReady(s, Local)
}

// rejectUnlessReady returns w for a ready leader, and otherwise the rejection that fits the status.
func rejectUnlessReady(s Status, w Way) Way {
	switch s {
	case LeaderReady:
		return w
	case LeaderNotReady:
		return RejectNotReady
	}
	return RejectNotLeader
}

func (o ReadOptions) routeWithoutHint(s Status) Way {
	if s == NotLeader && o.Linearizable {
		return Ratis
	}
	if o.Skip {
		return rejectUnlessReady(s, Local)
	}
	return o.routeLeaderOnly(s)
}

// routeLeaderOnly routes a read that only a ready leader may answer. With the read option DEFAULT
// Ratis queries at once, which is the same as a local answer.
func (o ReadOptions) routeLeaderOnly(s Status) Way {
	if o.Linearizable {
		return rejectUnlessReady(s, Ratis)
	}
	return rejectUnlessReady(s, Local)
}

func (o ReadOptions) routeAllowFollower(v *Readiness, s Status) Way {
	switch {
	case s == LeaderReady && o.Skip, !o.Linearizable:
		return rejectUnlessReady(s, Local)
	case s == LeaderNotReady && v.RejectsFollowerRead:
		return RejectNotReady
	}
	return Ratis
}
