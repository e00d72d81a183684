//go:build !js

package cli

import (
	"context"

	"interleave/engine"
)

// serveBrowser is only called in WebAssembly.
func serveBrowser(context.Context, []*engine.Scenario, []string) int { return exitUsage }
