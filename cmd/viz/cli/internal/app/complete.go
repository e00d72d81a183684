package app

import (
	"strings"

	"github.com/spf13/cobra"
)

// CompleteFiles completes the names of files.
var CompleteFiles = cobra.FixedCompletions(nil, cobra.ShellCompDirectiveDefault)

// CompleteReport completes the first argument with the IDs of the reports.
func (p *Program) CompleteReport(_ *cobra.Command, args []string, prefix string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var all []cobra.Completion
	for _, s := range p.Scenarios {
		if len(args) == 0 {
			all = append(all, cobra.CompletionWithDesc(s.ID, s.Title))
		}
	}
	return FilterByPrefix(all, prefix), cobra.ShellCompDirectiveNoFileComp
}

func FilterByPrefix(all []cobra.Completion, prefix string) (found []cobra.Completion) {
	for _, c := range all {
		if strings.HasPrefix(c, prefix) {
			found = append(found, c)
		}
	}
	return found
}

func MustRegisterCompletion(cmd *cobra.Command, flag string, complete cobra.CompletionFunc) {
	if err := cmd.RegisterFlagCompletionFunc(flag, complete); err != nil {
		panic(err) // the flag was defined before
	}
}
