package cli

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/cli/internal/authorcmd"
	"interleave/cmd/viz/cli/internal/checkcmd"
	"interleave/cmd/viz/cli/internal/matchcmd"
	"interleave/cmd/viz/cli/internal/servecmd"
	"interleave/cmd/viz/cli/internal/sitecmd"
	"interleave/cmd/viz/cli/internal/stepcmd"
	"interleave/web"
)

// rootCommand returns the viz command with all its subcommands. Run without one, it acts as serve.
func rootCommand(p *app.Program) *cobra.Command {
	// The manual describes all commands, so it is built here and passed to the commands that show it.
	manual := func() web.Manual { return buildWebManual(p) }
	root := servecmd.Serve(p, manual)
	root.SetOut(&p.Out) // cobra's built-in commands capture the writer when they are created
	root.Use = "viz"
	root.Long = "viz replays bug reports step by step. Without a command it starts the web server."
	root.Args = app.RejectUnknownCommand
	addVersionFlag(root)
	root.SilenceErrors = true
	root.SilenceUsage = true
	root.SetFlagErrorFunc(flagError)
	root.CompletionOptions.SetDefaultShellCompDirective(cobra.ShellCompDirectiveNoFileComp)
	root.PersistentFlags().BoolVar(&p.JSON, "json", false, "print JSON, one object per line")
	root.PersistentFlags().Var(&p.Base, "base", "public URL of this server, used in links. Set it behind a proxy,\nwhether or not the proxy strips the path")
	addGroup(root, "To look at a bug:", servecmd.Serve(p, manual), listCommand(p), stepcmd.Step(p), checkcmd.Check(p))
	addGroup(root, "To read your own traces and logs:", servecmd.Open(p, manual), matchcmd.Match(p))
	addGroup(root, "To share a run:", stepcmd.Export(p), sitecmd.Site(p, manual), stepcmd.Link(p))
	addGroup(root, "For authors of models:",
		authorcmd.New(p), authorcmd.Claims(p), authorcmd.Mutants(p), authorcmd.Anchors(p), checkcmd.DiffModel(p))
	addGroup(root, "For operators of a server:", servecmd.Store(p), servecmd.Load(p, manual))
	root.AddCommand(manCommand(p), versionCommand(p))
	makeBuiltinCommandsStrict(root)
	hideBoolValues(root)
	adaptHelpToProgram(p, root)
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
			err = app.RejectUnknownCommand(cmd, rest)
		}
		return err
	}
	completion, _, _ := root.Find([]string{"completion"})
	completion.Args = app.RejectUnknownCommand
	completion.RunE = func(cmd *cobra.Command, _ []string) error { return cmd.Help() }
	for _, shell := range completion.Commands() {
		shell.Args = app.NoArgumentsValidator("leave it out")
	}
}

// flagTypeHints describes the values of each pflag type. Custom flag types return their own
// errors.
var flagTypeHints = map[string]string{
	"int":      "a whole number",
	"float64":  "a number",
	"duration": "a time like 30s or 24h",
	"bool":     "true, false or nothing",
}

// flagError rewrites a parse error of pflag to say what the flag accepts.
func flagError(cmd *cobra.Command, err error) error {
	invalid, ok := errors.AsType[*pflag.InvalidValueError](err)
	if !ok {
		return fmt.Errorf("%w: %s --help lists the flags", err, cmd.CommandPath())
	}
	flag := invalid.GetFlag()
	value := invalid.GetValue()
	if takes := flagTypeHints[flag.Value.Type()]; takes != "" {
		return fmt.Errorf("--%s takes %s, not %.40q", flag.Name, takes, value)
	}
	return fmt.Errorf("--%s %.80q: %w", flag.Name, value, errors.Unwrap(err))
}
