package cli

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// hideBoolValues makes the help of all commands print "--json", where pflag prints "--json[=true|false]".
func hideBoolValues(root *cobra.Command) {
	printUsage := root.UsageFunc()
	root.SetUsageFunc(func(cmd *cobra.Command) error {
		cmd.LocalFlags().VisitAll(hideBoolValue)
		cmd.InheritedFlags().VisitAll(hideBoolValue)
		return printUsage(cmd)
	})
}

// hideBoolValue wraps a flag's value so that it lacks the method IsBoolFlag, for which pflag adds the suffix.
// Removing the suffix from the finished text would leave the columns ragged.
func hideBoolValue(f *pflag.Flag) {
	if f.Value.Type() == "bool" {
		f.Value = struct{ pflag.Value }{f.Value}
	}
}
