// Command viz replays bug reports step by step. It serves the pages, and
// prints in the terminal what they show.
package main

import (
	"context"
	"os"

	"interleave/cmd/viz/cli"
	"interleave/scenarios"
)

func main() {
	os.Exit(cli.Main(context.Background(), scenarios.Verified, os.Args[1:], os.Stdin, os.Stdout, os.Stderr))
}
