//lint:file-ignore SA1019 a deprecated name is promised, too

package compat

import (
	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

const (
	_ datanode.ReadAnswer     = datanode.BCSIDMismatch
	_ datanode.Chunk          = datanode.ChunkAbsent
	_ datanode.Chunk          = datanode.ChunkCorrupt
	_ datanode.Chunk          = datanode.ChunkGone
	_ datanode.Chunk          = datanode.ChunkGood
	_ datanode.Chunk          = datanode.ChunkMissing
	_ int                     = datanode.ChunksPerBlock
	_ datanode.ReplicaState   = datanode.Closed
	_ datanode.Place          = datanode.Commands
	_ datanode.Fate           = datanode.Covered
	_ datanode.Mark           = datanode.Deposed
	_ datanode.Place          = datanode.Dropping
	_ datanode.Kind           = datanode.EC
	_ datanode.Mark           = datanode.Expired
	_ int8                    = datanode.GetBlock
	_ datanode.Pool           = datanode.Global
	_ datanode.Mark           = datanode.Joined
	_ datanode.Place          = datanode.Kept
	_ int                     = datanode.Kinds
	_ int                     = datanode.MaxBlocks
	_ int                     = datanode.MaxChunks
	_ int                     = datanode.MaxPeers
	_ datanode.Fate           = datanode.Merged
	_ int                     = datanode.Most
	_ int8                    = datanode.NoCall
	_ datanode.ReplicaState   = datanode.NoReplica
	_ datanode.ReadAnswer     = datanode.NoSuchBlock
	_ datanode.Place          = datanode.OnTheWay
	_ datanode.Fate           = datanode.Outdated
	_ datanode.ReplicaState   = datanode.QuasiClosed
	_ datanode.Fate           = datanode.Queued
	_ datanode.ReadAnswer     = datanode.ReadOK
	_ datanode.Kind           = datanode.Reconcile
	_ datanode.Kind           = datanode.ReconcileD4
	_ datanode.ReconcilePhase = datanode.ReconcileIdle
	_ datanode.ReconcilePhase = datanode.ReconcileNext
	_ datanode.ReconcilePhase = datanode.ReconcileRepairs
	_ datanode.ReconcilePhase = datanode.ReconcileServed
	_ datanode.ReconcilePhase = datanode.ReconcileWritten
	_ datanode.Mark           = datanode.Remembered
	_ datanode.Kind           = datanode.ReplicationD2
	_ datanode.Kind           = datanode.ReplicationD3
	_ datanode.Place          = datanode.Running
	_ datanode.Verdict        = datanode.Starts
	_ datanode.Verdict        = datanode.TermOver
	_ datanode.Verdict        = datanode.TooLate
	_ datanode.Fate           = datanode.TooSoon
	_ datanode.ReplicaState   = datanode.Unhealthy
	_ datanode.ReadAnswer     = datanode.UnknownBCSID
	_ datanode.Pool           = datanode.Volume
	_ datanode.Place          = datanode.Waiting
)

var (
	_ func() string                                                             = datanode.Anchors
	_ func(int8) string                                                         = datanode.BlockName
	_ func(int8) string                                                         = datanode.ChunkName
	_ func() engine.Source                                                      = datanode.Code
	_ func(*datanode.Rules, engine.Tallies) engine.Table                        = datanode.Counters
	_ func() []string                                                           = datanode.Kindred
	_ func(int8) datanode.Datanode                                              = datanode.New
	_ func(datanode.Layout, int8, datanode.ReplicaState, int8) datanode.Replica = datanode.OneBlock
	_ func(datanode.Layout, int8, datanode.ReplicaState, int8) datanode.Replica = datanode.Prefix
	_ func() []string                                                           = datanode.ReplicaStates
	_ func() []string                                                           = datanode.Said
	_ func(*datanode.Rules, engine.Tallies) engine.Table                        = datanode.Silent
	_ func() datanode.Layout                                                    = datanode.StandardLayout
	_ func() datanode.Layout                                                    = datanode.SuiteLayout
	_ func(int8, *engine.Recorder) *datanode.Teller                             = datanode.Tell
)

var (
	_                             = datanode.Chunk(is[int8]((int8)(zero[datanode.Chunk]())))
	_ func(datanode.Chunk) bool   = datanode.Chunk.Listed
	_ func(datanode.Chunk) string = datanode.Chunk.String
)

func _(v *datanode.Command) datanode.Command {
	return datanode.Command{
		Container: is[int8](v.Container),
		Kind:      is[datanode.Kind](v.Kind),
		Term:      is[int8](v.Term),
		Marks:     is[datanode.Mark](v.Marks),
		Deadline:  is[int16](v.Deadline),
	}
}

var (
	_                                             = equal[datanode.Command]
	_ func(*datanode.Command, datanode.Mark) bool = (*datanode.Command).Has
	_ func(*datanode.Command) string              = (*datanode.Command).Said
	_ func(*datanode.Command) string              = (*datanode.Command).String
	_ func(*datanode.Command) string              = (*datanode.Command).Text
)

func _(v *datanode.Datanode) datanode.Datanode {
	return datanode.Datanode{
		Term: is[int8](v.Term),
	}
}

var (
	_                                                                                                                        = equal[datanode.Datanode]
	_ func(*datanode.Datanode, datanode.Command)                                                                             = (*datanode.Datanode).AddCommand
	_ func(*datanode.Datanode, int8, datanode.Kind, int8) int                                                                = (*datanode.Datanode).Ahead
	_ func(*datanode.Datanode, int8, datanode.Kind, int8) engine.Reason                                                      = (*datanode.Datanode).BlocksCleanup
	_ func(*datanode.Datanode) engine.Reason                                                                                 = (*datanode.Datanode).BlocksDeliver
	_ func(*datanode.Datanode) engine.Reason                                                                                 = (*datanode.Datanode).BlocksDispatch
	_ func(*datanode.Datanode, int8, datanode.Kind, int8) engine.Reason                                                      = (*datanode.Datanode).BlocksFinish
	_ func(*datanode.Datanode, int8) engine.Reason                                                                           = (*datanode.Datanode).BlocksHeartbeat
	_ func(*datanode.Datanode) engine.Reason                                                                                 = (*datanode.Datanode).BlocksInitTerm
	_ func(*datanode.Datanode, *datanode.Rules, datanode.Pool) engine.Reason                                                 = (*datanode.Datanode).BlocksPick
	_ func(*datanode.Datanode, *datanode.Rules, int8, datanode.Kind, int8, *engine.Recorder) datanode.Command                = (*datanode.Datanode).Cleanup
	_ func(*datanode.Datanode)                                                                                               = (*datanode.Datanode).Deliver
	_ func(*datanode.Datanode, *datanode.Rules, *engine.Recorder) (datanode.Command, datanode.Fate)                          = (*datanode.Datanode).Dispatch
	_ func(*datanode.Datanode, *datanode.Rules, int8, datanode.Kind, int8, *engine.Recorder)                                 = (*datanode.Datanode).Finish
	_ func(*datanode.Datanode, datanode.Place, int8, datanode.Kind, int8) bool                                               = (*datanode.Datanode).Has
	_ func(*datanode.Datanode, int8)                                                                                         = (*datanode.Datanode).Heartbeat
	_ func(*datanode.Datanode) bool                                                                                          = (*datanode.Datanode).Idle
	_ func(*datanode.Datanode, datanode.Place) []datanode.Command                                                            = (*datanode.Datanode).In
	_ func(*datanode.Datanode) int                                                                                           = (*datanode.Datanode).InFlight
	_ func(*datanode.Datanode)                                                                                               = (*datanode.Datanode).InitTerm
	_ func(*datanode.Datanode, *datanode.Rules) (datanode.Command, datanode.Fate, datanode.Command)                          = (*datanode.Datanode).Next
	_ func(*datanode.Datanode, int16) int16                                                                                  = (*datanode.Datanode).NextDeadline
	_ func(*datanode.Datanode, *datanode.Rules) string                                                                       = (*datanode.Datanode).Note
	_ func(*datanode.Datanode, *datanode.Rules, int16) engine.Cell                                                           = (*datanode.Datanode).OnTheWayCell
	_ func(*datanode.Datanode, *datanode.Rules, datanode.Pool, int16, *engine.Recorder) (datanode.Command, datanode.Verdict) = (*datanode.Datanode).Pick
	_ func(*datanode.Datanode, *datanode.Rules, datanode.Pool, int16) (datanode.Command, datanode.Verdict)                   = (*datanode.Datanode).Picked
	_ func(*datanode.Datanode, int16) []engine.Cell                                                                          = (*datanode.Datanode).PlaceCells
	_ func(*datanode.Datanode, int8) string                                                                                  = (*datanode.Datanode).Remembers
	_ func(*datanode.Datanode, datanode.Command)                                                                             = (*datanode.Datanode).Send
)

var (
	_ = datanode.Fate(is[int8]((int8)(zero[datanode.Fate]())))
)

var (
	_                                   = datanode.Kind(is[int8]((int8)(zero[datanode.Kind]())))
	_ func(datanode.Kind) bool          = datanode.Kind.FromManager
	_ func(datanode.Kind) bool          = datanode.Kind.Replicates
	_ func(datanode.Kind) string        = datanode.Kind.String
	_ func(datanode.Kind) datanode.Kind = datanode.Kind.Work
)

func _(v *datanode.Layout) datanode.Layout {
	return datanode.Layout{
		Blocks:    is[int8](v.Blocks),
		First:     is[int8](v.First),
		PerCommit: is[int8](v.PerCommit),
	}
}

var (
	_                                  = equal[datanode.Layout]
	_ func(datanode.Layout) int8       = datanode.Layout.Chunks
	_ func(datanode.Layout, int8) int8 = datanode.Layout.Commit
	_ func(datanode.Layout) int8       = datanode.Layout.Commits
	_ func(datanode.Layout, int8) int8 = datanode.Layout.Committed
	_ func(datanode.Layout) int8       = datanode.Layout.Last
	_ func(datanode.Layout, int8) int8 = datanode.Layout.Through
)

var (
	_ = datanode.Mark(is[int8]((int8)(zero[datanode.Mark]())))
)

var (
	_ = datanode.Place(is[int8]((int8)(zero[datanode.Place]())))
)

var (
	_ = datanode.Pool(is[int8]((int8)(zero[datanode.Pool]())))
)

var (
	_                                  = datanode.ReadAnswer(is[int8]((int8)(zero[datanode.ReadAnswer]())))
	_ func(datanode.ReadAnswer) string = datanode.ReadAnswer.String
)

var (
	_ = datanode.ReconcilePhase(is[int8]((int8)(zero[datanode.ReconcilePhase]())))
)

func _(v *datanode.ReconcileVersion) datanode.ReconcileVersion {
	return datanode.ReconcileVersion{
		RaisesPerBlock:     is[bool](v.RaisesPerBlock),
		TakesHolesAsPulled: is[bool](v.TakesHolesAsPulled),
		SendsBCSID:         is[bool](v.SendsBCSID),
		NeedsBCSID:         is[bool](v.NeedsBCSID),
		AdoptsEqual:        is[bool](v.AdoptsEqual),
		AdoptsHealthyOnly:  is[bool](v.AdoptsHealthyOnly),
		ServesTreeFirst:    is[bool](v.ServesTreeFirst),
		WritesTreeFirst:    is[bool](v.WritesTreeFirst),
	}
}

var (
	_ = equal[datanode.ReconcileVersion]
)

func _(v *datanode.Reconciliation) datanode.Reconciliation {
	return datanode.Reconciliation{
		Phase:     is[datanode.ReconcilePhase](v.Phase),
		Peers:     is[[3]int8](v.Peers),
		Tree:      is[datanode.Tree](v.Tree),
		Whole:     v.Whole,
		Pull:      v.Pull,
		Skip:      v.Skip,
		Fix:       v.Fix,
		Filtered:  is[int8](v.Filtered),
		Covered:   is[bool](v.Covered),
		Adopted:   is[int8](v.Adopted),
		Equal:     is[bool](v.Equal),
		PeerKnown: is[bool](v.PeerKnown),
		PeerBCSID: is[int8](v.PeerBCSID),
		Repair:    v.Repair,
	}
}

var (
	_                                                                                                                                   = equal[datanode.Reconciliation]
	_ func(*datanode.Reconciliation, *datanode.Replica, *datanode.Replica, bool, *datanode.Teller)                                      = (*datanode.Reconciliation).BeginRepair
	_ func(*datanode.Reconciliation, int8) engine.Reason                                                                                = (*datanode.Reconciliation).BlocksFetch
	_ func(*datanode.Reconciliation, *datanode.Replica, *datanode.Replica, int8, int8) engine.Reason                                    = (*datanode.Reconciliation).BlocksPutBlock
	_ func(*datanode.Reconciliation, *datanode.ReconcileVersion, *datanode.Replica) engine.Reason                                       = (*datanode.Reconciliation).BlocksRaise
	_ func(*datanode.Reconciliation, *datanode.Replica, *datanode.Replica, int8, int8) engine.Reason                                    = (*datanode.Reconciliation).BlocksReadChunk
	_ func(*datanode.Reconciliation, int8, int8) engine.Reason                                                                          = (*datanode.Reconciliation).BlocksRepair
	_ func(*datanode.Reconciliation, *datanode.ReconcileVersion, *datanode.Replica) engine.Reason                                       = (*datanode.Reconciliation).BlocksWriteTree
	_ func(*datanode.Reconciliation)                                                                                                    = (*datanode.Reconciliation).DropHead
	_ func(*datanode.Reconciliation, *datanode.Replica) int8                                                                            = (*datanode.Reconciliation).Dropped
	_ func(*datanode.Reconciliation, *datanode.ReconcileVersion, *datanode.Replica, *datanode.Replica, *datanode.ReconcileVersion) bool = (*datanode.Reconciliation).Fetch
	_ func(*datanode.Reconciliation) int8                                                                                               = (*datanode.Reconciliation).Head
	_ func(*datanode.Reconciliation) int8                                                                                               = (*datanode.Reconciliation).Peer
	_ func(*datanode.Reconciliation) bool                                                                                               = (*datanode.Reconciliation).Pending
	_ func(*datanode.Reconciliation, *datanode.ReconcileVersion, *datanode.Replica, *datanode.Teller)                                   = (*datanode.Reconciliation).PutBlock
	_ func(*datanode.Reconciliation, *datanode.ReconcileVersion, *datanode.Replica)                                                     = (*datanode.Reconciliation).Raise
	_ func(*datanode.Reconciliation, *datanode.ReconcileVersion, *datanode.Replica) (int8, engine.Reason)                               = (*datanode.Reconciliation).Raises
	_ func(*datanode.Reconciliation, *datanode.Replica, *datanode.Replica, bool, *datanode.Teller)                                      = (*datanode.Reconciliation).ReadChunk
	_ func(*datanode.Reconciliation, *datanode.Replica, *datanode.Replica, int8) bool                                                   = (*datanode.Reconciliation).Reads
	_ func(*datanode.Reconciliation, *datanode.ReconcileVersion, *datanode.Replica, *datanode.Replica, int8, *datanode.Teller)          = (*datanode.Reconciliation).RepairBlock
	_ func(*datanode.Reconciliation, *datanode.ReconcileVersion, *datanode.Replica, *datanode.ReconcileVersion)                         = (*datanode.Reconciliation).Serve
	_ func(*datanode.Reconciliation)                                                                                                    = (*datanode.Reconciliation).SkipPeer
	_ func(*datanode.Reconciliation, *datanode.Replica, [3]int8)                                                                        = (*datanode.Reconciliation).Start
	_ func(*datanode.Reconciliation, *datanode.ReconcileVersion, *datanode.Replica)                                                     = (*datanode.Reconciliation).WriteTree
)

func _(v *datanode.Replica) datanode.Replica {
	return datanode.Replica{
		State:  is[datanode.ReplicaState](v.State),
		Origin: is[int8](v.Origin),
		BCSID:  is[int8](v.BCSID),
		Blocks: is[[3]int8](v.Blocks),
		Chunks: is[[6]datanode.Chunk](v.Chunks),
		Tree:   is[datanode.Tree](v.Tree),
	}
}

var (
	_                                                                    = equal[datanode.Replica]
	_ func(*datanode.Replica) engine.Reason                              = (*datanode.Replica).BlocksScan
	_ func(*datanode.Replica, datanode.Layout) int8                      = (*datanode.Replica).Claimed
	_ func(*datanode.Replica, int8, datanode.Chunk)                      = (*datanode.Replica).Damage
	_ func(*datanode.Replica, int8) bool                                 = (*datanode.Replica).HasBlock
	_ func(*datanode.Replica, datanode.Layout) int8                      = (*datanode.Replica).Held
	_ func(*datanode.Replica, int8)                                      = (*datanode.Replica).LoseFile
	_ func(*datanode.Replica, datanode.Layout, bool) int8                = (*datanode.Replica).NotHeld
	_ func(*datanode.Replica, datanode.Layout, int8) datanode.ReadAnswer = (*datanode.Replica).Read
	_ func(*datanode.Replica, string, *engine.Recorder)                  = (*datanode.Replica).Scan
	_ func(*datanode.Replica, datanode.Layout) bool                      = (*datanode.Replica).Whole
)

var (
	_                                    = datanode.ReplicaState(is[int8]((int8)(zero[datanode.ReplicaState]())))
	_ func(datanode.ReplicaState) string = datanode.ReplicaState.String
)

func _(v *datanode.Rules) datanode.Rules {
	return datanode.Rules{
		Number:        is[int8](v.Number),
		Version:       is[datanode.Version](v.Version),
		Threads:       is[int8](v.Threads),
		VolumeThreads: is[int8](v.VolumeThreads),
	}
}

var (
	_                              = equal[datanode.Rules]
	_ func(*datanode.Rules) string = (*datanode.Rules).Name
)

var (
	_ datanode.Teller
	_                                    = equal[datanode.Teller]
	_ func(*datanode.Teller, int8)       = (*datanode.Teller).Began
	_ func(*datanode.Teller)             = (*datanode.Teller).Completed
	_ func(*datanode.Teller, int8)       = (*datanode.Teller).Unreached
	_ func(*datanode.Teller, int8, bool) = (*datanode.Teller).Wrote
)

func _(v *datanode.Tree) datanode.Tree {
	return datanode.Tree{
		Blocks: v.Blocks,
		OK:     v.OK,
		Bad:    v.Bad,
	}
}

var (
	_                                  = equal[datanode.Tree]
	_ func(datanode.Tree, int8) string = datanode.Tree.Leaf
)

var (
	_ = datanode.Verdict(is[int8]((int8)(zero[datanode.Verdict]())))
)

func _(v *datanode.Version) datanode.Version {
	return datanode.Version{
		ChecksTerm: is[bool](v.ChecksTerm),
		PeersInKey: is[bool](v.PeersInKey),
		TermInKey:  is[bool](v.TermInKey),
		KeepsEqual: is[bool](v.KeepsEqual),
	}
}

var (
	_                                              = equal[datanode.Version]
	_ func(datanode.Version, datanode.Kind) string = datanode.Version.Key
)
