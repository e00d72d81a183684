package cli

import (
	"strings"

	"github.com/spf13/cobra"

	"interleave/engine"
)

// anyFile completes the names of files.
var anyFile = cobra.FixedCompletions(nil, cobra.ShellCompDirectiveDefault)

// completeReport completes the first argument.
func (p *program) completeReport(_ *cobra.Command, args []string, begun string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var all []cobra.Completion
	for _, s := range p.scenarios {
		if len(args) == 0 {
			all = append(all, cobra.CompletionWithDesc(s.ID, s.Title))
		}
	}
	return begins(all, begun), cobra.ShellCompDirectiveNoFileComp
}

// completeEvents completes the arguments of step: a report, and then the events
// that can happen after those before them.
func (p *program) completeEvents(o *stepOptions) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, begun string) ([]cobra.Completion, cobra.ShellCompDirective) {
		if len(args) == 0 {
			return p.completeReport(cmd, args, begun)
		}
		const noFiles = cobra.ShellCompDirectiveNoFileComp
		if o.file == "-" {
			return nil, noFiles // the command itself must read the input
		}
		before := begun[:strings.LastIndexAny(begun, ".,")+1]
		at, err := p.parseRun(cmd, *o, append(args[:len(args):len(args)], before))
		if err != nil {
			return nil, noFiles
		}
		var all []cobra.Completion
		can, _ := engine.Replay(at.Setup.Machine(), at.Schedule[:at.Step]).Next(at.Step)
		for _, c := range can {
			all = append(all, cobra.CompletionWithDesc(before+c.Event.Code, c.Words.Sentence))
		}
		return begins(all, begun), noFiles
	}
}

// completeFlag completes a flag by a list from the report that is the first argument.
func (p *program) completeFlag(cmd *cobra.Command, flag string, list func(s *engine.Scenario, begun string) []cobra.Completion) {
	register(cmd, flag, func(_ *cobra.Command, args []string, begun string) (all []cobra.Completion, _ cobra.ShellCompDirective) {
		if len(args) > 0 {
			if from, err := p.parseStart(args[0], ""); err == nil {
				all = begins(list(from.at.Scenario, begun), begun)
			}
		}
		return all, cobra.ShellCompDirectiveNoFileComp
	})
}

func begins(all []cobra.Completion, begun string) (found []cobra.Completion) {
	for _, c := range all {
		if strings.HasPrefix(c, begun) {
			found = append(found, c)
		}
	}
	return found
}

func register(cmd *cobra.Command, flag string, complete cobra.CompletionFunc) {
	if err := cmd.RegisterFlagCompletionFunc(flag, complete); err != nil {
		panic(err) // the flag was defined before
	}
}
