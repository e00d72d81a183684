package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"interleave/engine"
	"interleave/web"
)

// rootCommand returns the viz command with all its subcommands. Run without one, it acts as serve.
func (p *program) rootCommand() *cobra.Command {
	manual := func() web.Manual { return p.buildWebManual() } // it describes all commands, so none of them can build it
	root := p.serveCommand(manual)
	root.SetOut(&p.out) // cobra's built-in commands capture the writer when they are created
	root.Use = "viz"
	root.Long = "viz replays bug reports step by step. Without a command it starts the web server."
	root.Args = rejectUnknownCommand
	addVersionFlag(root)
	root.SilenceErrors, root.SilenceUsage = true, true
	root.SetFlagErrorFunc(flagError)
	root.CompletionOptions.SetDefaultShellCompDirective(cobra.ShellCompDirectiveNoFileComp)
	root.PersistentFlags().BoolVar(&p.json, "json", false, "print JSON, one object per line")
	root.PersistentFlags().Var(&p.base, "base", "public URL of this server, used in links. Set it behind a proxy,\nwhether or not the proxy strips the path")
	addGroup(root, "To look at a bug:", p.serveCommand(manual), p.listCommand(), p.stepCommand(), p.checkCommand())
	addGroup(root, "To read your own traces and logs:", p.openCommand(manual), p.matchCommand())
	addGroup(root, "To share a run:", p.exportCommand(), p.siteCommand(manual), p.linkCommand())
	addGroup(root, "For authors of models:", p.createReportCommand(), p.claimsCommand(), p.mutantsCommand(), p.anchorsCommand(), p.diffModelCommand())
	addGroup(root, "For operators of a server:", p.storeCommand(), p.loadTestCommand(manual))
	root.AddCommand(p.manCommand(), p.versionCommand())
	makeBuiltinCommandsStrict(root)
	hideBoolValues(root)
	p.adaptHelpToProgram(root)
	return root
}

// addGroup adds commands that the help lists under one title.
func addGroup(root *cobra.Command, title string, commands ...*cobra.Command) {
	root.AddGroup(&cobra.Group{ID: title, Title: title})
	for _, cmd := range commands {
		cmd.GroupID = title
	}
	root.AddCommand(commands...)
}

// makeBuiltinCommandsStrict makes cobra's help and completion commands fail on an unknown name
// instead of printing help.
func makeBuiltinCommandsStrict(root *cobra.Command) {
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	help, _, _ := root.Find([]string{"help"})
	help.Args = func(_ *cobra.Command, args []string) error {
		cmd, rest, err := root.Find(args)
		if err == nil {
			err = rejectUnknownCommand(cmd, rest)
		}
		return err
	}
	completion, _, _ := root.Find([]string{"completion"})
	completion.Args = rejectUnknownCommand
	completion.RunE = func(cmd *cobra.Command, _ []string) error { return cmd.Help() }
	for _, shell := range completion.Commands() {
		shell.Args = noArgumentsValidator("leave it out")
	}
}

// rejectUnknownCommand returns an error with suggestions if any argument is left after cobra has
// looked for a subcommand.
func rejectUnknownCommand(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	var names []string
	for _, c := range cmd.Commands() {
		names = append(names, c.Name())
	}
	hint := cmd.CommandPath() + " --help lists them"
	return fmt.Errorf("%s has no command %.40q: %s", cmd.CommandPath(), args[0], didYouMean(args[0], names, hint))
}

// noArgumentsValidator returns a validator that rejects any argument, with advice on what to do
// instead.
func noArgumentsValidator(advice string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return nil
		}
		return fmt.Errorf("%s takes no %.40q: %s", strings.TrimPrefix(cmd.CommandPath(), "viz "), args[0], advice)
	}
}

// oneArgumentValidator returns a validator that fails with the given message unless there is exactly
// one argument.
func oneArgumentValidator(message string) cobra.PositionalArgs {
	return func(_ *cobra.Command, args []string) error {
		if len(args) != 1 {
			return errors.New(message)
		}
		return nil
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

// findScenario returns the scenario that id names, in full ("hdds-17458") or by number ("17458"). An
// unknown id is an error. A scenario that failed to load is returned together with its error.
func (p *program) findScenario(id string) (*engine.Scenario, error) {
	if s := engine.Find(p.scenarios, strings.ToLower(id)); s != nil {
		return s, scenarioLoadError(s)
	}
	var ids []string
	for _, s := range p.scenarios {
		if _, number, _ := strings.Cut(s.ID, "-"); number == id {
			return s, scenarioLoadError(s)
		}
		ids = append(ids, s.ID)
	}
	return nil, fmt.Errorf("there is no report %.40q: %s", id, didYouMean(id, ids, "viz list prints them"))
}

// selectScenarios returns the scenario that args names, or all working ones if args is empty.
func (p *program) selectScenarios(cmd *cobra.Command, args []string) ([]*engine.Scenario, error) {
	switch len(args) {
	case 0:
		return p.workingScenarios(cmd), nil
	case 1:
		s, err := p.findScenario(args[0])
		return []*engine.Scenario{s}, err
	}
	return nil, fmt.Errorf("%s takes one report: leave out %.40q", cmd.Name(), args[1])
}
