package hdds17579

import (
	"interleave/engine"
	"interleave/engine/ozone/om"
)

var (
	bucketArgs = []engine.Arg{{Name: "b1", Short: "1", N: 0}, {Name: "b2", Short: "2", N: 1}}
	modeArgs   = []engine.Arg{
		{Name: "no-hint", Title: "a read without a hint", Short: "n", N: int8(om.NoHint)},
		{Name: "default", Title: "a default read", Short: "d", N: int8(om.DefaultRead)},
		{Name: "leader-only", Title: "a leader-only read", Short: "l", N: int8(om.LeaderOnly)},
		{Name: "allow-follower", Title: "an allow-follower read", Short: "f", N: int8(om.AllowFollower)},
		{Name: "local-lease", Title: "a local-lease read", Short: "s", N: int8(om.LocalLease)},
	}
)
