// Command viz replays bug reports step by step. It serves the pages, and
// prints in the terminal what they show.
package main

import (
	"context"
	"os"

	"interleave"
	"interleave/cmd/viz/cli"
	"interleave/engine"
	"interleave/scenarios"
)

func main() {
	reports := func() []*engine.Scenario { return interleave.VerifyStored(scenarios.All()) }
	os.Exit(cli.Main(context.Background(), reports, os.Args[1:], os.Stdin, os.Stdout, os.Stderr))
}
