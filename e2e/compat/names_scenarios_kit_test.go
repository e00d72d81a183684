//lint:file-ignore SA1019 a deprecated name is promised, too

package compat

import (
	"embed"
	"io/fs"

	"interleave/engine"
	"interleave/scenarios/kit"
)

var (
	_ func(engine.Source, ...engine.Source) []engine.Source = kit.Built
	_ func() engine.Source                                  = kit.Code
	_ func(string) string                                   = kit.List
	_ func(engine.Setup, string, string) string             = kit.Needs
	_ func(engine.Setup, string) string                     = kit.NotOff
	_ func(string, string, string) engine.Switch            = kit.OnOff
	_ func(engine.Scenario) *engine.Scenario                = kit.Ready
	_ func(string, int) []engine.Arg                        = kit.Replicas
	_ func(embed.FS) fs.FS                                  = kit.Stories
	_ func(bool) string                                     = kit.YesNo
)
