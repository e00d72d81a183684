package cli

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

// program holds the state of one invocation: the scenarios, the global flags and the output.
type program struct {
	scenarios []*engine.Scenario
	name      string // result of programName; empty for viz itself
	json      bool
	base      baseURL
	out       outputWriter

	lostProofs []string // a warning about each ignored proof that no search replaces

	// searches serves step and export in place of their own, if it is set. Tests share it between commands.
	searches analysis.Source
}

// Main returns one of these exit codes.
const (
	exitOK      = 0
	exitBroken  = 1 // the command found a problem, such as a broken rule or a damaged store
	exitUsage   = 2 // wrong use, an unknown name, or any other error
	exitUnknown = 3 // check or match ended without an answer, and found no problem
	exitPanic   = 4 // a model panicked, or failed to load
)

// exitError carries the exit code of a command that has already printed its result. Main prints no
// message for it.
type exitError int

func (e exitError) Error() string { return fmt.Sprintf("exit code %d", int(e)) }

// exitErrorFor returns the error for exit code 1 if failed, else for exit code 3 if unknown, else nil.
func exitErrorFor(failed, unknown bool) error {
	switch {
	case failed:
		return exitError(exitBroken)
	case unknown:
		return exitError(exitUnknown)
	}
	return nil
}

// warnOfLostProofs writes a warning for each stored proof that the command ignores. Unlike a search, such a
// proof cannot be repeated by the command.
func (p *program) warnOfLostProofs(w io.Writer) {
	for _, warning := range p.lostProofs {
		fmt.Fprintln(w, "warning: "+warning)
	}
}

// cancelOnInterrupt wraps the function run so that an interrupt cancels the command's context. A
// second interrupt ends the program at once.
func cancelOnInterrupt(run func(*cobra.Command, []string) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		ctx, stop := signal.NotifyContext(cmd.Context(), os.Interrupt, syscall.SIGTERM)
		defer stop()
		context.AfterFunc(ctx, stop)
		cmd.SetContext(ctx)
		return run(cmd, args)
	}
}
