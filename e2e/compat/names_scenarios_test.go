//lint:file-ignore SA1019 a deprecated name is promised, too

package compat

import (
	"interleave/engine"
	"interleave/scenarios"
)

var (
	_ func() []*engine.Scenario = scenarios.All
)
