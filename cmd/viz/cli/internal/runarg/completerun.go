package runarg

import (
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/engine"
)

// completeEvents returns the shell completion for step and export: first a report, and then the
// events that are possible after those already typed.
func completeEvents(p *app.Program, o *Options) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, prefix string) ([]cobra.Completion, cobra.ShellCompDirective) {
		if len(args) == 0 {
			return p.CompleteReport(cmd, args, prefix)
		}
		const noFiles = cobra.ShellCompDirectiveNoFileComp
		if o.file == "-" {
			return nil, noFiles // completion must not consume standard input
		}
		before := prefix[:strings.LastIndexAny(prefix, ".,")+1]
		at, err := Parse(p, cmd, *o, append(args[:len(args):len(args)], before))
		if err != nil {
			return nil, noFiles
		}
		var all []cobra.Completion
		can, _ := engine.Replay(at.Setup.Machine(), at.Schedule[:at.Step]).Next(at.Step)
		for _, c := range can {
			all = append(all, cobra.CompletionWithDesc(before+c.Event.Code, c.Words.Sentence))
		}
		return app.FilterByPrefix(all, prefix), noFiles
	}
}

// A candidateLister returns the values that a flag can have in a scenario. prefix is what the user has typed.
type candidateLister func(s *engine.Scenario, prefix string) []cobra.Completion

// registerFlagCompletion sets up shell completion for a flag. The candidates come from the function
// list, which is called with the scenario that the first argument names.
func registerFlagCompletion(p *app.Program, cmd *cobra.Command, flag string, list candidateLister) {
	complete := func(_ *cobra.Command, args []string, prefix string) (all []cobra.Completion, _ cobra.ShellCompDirective) {
		if len(args) > 0 {
			if from, err := ParseReportOrLink(p, args[0], ""); err == nil {
				all = app.FilterByPrefix(list(from.At.Scenario, prefix), prefix)
			}
		}
		return all, cobra.ShellCompDirectiveNoFileComp
	}
	app.MustRegisterCompletion(cmd, flag, complete)
}
