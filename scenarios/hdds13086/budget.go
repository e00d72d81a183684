package hdds13086

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// spent names the commands once SCM has sent them all.
func spent(at engine.State) string { return kit.Only(at.(state).left == 0, "commands") }
