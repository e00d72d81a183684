package checkcmd

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/cli/internal/runarg"
	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
)

// simulateOptions holds the flags of check that ask for random runs.
type simulateOptions struct {
	runs int // number of random runs; 0 for an exhaustive search
	seed uint64
}

func addSimulateFlags(cmd *cobra.Command, o *simulateOptions) {
	cmd.Flags().IntVar(&o.runs, "simulate", 0, "try `N` random runs instead of every interleaving. Passing runs prove nothing")
	cmd.Flags().Uint64Var(&o.seed, "seed", results.Seed, "random seed for --simulate. The same `N` gives the same runs")
}

// validateSimulation rejects values that are out of range, --seed without --simulate, and flags that
// apply only to a search.
func (o checkOptions) validateSimulation(cmd *cobra.Command) error {
	given := cmd.Flags().Changed
	switch {
	case !given("simulate") && given("seed"):
		return errors.New("--seed chooses random runs: add --simulate N, or leave out --seed")
	case !given("simulate"):
		return nil
	case o.runs < 1:
		return fmt.Errorf("--simulate is a number of runs above 0, not %d", o.runs)
	case o.maxDepth > explore.MaxRunDepth:
		return fmt.Errorf("with --simulate, --max-depth is at most %d, not %d", explore.MaxRunDepth, o.maxDepth)
	}
	for _, flag := range []string{"all", "ask", "max-states", "max-memory"} {
		if given(flag) {
			return fmt.Errorf("--%s is for a search, and --simulate makes random runs in its place: leave out one of them", flag)
		}
	}
	return nil
}

// simulateFunc returns a replacement for [explore.Search] that tries random runs of setup.
func (o simulateOptions) simulateFunc(setup engine.Setup) func(context.Context, engine.Machine, explore.Options) explore.Result {
	return func(ctx context.Context, m engine.Machine, search explore.Options) explore.Result {
		return explore.Simulate(ctx, m, explore.SimulationOptions{
			Runs: o.runs, Seed: o.seed, From: search.From, Step: search.Step, MaxDepth: search.MaxDepth,
			Timeout: search.Timeout, Threads: search.Threads, Progress: search.Progress, UsedUp: explore.UsedUp(setup),
		})
	}
}

// writeSimulationNote warns after a simulation that random runs prove nothing. After a search that
// left a property undecided, it suggests --simulate.
func (c checkResult) writeSimulationNote(out *app.TextBuilder) {
	switch {
	case c.result.Simulation != nil:
		out.WriteLine("\n", explore.NoProof)
	case c.result.Unknown():
		out.WriteLine("\nIf the setup is too large to search, try random runs:\n", c.simulateCommandLine())
	}
}

// simulateCommandLine returns the viz check --simulate command line for the same setup and start state.
func (c checkResult) simulateCommandLine() string {
	s := c.at.Scenario
	setup := c.at.Setup
	source := s.ID
	if len(c.at.Schedule) > 0 {
		source = `"` + runarg.StampedLink(c.at) + `" --from`
	} else if setup != s.Default() {
		if name := setup.Name(); name != "" {
			source += " --setup " + name
		} else {
			source += " --set " + strings.ReplaceAll(setup.Label(), " ", ",")
		}
	}
	return fmt.Sprintf("viz check %s --simulate %d", source, results.Runs)
}
