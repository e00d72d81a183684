//lint:file-ignore SA1019 a deprecated name is promised, too

package compat

import (
	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/ozone/raft"
)

const (
	_ om.Row          = om.Active
	_ om.Mode         = om.AllowFollower
	_ om.Answer       = om.BucketAlreadyExists
	_ int             = om.BucketB
	_ int             = om.BucketC
	_ om.Answer       = om.BucketNotFound
	_ om.Answer       = om.ContainsSnapshot
	_ om.Op           = om.CreateBucket
	_ om.Op           = om.CreateKey
	_ om.Op           = om.CreateSnapshot
	_ om.Mode         = om.DefaultRead
	_ om.Op           = om.DeleteBucket
	_ om.Op           = om.DeleteSnapshot
	_ om.Op           = om.DeleteVolume
	_ om.Row          = om.Deleted
	_ om.Process      = om.Down
	_ om.IndexRule    = om.Index10546
	_ om.IndexRule    = om.IndexHead
	_ om.IndexRule    = om.IndexNone
	_ int8            = om.Kept
	_ om.Status       = om.LeaderNotReady
	_ om.Mode         = om.LeaderOnly
	_ om.Status       = om.LeaderReady
	_ om.Way          = om.Local
	_ om.Mode         = om.LocalLease
	_ int             = om.MaxKeys
	_ int             = om.MaxLog
	_ int             = om.Modes
	_ om.Answer       = om.NoAnswer
	_ om.Mode         = om.NoHint
	_ om.Row          = om.None
	_ om.Status       = om.NotLeader
	_ om.Answer       = om.OK
	_ om.Row          = om.Present
	_ om.Way          = om.Ratis
	_ om.Way          = om.RejectNotLeader
	_ om.Way          = om.RejectNotReady
	_ om.SnapshotRule = om.SnapshotCompares
	_ om.SnapshotRule = om.SnapshotOrdered
	_ om.SnapshotRule = om.SnapshotOverwrites
	_ om.Op           = om.SnapshotPurge
	_ om.Split        = om.SplitBoth
	_ om.Split        = om.SplitCreate
	_ om.Split        = om.SplitNone
	_ om.Process      = om.Terminated
	_ om.Process      = om.Up
	_ om.Answer       = om.VolumeNotEmpty
	_ om.Answer       = om.VolumeNotFound
)

var (
	_ func() string        = om.Anchors
	_ func() []string      = om.AnswerNames
	_ [2]string            = om.Buckets
	_ func() engine.Source = om.Code
	_ func(...int8) om.OM  = om.New
	_ [2]string            = om.Snapshots
)

var (
	_                        = om.Answer(is[int8]((int8)(zero[om.Answer]())))
	_ func(om.Answer) string = om.Answer.String
)

func _(v *om.Cached) om.Cached {
	return om.Cached{
		Row:   is[om.Row](v.Row),
		Epoch: is[int8](v.Epoch),
	}
}

var (
	_                      = equal[om.Cached]
	_ func(om.Cached) bool = om.Cached.Live
	_ func(om.Cached) bool = om.Cached.Marker
)

func _(v *om.Entry) om.Entry {
	return om.Entry{
		Op:       is[om.Op](v.Op),
		Bucket:   is[int8](v.Bucket),
		Snapshot: is[int8](v.Snapshot),
	}
}

var (
	_                       = equal[om.Entry]
	_ func(om.Entry) string = om.Entry.Path
	_ func(om.Entry) string = om.Entry.String
)

func _(v *om.Flow) om.Flow {
	return om.Flow{
		Number:  is[int8](v.Number),
		Permits: is[int](v.Permits),
		Index:   is[om.IndexRule](v.Index),
	}
}

var (
	_ = equal[om.Flow]
)

var (
	_ = om.IndexRule(is[int8]((int8)(zero[om.IndexRule]())))
)

var (
	_                                       = om.Log(is[[]om.Entry](([]om.Entry)(zero[om.Log]())))
	_ func(om.Log, int8) om.Entry           = om.Log.At
	_ func(om.Log, int8, ...int8) om.Answer = om.Log.Due
	_ func(om.Log, int8) bool               = om.Log.Protected
)

