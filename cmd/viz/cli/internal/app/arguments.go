package app

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
)

// RejectUnknownCommand returns an error with suggestions if any argument is left after cobra has
// looked for a subcommand.
func RejectUnknownCommand(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	var names []string
	for _, c := range cmd.Commands() {
		names = append(names, c.Name())
	}
	hint := cmd.CommandPath() + " --help lists them"
	return fmt.Errorf("%s has no command %.40q: %s", cmd.CommandPath(), args[0], DidYouMean(args[0], names, hint))
}

// NoArgumentsValidator returns a validator that rejects any argument, with advice on what to do
// instead.
func NoArgumentsValidator(advice string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return nil
		}
		return fmt.Errorf("%s takes no %.40q: %s", strings.TrimPrefix(cmd.CommandPath(), "viz "), args[0], advice)
	}
}

// OneArgumentValidator returns a validator that fails with the given message unless there is exactly
// one argument.
func OneArgumentValidator(message string) cobra.PositionalArgs {
	return func(_ *cobra.Command, args []string) error {
		if len(args) != 1 {
			return errors.New(message)
		}
		return nil
	}
}

func ValidateThreads(n int) error {
	const limit = 1024
	if n < 0 || n > limit {
		return fmt.Errorf("--threads is a number from 0 to %d, not %d", limit, n)
	}
	return nil
}
