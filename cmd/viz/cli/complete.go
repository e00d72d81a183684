package cli

import (
	"strings"

	"github.com/spf13/cobra"
)

// completeFiles completes the names of files.
var completeFiles = cobra.FixedCompletions(nil, cobra.ShellCompDirectiveDefault)

// completeReport completes the first argument with the IDs of the reports.
func (p *program) completeReport(_ *cobra.Command, args []string, prefix string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var all []cobra.Completion
	for _, s := range p.scenarios {
		if len(args) == 0 {
			all = append(all, cobra.CompletionWithDesc(s.ID, s.Title))
		}
	}
	return filterByPrefix(all, prefix), cobra.ShellCompDirectiveNoFileComp
}

func filterByPrefix(all []cobra.Completion, prefix string) (found []cobra.Completion) {
	for _, c := range all {
		if strings.HasPrefix(c, prefix) {
			found = append(found, c)
		}
	}
	return found
}

func mustRegisterCompletion(cmd *cobra.Command, flag string, complete cobra.CompletionFunc) {
	if err := cmd.RegisterFlagCompletionFunc(flag, complete); err != nil {
		panic(err) // the flag was defined before
	}
}
