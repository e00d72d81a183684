//lint:file-ignore SA1019 a deprecated name is promised, too

package compat

import (
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/enginetest"
	"interleave/engine/ozone/datanode"
	"interleave/engine/ozone/ha"
	"interleave/engine/ozone/raft"
	"interleave/store"
)

// Names of commit 94e760c that commit 15eedb1 did not have.
var (
	_ func() []address.Part                      = address.Parts
	_ func(engine.Trace, int) int                = engine.Trace.FirstBroken
	_ func(engine.Worker, int, int) engine.Tally = engine.Worker.Judge
	_ func(engine.Worker) (engine.Tally, bool)   = engine.Worker.Commit
	_ func(*testing.T, string)                   = enginetest.Searches
	_ func(*ha.Install) engine.Reason            = (*ha.Install).BlocksBegin
	_ func(*raft.Ring, int8) int8                = (*raft.Ring).Known
	_ func(*store.Store) int                     = (*store.Store).Damaged
)

func _(v *address.Part) address.Part {
	return address.Part{
		Key:     is[string](v.Key),
		Says:    is[string](v.Says),
		Example: is[string](v.Example),
	}
}

func _(v *datanode.Teller) datanode.Teller {
	return datanode.Teller{
		Name: is[string](v.Name),
		Rec:  is[*engine.Recorder](v.Rec),
	}
}

func _(v *engine.Tally) engine.Tally {
	return engine.Tally{
		Transitions: is[int](v.Transitions),
		Ends:        is[int](v.Ends),
		Properties:  is[[]engine.Count](v.Properties),
	}
}