var (
	_                      = om.Mode(is[int8]((int8)(zero[om.Mode]())))
	_ func(om.Mode) string = om.Mode.String
)

func _(v *om.OM) om.OM {
	return om.OM{
		Process:  is[om.Process](v.Process),
		Applied:  is[int8](v.Applied),
		Swapped:  is[int8](v.Swapped),
		Flushed:  is[int8](v.Flushed),
		Evicted:  is[int8](v.Evicted),
		Ends:     is[uint8](v.Ends),
		Paused:   is[bool](v.Paused),
		Waiting:  is[bool](v.Waiting),
		ToGo:     is[int8](v.ToGo),
		Reader:   is[int8](v.Reader),
		Volume:   is[om.Table](v.Volume),
		Bucket:   is[om.Table](v.Bucket),
		Snapshot: is[om.Table](v.Snapshot),
		Key:      is[om.Table](v.Key),
		Answers:  is[[8]om.Answer](v.Answers),
	}
}

var (
	_                                                          = equal[om.OM]
	_ func(*om.OM, *om.Rules, *engine.Recorder)                = (*om.OM).Apply
	_ func(*om.OM, *om.Rules, int8) engine.Reason              = (*om.OM).BlocksApply
	_ func(*om.OM, *om.Rules) engine.Reason                    = (*om.OM).BlocksClose
	_ func(*om.OM, *om.Rules) engine.Reason                    = (*om.OM).BlocksCrash
	_ func(*om.OM, *om.Rules) engine.Reason                    = (*om.OM).BlocksEvict
	_ func(*om.OM, *om.Rules) engine.Reason                    = (*om.OM).BlocksFlush
	_ func(*om.OM, *om.Rules) engine.Reason                    = (*om.OM).BlocksIdle
	_ func(*om.OM, *om.Rules, *om.OM, *om.Rules) engine.Reason = (*om.OM).BlocksInstall
	_ func(*om.OM, *om.Rules, int8) engine.Reason              = (*om.OM).BlocksOpen
	_ func(*om.OM, *om.Rules) engine.Reason                    = (*om.OM).BlocksPause
	_ func(*om.OM, *om.Rules) engine.Reason                    = (*om.OM).BlocksRestart
	_ func(*om.OM, *om.Rules) engine.Reason                    = (*om.OM).BlocksResume
	_ func(*om.OM, *om.Rules) engine.Reason                    = (*om.OM).BlocksSwap
	_ func(*om.OM, *om.Rules) engine.Reason                    = (*om.OM).BlocksUnpause
	_ func(*om.OM)                                             = (*om.OM).Close
	_ func(*om.OM)                                             = (*om.OM).Crash
	_ func(*om.OM, *om.Rules, *engine.Recorder)                = (*om.OM).Evict
	_ func(*om.OM, *om.Rules, *engine.Recorder)                = (*om.OM).Flush
	_ func(*om.OM, int8) bool                                  = (*om.OM).HasBucket
	_ func(*om.OM, *om.Rules) (int8, int8)                     = (*om.OM).Head
	_ func(*om.OM)                                             = (*om.OM).Idle
	_ func(*om.OM, *om.OM)                                     = (*om.OM).Install
	_ func(*om.OM) (int8, int8)                                = (*om.OM).Oldest
	_ func(*om.OM, int8)                                       = (*om.OM).Open
	_ func(*om.OM, *om.Rules, int8, string, int8) engine.Panel = (*om.OM).Panel
	_ func(*om.OM)                                             = (*om.OM).Pause
	_ func(*om.OM)                                             = (*om.OM).Restart
	_ func(*om.OM, *om.Rules, *engine.Recorder)                = (*om.OM).Resume
	_ func(*om.OM) bool                                        = (*om.OM).Settled
	_ func(*om.OM)                                             = (*om.OM).Swap
	_ func(*om.OM)                                             = (*om.OM).Unpause
	_ func(*om.OM) int                                         = (*om.OM).UsedNamespace
	_ func(*om.OM, *om.Rules) bool                             = (*om.OM).Waits
)

var (
	_                    = om.Op(is[int8]((int8)(zero[om.Op]())))
	_ func(om.Op) string = om.Op.String
)

