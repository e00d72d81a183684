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

// These names of release 94e760c were missing in 15eedb1. Release 94e760c has no API
// baseline, so the compiler guards them.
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
		Key:     hasType[string](v.Key),
		Says:    hasType[string](v.Says),
		Example: hasType[string](v.Example),
	}
}

func _(v *datanode.Teller) datanode.Teller {
	return datanode.Teller{
		Name: hasType[string](v.Name),
		Rec:  hasType[*engine.Recorder](v.Rec),
	}
}

func _(v *engine.Tally) engine.Tally {
	return engine.Tally{
		Transitions: hasType[int](v.Transitions),
		Ends:        hasType[int](v.Ends),
		Properties:  hasType[[]engine.Count](v.Properties),
	}
}

// hasType compiles only if v is assignable to T.
func hasType[T any](v T) T { return v }
