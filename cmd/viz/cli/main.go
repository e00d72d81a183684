// Package cli implements the commands of viz. A program gets all of them for its own
// models by calling [Main]:
//
//	func main() {
//		load := func() []*engine.Scenario { return []*engine.Scenario{mymodel.Scenario()} }
//		os.Exit(cli.Main(context.Background(), load, os.Args[1:], os.Stdin, os.Stdout, os.Stderr))
//	}
//
// To read the package, begin with Main and then rootCommand in commands.go, which lists the commands.
// Most have a file of their name, and files such as checktext.go and checkjson.go for their output.
package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/browser"
	"interleave/cmd/viz/internal/stored"
	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/sentences"
)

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

func init() {
	cobra.MousetrapHelpText = "" // on Windows a double click starts the server
}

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

// keepsStoredResults lists the commands that keep a scenario's stored results even if they are not known to
// be current, because their released output includes those results. These commands either repeat the search,
// or say that the result is from an earlier search.
var keepsStoredResults = []string{"step", "check", "list"}

// Main runs the command line args, which excludes the program's name, and returns the exit
// code. Cancelling ctx stops a server or a search as an interrupt does.
//
// Main calls scenarios once. Each one must have passed [engine.Scenario.Ready]. A panic in that
// call is reported like any other failure of a model: with one line and exit code 4. Before it serves,
// publishes or exports, Main removes the stored results of each scenario that lacks
// [engine.Scenario.VerdictsAreCurrent]. It sets that field in each built-in report that is unchanged.
func Main(ctx context.Context, scenarios func() []*engine.Scenario, args []string, stdin io.Reader, stdout, stderr io.Writer) int {
	if runtime.GOOS == "js" { // the build overlay of viz site could not swap this package for browser
		return browser.Main(ctx, scenarios, args, stdin, stdout, stderr)
	}
	return new(program).run(ctx, scenarios, args, stdin, stdout, stderr)
}

func (p *program) run(ctx context.Context, scenarios func() []*engine.Scenario, args []string, stdin io.Reader, stdout, stderr io.Writer) int {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	p.name, p.out = programName(), outputWriter{Writer: stdout, stop: stop}
	var err error
	failure := engine.Contain(func() {
		p.scenarios = scenarios()
		stored.TrustBuiltIn(p.scenarios)
		root := p.rootCommand()
		if runtime.GOOS == "windows" {
			expandPatternsIn(root)
		}
		if cmd, _, _ := root.Find(args); !slices.Contains(keepsStoredResults, cmd.Name()) {
			p.lostProofs = stored.DropUntrusted(p.scenarios)
		}
		root.SetArgs(withoutWordAfterVersion(root, append([]string{}, args...))) // cobra takes nil for os.Args
		root.SetIn(stdin)
		root.SetErr(stderr)
		err = root.ExecuteContext(ctx)
	})
	var exit exitError
	switch {
	case failure != nil || errors.As(err, &failure):
		fmt.Fprintln(stderr, "viz: "+describeModelFailure(failure))
		if os.Getenv("VIZ_STACK") != "" {
			_, _ = stderr.Write(failure.Stack)
		}
		return exitPanic
	case p.out.err != nil:
		err = fmt.Errorf("cannot write the output: %w", p.out.err)
	case err == nil:
		return exitOK
	case errors.As(err, &exit):
		return int(exit)
	}
	fmt.Fprintln(stderr, "viz: "+p.withProgramName(escapeToOneLine(hideSecrets(err.Error(), args))))
	return exitUsage
}

// warnOfLostProofs writes a warning for each stored proof that the command ignores. Unlike a search, such a
// proof cannot be repeated by the command.
func (p *program) warnOfLostProofs(w io.Writer) {
	for _, warning := range p.lostProofs {
		fmt.Fprintln(w, "warning: "+warning)
	}
}

// escapeToOneLine joins the lines of a text, and escapes its control characters.
func escapeToOneLine(text string) string {
	return sentences.Escape(strings.Join(strings.Fields(text), " "))
}
