// Package app holds what all commands share during one invocation: the scenarios, the global flags, the output
// and the exit codes. It may read files and the environment, catch signals and open the store. It imports no
// command, and starts no server or other program.
package app

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"

	"github.com/spf13/cobra"

	"interleave/engine"
	"interleave/engine/analysis"
)

// Program holds the state of one invocation: the scenarios, the global flags and the output.
type Program struct {
	Scenarios []*engine.Scenario
	Name      string // result of cli's programName; empty for viz itself
	JSON      bool
	Base      BaseURL
	Out       OutputWriter

	LostProofs []string // a warning for each stored proof that is ignored, and that a search cannot repeat

	// Searches, if it is set, gives step and export their search results. Tests set it so that several commands
	// share one search.
	Searches analysis.Backend
}

// cli.Main returns one of these exit codes.
const (
	ExitOK       = 0
	ExitViolated = 1 // the command found a problem, such as a violated property or a damaged store
	ExitUsage    = 2 // wrong use, an unknown name, or any other error
	ExitUnknown  = 3 // the command ended without an answer, and found no problem
	ExitPanic    = 4 // a model panicked, or failed to load
)

// ExitError carries the exit code of a command that has already printed its result. cli.Main prints no
// message for it.
type ExitError int

func (e ExitError) Error() string { return fmt.Sprintf("exit code %d", int(e)) }

// ExitErrorFor returns the error for exit code 1 if failed, else for exit code 3 if unknown, else nil.
func ExitErrorFor(failed, unknown bool) error {
	switch {
	case failed:
		return ExitError(ExitViolated)
	case unknown:
		return ExitError(ExitUnknown)
	}
	return nil
}

// WarnOfLostProofs writes a warning for each stored proof that the command ignores. Unlike a search, such a
// proof cannot be repeated by the command.
func (p *Program) WarnOfLostProofs(w io.Writer) {
	for _, warning := range p.LostProofs {
		fmt.Fprintln(w, "warning: "+warning)
	}
}

// CancelOnInterrupt wraps the function run so that an interrupt cancels the command's context. A
// second interrupt ends the program at once.
func CancelOnInterrupt(run func(*cobra.Command, []string) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		ctx, stop := signal.NotifyContext(cmd.Context(), os.Interrupt, syscall.SIGTERM)
		defer stop()
		context.AfterFunc(ctx, stop)
		cmd.SetContext(ctx)
		return run(cmd, args)
	}
}
