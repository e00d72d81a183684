//lint:file-ignore SA1019 a deprecated name is promised, too

package compat

import (
	"interleave/engine"
	"interleave/engine/ozone/ha"
	"interleave/engine/ozone/raft"
)

const (
	_ ha.Status = ha.Downloaded
	_ ha.Status = ha.Failed
	_ ha.Status = ha.Idle
	_ ha.Status = ha.Installed
	_ ha.Status = ha.Queued
	_ ha.Status = ha.Unavailable
)

var (
	_ func() string                                                  = ha.Anchors
	_ func() engine.Source                                           = ha.Code
	_ func(*ha.Rules, raft.Peers, bool, *engine.Recorder) ha.Members = ha.Started
)

func _(v *ha.Install) ha.Install {
	return ha.Install{
		Status: is[ha.Status](v.Status),
		From:   is[int8](v.From),
		Index:  is[int8](v.Index),
	}
}

var (
	_                                                                        = equal[ha.Install]
	_ func(*ha.Install, int8)                                                = (*ha.Install).Begin
	_ func(*ha.Install) engine.Reason                                        = (*ha.Install).BlocksClear
	_ func(*ha.Install) engine.Reason                                        = (*ha.Install).BlocksFinish
	_ func(*ha.Install) engine.Reason                                        = (*ha.Install).BlocksNotified
	_ func(*ha.Install) engine.Reason                                        = (*ha.Install).BlocksRun
	_ func(*ha.Install, *ha.Rules) bool                                      = (*ha.Install).Busy
	_ func(*ha.Install, *ha.Rules, *engine.Recorder)                         = (*ha.Install).Clear
	_ func(*ha.Install, *ha.Rules, *engine.Recorder)                         = (*ha.Install).Collect
	_ func(*ha.Install, *ha.Rules) bool                                      = (*ha.Install).Collects
	_ func(*ha.Install, *ha.Rules, *ha.Members, bool, *engine.Recorder) bool = (*ha.Install).Download
	_ func(*ha.Install)                                                      = (*ha.Install).Finish
	_ func(*ha.Install)                                                      = (*ha.Install).Lost
	_ func(*ha.Install, *ha.Rules, *engine.Recorder)                         = (*ha.Install).Refuse
	_ func(*ha.Install, int8)                                                = (*ha.Install).Take
)

func _(v *ha.Members) ha.Members {
	return ha.Members{
		Raft:        is[raft.Peers](v.Raft),
		Nodes:       is[raft.Peers](v.Nodes),
		Provider:    is[raft.Peers](v.Provider),
		HasProvider: is[bool](v.HasProvider),
	}
}

var (
	_                                                                        = equal[ha.Members]
	_ func(*ha.Members, int8) bool                                           = (*ha.Members).Mirrored
	_ func(*ha.Members, *ha.Rules, raft.Peers, raft.Peers, *engine.Recorder) = (*ha.Members).Update
)

func _(v *ha.Rules) ha.Rules {
	return ha.Rules{
		Self:    is[int8](v.Self),
		Names:   is[[]string](v.Names),
		Version: is[ha.Version](v.Version),
		Hasty:   is[bool](v.Hasty),
	}
}

var (
	_ func(*ha.Rules) string = (*ha.Rules).Name
)

var (
	_                        = ha.Status(is[int8]((int8)(zero[ha.Status]())))
	_ func(ha.Status) string = ha.Status.String
)

func _(v *ha.Version) ha.Version {
	return ha.Version{
		AddsAlways: is[bool](v.AddsAlways),
		PutsFirst:  is[bool](v.PutsFirst),
		ChecksNull: is[bool](v.ChecksNull),
		CatchesAll: is[bool](v.CatchesAll),
	}
}

var (
	_ = equal[ha.Version]
)