func _(v *om.Pipeline) om.Pipeline {
	return om.Pipeline{
		Handed:   is[int8](v.Handed),
		Executed: is[int8](v.Executed),
		Swapped:  is[int8](v.Swapped),
		Flushed:  is[int8](v.Flushed),
		Applied:  is[int8](v.Applied),
		Notified: is[int8](v.Notified),
		Skipped:  is[int8](v.Skipped),
		Calling:  is[bool](v.Calling),
	}
}

var (
	_                                                         = equal[om.Pipeline]
	_ func(*om.Pipeline, *om.Flow, *raft.Node) engine.Reason  = (*om.Pipeline).BlocksConf
	_ func(*om.Pipeline, *om.Flow, *raft.Node) engine.Reason  = (*om.Pipeline).BlocksExecute
	_ func(*om.Pipeline) engine.Reason                        = (*om.Pipeline).BlocksFlush
	_ func(*om.Pipeline, *om.Flow, *raft.Node) engine.Reason  = (*om.Pipeline).BlocksHand
	_ func(*om.Pipeline) engine.Reason                        = (*om.Pipeline).BlocksSwap
	_ func(*om.Pipeline, *raft.Node) bool                     = (*om.Pipeline).CaughtUp
	_ func(*om.Pipeline)                                      = (*om.Pipeline).Conf
	_ func(*om.Pipeline, *raft.Node)                          = (*om.Pipeline).Execute
	_ func(*om.Pipeline, *om.Flow)                            = (*om.Pipeline).Flush
	_ func(*om.Pipeline, *om.Flow, *raft.Node) int            = (*om.Pipeline).Free
	_ func(*om.Pipeline)                                      = (*om.Pipeline).Hand
	_ func(*om.Pipeline, *raft.Node, bool) int8               = (*om.Pipeline).Level
	_ func(*om.Pipeline, *raft.Node) int8                     = (*om.Pipeline).Next
	_ func(*om.Pipeline, *raft.Node) int                      = (*om.Pipeline).Queue
	_ func(*om.Pipeline, *om.Readiness, *raft.Node) bool      = (*om.Pipeline).StartupDone
	_ func(*om.Pipeline, *om.Readiness, *raft.Node) om.Status = (*om.Pipeline).Status
	_ func(*om.Pipeline)                                      = (*om.Pipeline).Stop
	_ func(*om.Pipeline)                                      = (*om.Pipeline).Swap
)

var (
	_                         = om.Process(is[int8]((int8)(zero[om.Process]())))
	_ func(om.Process) string = om.Process.String
)

func _(v *om.ReadOptions) om.ReadOptions {
	return om.ReadOptions{
		Linearizable: is[bool](v.Linearizable),
		Skip:         is[bool](v.Skip),
		Lease:        is[bool](v.Lease),
	}
}

var (
	_                                                                = equal[om.ReadOptions]
	_ func(om.ReadOptions, *om.Readiness, om.Mode, om.Status) om.Way = om.ReadOptions.Route
)

func _(v *om.Readiness) om.Readiness {
	return om.Readiness{
		NeedsTerm:           is[bool](v.NeedsTerm),
		NeedsIndex:          is[bool](v.NeedsIndex),
		RejectsFollowerRead: is[bool](v.RejectsFollowerRead),
		LeaseIsForFollowers: is[bool](v.LeaseIsForFollowers),
		ServiceWaits:        is[bool](v.ServiceWaits),
		StartupWaits:        is[bool](v.StartupWaits),
		NotifiesInOrder:     is[bool](v.NotifiesInOrder),
		CallbackWaits:       is[bool](v.CallbackWaits),
	}
}

var (
	_ = equal[om.Readiness]
)

func _(v *om.Recorded) om.Recorded {
	return om.Recorded{
		Pipeline: is[om.Pipeline](v.Pipeline),
		Index:    is[int8](v.Index),
		Rows:     is[int8](v.Rows),
		Taking:   is[bool](v.Taking),
		Read:     is[int8](v.Read),
		Taken:    is[int8](v.Taken),
	}
}

