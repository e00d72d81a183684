//lint:file-ignore SA1019 a deprecated name is promised, too

package compat

import (
	"interleave/engine"
	"interleave/engine/ozone/raft"
)

const (
	_ raft.Role = raft.Follower
	_ raft.Role = raft.Leader
	_ int       = raft.MaxLog
	_ int       = raft.MaxMembers
)

var (
	_ func() string                     = raft.Anchors
	_ func() engine.Source              = raft.Code
	_ func(*raft.Node, *raft.Node) int8 = raft.Common
	_ func(...int8) raft.Peers          = raft.Only
)

func _(v *raft.Entry) raft.Entry {
	return raft.Entry{
		Term: is[int8](v.Term),
		Ring: is[raft.Peers](v.Ring),
	}
}

var (
	_                       = equal[raft.Entry]
	_ func(raft.Entry) bool = raft.Entry.Conf
)

func _(v *raft.Node) raft.Node {
	return raft.Node{
		Role:     is[raft.Role](v.Role),
		Term:     is[int8](v.Term),
		Ring:     is[raft.Peers](v.Ring),
		Commit:   is[int8](v.Commit),
		Snapshot: is[int8](v.Snapshot),
		Purged:   is[int8](v.Purged),
		Last:     is[int8](v.Last),
		Entries:  is[[12]raft.Entry](v.Entries),
	}
}

var (
	_                                                 = equal[raft.Node]
	_ func(*raft.Node, int8) raft.Entry               = (*raft.Node).At
	_ func(*raft.Node, int8, int8) int                = (*raft.Node).Between
	_ func(*raft.Node) int8                           = (*raft.Node).Changed
	_ func(*raft.Node) (raft.Peers, raft.Peers, int8) = (*raft.Node).Conf
	_ func(*raft.Node, int8) int8                     = (*raft.Node).Configuration
	_ func(*raft.Node) raft.Peers                     = (*raft.Node).Members
	_ func(*raft.Node, int8)                          = (*raft.Node).Purge
	_ func(*raft.Node, raft.Peers) bool               = (*raft.Node).Quorum
	_ func(*raft.Node, int8)                          = (*raft.Node).Snap
	_ func(*raft.Node) int8                           = (*raft.Node).Start
	_ func(*raft.Node) int8                           = (*raft.Node).StartIndex
	_ func(*raft.Node)                                = (*raft.Node).Stop
	_ func(*raft.Node, int8) int8                     = (*raft.Node).Transaction
	_ func(*raft.Node) int                            = (*raft.Node).Writes
)

var (
	_                                   = raft.Peers(is[uint8]((uint8)(zero[raft.Peers]())))
	_ func(raft.Peers, int8) bool       = raft.Peers.Has
	_ func(raft.Peers) int              = raft.Peers.Len
	_ func(raft.Peers, int8) raft.Peers = raft.Peers.With
	_ func(raft.Peers, int8) raft.Peers = raft.Peers.Without
)

func _(v *raft.Previous) raft.Previous {
	return raft.Previous{
		Database: is[int8](v.Database),
		Notifies: is[bool](v.Notifies),
	}
}

var (
	_ = equal[raft.Previous]
)

var (
	_                                                           = raft.Ring(is[[3]raft.Node](([3]raft.Node)(zero[raft.Ring]())))
	_ func(*raft.Ring, int8)                                    = (*raft.Ring).Advance
	_ func(*raft.Ring, int8, int8) bool                         = (*raft.Ring).Behind
	_ func(*raft.Ring, int8) engine.Reason                      = (*raft.Ring).BlocksCommit
	_ func(*raft.Ring, int8, raft.Peers) engine.Reason          = (*raft.Ring).BlocksConfirm
	_ func(*raft.Ring, int8, raft.Peers) engine.Reason          = (*raft.Ring).BlocksElect
	_ func(*raft.Ring, int8) engine.Reason                      = (*raft.Ring).BlocksLead
	_ func(*raft.Ring, int8, int8) engine.Reason                = (*raft.Ring).BlocksLearn
	_ func(*raft.Ring, int8, int8, raft.Previous) engine.Reason = (*raft.Ring).BlocksNotify
	_ func(*raft.Ring, int8, int8, raft.Previous) engine.Reason = (*raft.Ring).BlocksReplicate
	_ func(*raft.Ring, int8, raft.Peers)                        = (*raft.Ring).Elect
	_ func(*raft.Ring, int8, int8) bool                         = (*raft.Ring).Installed
	_ func(*raft.Ring, int8, int8)                              = (*raft.Ring).Lead
	_ func(*raft.Ring, int8) int8                               = (*raft.Ring).LeaderOf
	_ func(*raft.Ring, raft.Peers) int8                         = (*raft.Ring).Leads
	_ func(*raft.Ring, int8, int8)                              = (*raft.Ring).Learn
	_ func(*raft.Ring, int8, int8) int8                         = (*raft.Ring).Match
	_ func(*raft.Ring) int8                                     = (*raft.Ring).Newest
	_ func(*raft.Ring, int8, int8) int8                         = (*raft.Ring).Next
	_ func(*raft.Ring, int8, int8)                              = (*raft.Ring).Notify
	_ func(*raft.Ring, int8, int8, raft.Previous) bool          = (*raft.Ring).Orphan
	_ func(*raft.Ring, int8, raft.Peers)                        = (*raft.Ring).Reconfigure
	_ func(*raft.Ring, int8, int8)                              = (*raft.Ring).Replicate
	_ func(*raft.Ring, int8, int8)                              = (*raft.Ring).Reset
	_ func(*raft.Ring, int8, int8)                              = (*raft.Ring).Resume
	_ func(*raft.Ring, int8)                                    = (*raft.Ring).Write
)

var (
	_                        = raft.Role(is[int8]((int8)(zero[raft.Role]())))
	_ func(raft.Role) string = raft.Role.String
)
