package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"interleave/engine"
)

func (p *program) rootCommand() *cobra.Command {
	root := p.serveCommand()
	root.SetOut(&p.out) // before cobra makes its commands, which keep it
	root.Use = "viz"
	root.Long = "viz replays Ozone bug reports step by step. Without a command it starts the web server."
	root.Version = built().String() + ", " + runtime.Version()
	root.SetVersionTemplate("viz {{.Version}}\n")
	root.Args = knownCommand
	root.SilenceErrors, root.SilenceUsage = true, true
	root.SetFlagErrorFunc(wrongFlag)
	root.CompletionOptions.SetDefaultShellCompDirective(cobra.ShellCompDirectiveNoFileComp)
	root.PersistentFlags().BoolVar(&p.json, "json", false, "print JSON, one object on each line")
	root.PersistentFlags().Var(&p.base, "base", "public address of this server, used in links. Set it behind a proxy,\nwhether or not the proxy removes the path")
	root.AddCommand(p.serveCommand(), p.listCommand(), p.stepCommand(), p.exportCommand(), p.openCommand(), p.checkCommand(), p.claimsCommand(), p.matchCommand(), p.anchorsCommand(), p.mutantsCommand(), p.linkCommand(), p.loadCommand(), p.storeCommand(), p.newCommand(), p.diffModelCommand(), p.manCommand(), p.versionCommand())
	refuseUnknown(root)
	return root
}

// refuseUnknown makes the commands of cobra answer an unknown name with an
// error. They would show a help text.
func refuseUnknown(root *cobra.Command) {
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	help, _, _ := root.Find([]string{"help"})
	help.Args = func(_ *cobra.Command, args []string) error {
		cmd, rest, err := root.Find(args)
		if err == nil {
			err = knownCommand(cmd, rest)
		}
		return err
	}
	completion, _, _ := root.Find([]string{"completion"})
	completion.Args = knownCommand
	completion.RunE = func(cmd *cobra.Command, _ []string) error { return cmd.Help() }
	for _, shell := range completion.Commands() {
		shell.Args = noArguments("leave it out")
	}
}

// knownCommand refuses an argument that is no command below cmd.
func knownCommand(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	var names []string
	for _, c := range cmd.Commands() {
		names = append(names, c.Name())
	}
	look := cmd.CommandPath() + " --help lists them"
	return fmt.Errorf("%s has no command %.40q: %s", cmd.CommandPath(), args[0], suggestion(args[0], names, look))
}

// noArguments refuses all arguments, and says what to do instead.
func noArguments(instead string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return nil
		}
		return fmt.Errorf("%s takes no %.40q: %s", strings.TrimPrefix(cmd.CommandPath(), "viz "), args[0], instead)
	}
}

// oneArgument refuses any other number of arguments with this error.
func oneArgument(otherwise string) cobra.PositionalArgs {
	return func(_ *cobra.Command, args []string) error {
		if len(args) != 1 {
			return errors.New(otherwise)
		}
		return nil
	}
}

// interruptible lets an interrupt end the context of a command. A second one
// ends the program at once.
func interruptible(run func(*cobra.Command, []string) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		ctx, stop := signal.NotifyContext(cmd.Context(), os.Interrupt, syscall.SIGTERM)
		defer stop()
		context.AfterFunc(ctx, stop)
		cmd.SetContext(ctx)
		return run(cmd, args)
	}
}

// scenario finds a report by its id, or by the number of its issue.
func (p *program) scenario(id string) (*engine.Scenario, error) {
	if s := engine.Find(p.scenarios, strings.ToLower(id)); s != nil {
		return s, nil
	}
	var ids []string
	for _, s := range p.scenarios {
		if _, number, _ := strings.Cut(s.ID, "-"); number == id {
			return s, nil
		}
		ids = append(ids, s.ID)
	}
	return nil, fmt.Errorf("there is no report %.40q: %s", id, suggestion(id, ids, "viz list prints them"))
}

// listed returns the report that a command was given, or all of them.
func (p *program) listed(cmd *cobra.Command, args []string) ([]*engine.Scenario, error) {
	switch len(args) {
	case 0:
		return p.scenarios, nil
	case 1:
		s, err := p.scenario(args[0])
		return []*engine.Scenario{s}, err
	}
	return nil, fmt.Errorf("%s takes one report: leave out %.40q", cmd.Name(), args[1])
}