var (
	_                                                         = equal[om.Recorded]
	_ func(*om.Recorded, *om.Flow)                            = (*om.Recorded).Advance
	_ func(*om.Recorded) bool                                 = (*om.Recorded).Behind
	_ func(*om.Recorded, *om.Flow) engine.Reason              = (*om.Recorded).BlocksAdvance
	_ func(*om.Recorded, *om.Flow) engine.Reason              = (*om.Recorded).BlocksCommit
	_ func(*om.Recorded, *om.Flow, *raft.Node) engine.Reason  = (*om.Recorded).BlocksConf
	_ func(*om.Recorded, *om.Flow, *raft.Node) engine.Reason  = (*om.Recorded).BlocksExecute
	_ func(*om.Recorded) engine.Reason                        = (*om.Recorded).BlocksFlush
	_ func(*om.Recorded, *om.Flow, *raft.Node) engine.Reason  = (*om.Recorded).BlocksHand
	_ func(*om.Recorded) engine.Reason                        = (*om.Recorded).BlocksSwap
	_ func(*om.Recorded, *om.Flow) engine.Reason              = (*om.Recorded).BlocksTake
	_ func(*om.Recorded, *om.Flow) engine.Reason              = (*om.Recorded).BlocksWrite
	_ func(*om.Recorded, *raft.Node) bool                     = (*om.Recorded).CaughtUp
	_ func(*om.Recorded)                                      = (*om.Recorded).Commit
	_ func(*om.Recorded)                                      = (*om.Recorded).Conf
	_ func(*om.Recorded, *raft.Node)                          = (*om.Recorded).Execute
	_ func(*om.Recorded, *om.Flow)                            = (*om.Recorded).Flush
	_ func(*om.Recorded, *om.Flow, *raft.Node) int            = (*om.Recorded).Free
	_ func(*om.Recorded)                                      = (*om.Recorded).Hand
	_ func(*om.Recorded, *raft.Node, bool) int8               = (*om.Recorded).Level
	_ func(*om.Recorded, *raft.Node) int8                     = (*om.Recorded).Next
	_ func(*om.Recorded, *raft.Node) int                      = (*om.Recorded).Queue
	_ func(*om.Recorded, *om.Readiness, *raft.Node) bool      = (*om.Recorded).StartupDone
	_ func(*om.Recorded, *om.Readiness, *raft.Node) om.Status = (*om.Recorded).Status
	_ func(*om.Recorded)                                      = (*om.Recorded).Stop
	_ func(*om.Recorded)                                      = (*om.Recorded).Swap
	_ func(*om.Recorded, om.SnapshotRule)                     = (*om.Recorded).Take
	_ func(*om.Recorded, om.SnapshotRule)                     = (*om.Recorded).Write
)

var (
	_ = om.Row(is[int8]((int8)(zero[om.Row]())))
)

func _(v *om.Rules) om.Rules {
	return om.Rules{
		Number:  is[int8](v.Number),
		Log:     is[om.Log](v.Log),
		Split:   is[om.Split](v.Split),
		Version: is[om.Version](v.Version),
	}
}

var (
	_ func(*om.Rules) string = (*om.Rules).Name
)

var (
	_ = om.SnapshotRule(is[int8]((int8)(zero[om.SnapshotRule]())))
)

var (
	_ = om.Split(is[int8]((int8)(zero[om.Split]())))
)

var (
	_                        = om.Status(is[int8]((int8)(zero[om.Status]())))
	_ func(om.Status) string = om.Status.String
)

func _(v *om.Table) om.Table {
	return om.Table{
		Cache: is[[2]om.Cached](v.Cache),
		DB:    is[[2]om.Row](v.DB),
	}
}

var (
	_ = equal[om.Table]
)

func _(v *om.Version) om.Version {
	return om.Version{
		CountsMarkers: is[bool](v.CountsMarkers),
		ReadsRawRows:  is[bool](v.ReadsRawRows),
		AwaitFlushes:  is[int8](v.AwaitFlushes),
		IDsFromDB:     is[bool](v.IDsFromDB),
	}
}

var (
	_ = equal[om.Version]
)

var (
	_                     = om.Way(is[int8]((int8)(zero[om.Way]())))
	_ func(om.Way) string = om.Way.String
)
