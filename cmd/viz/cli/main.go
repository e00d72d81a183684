// Package cli implements the commands of viz. A program gets all of them for its own
// models by calling [Main]:
//
//	func main() {
//		load := func() []*engine.Scenario { return []*engine.Scenario{mymodel.Scenario()} }
//		os.Exit(cli.Main(context.Background(), load, os.Args[1:], os.Stdin, os.Stdout, os.Stderr))
//	}
//
// To read the package, begin with Main and then rootCommand in commands.go, which lists the commands.
// Each group of commands is a package in the folder internal, such as checkcmd. The groups share the packages
// app and runarg, and none imports another. The tests that run whole command lines are here.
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
	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/internal/stored"
	"interleave/engine"
)

func init() {
	cobra.MousetrapHelpText = "" // on Windows a double click starts the server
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
	return run(ctx, new(app.Program), scenarios, args, stdin, stdout, stderr)
}

func run(
	ctx context.Context, p *app.Program, scenarios func() []*engine.Scenario, args []string, stdin io.Reader, stdout, stderr io.Writer,
) int {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	p.Name = programName()
	p.Out = app.OutputWriter{Writer: stdout, Stop: stop}
	var err error
	panicked := engine.CatchPanic(func() {
		p.Scenarios = scenarios()
		stored.TrustBuiltIn(p.Scenarios)
		root := rootCommand(p)
		if runtime.GOOS == "windows" {
			expandPatternsIn(root)
		}
		if cmd, _, _ := root.Find(args); !slices.Contains(keepsStoredResults, cmd.Name()) {
			p.LostProofs = stored.DropUntrusted(p.Scenarios)
		}
		root.SetArgs(withoutWordAfterVersion(root, append([]string{}, args...))) // given nil, cobra would read os.Args
		root.SetIn(stdin)
		root.SetErr(stderr)
		err = root.ExecuteContext(ctx)
	})
	var exit app.ExitError
	switch {
	case panicked != nil || errors.As(err, &panicked):
		fmt.Fprintln(stderr, "viz: "+app.DescribeModelPanic(panicked))
		if os.Getenv("VIZ_STACK") != "" {
			_, _ = stderr.Write(panicked.Stack)
		}
		return app.ExitPanic
	case p.Out.Err != nil:
		err = fmt.Errorf("cannot write the output: %w", p.Out.Err)
	case err == nil:
		return app.ExitOK
	case errors.As(err, &exit):
		return int(exit)
	}
	fmt.Fprintln(stderr, "viz: "+withProgramName(p, app.EscapeToOneLine(hideSecrets(err.Error(), args))))
	return app.ExitUsage
}

// hideSecrets masks in the message the user name and password, or token, of each URL in args. It also
// finds them where an error has quoted only the beginning of the URL.
func hideSecrets(message string, args []string) string {
	for _, arg := range args {
		_, rest, _ := strings.Cut(arg, "://")
		at := strings.LastIndex(rest, "@")
		if at <= 0 {
			continue
		}
		message = strings.ReplaceAll(message, "://"+rest[:at+1], "://xxxxx@")
		for n := at; n > 0; n-- {
			message = strings.ReplaceAll(message, "://"+rest[:n]+`"`, `://xxxxx"`)
		}
	}
	return message
}
