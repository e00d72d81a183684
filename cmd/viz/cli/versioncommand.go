package cli

import (
	"fmt"
	"runtime"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
)

// addVersionFlag gives the root command the flag --version, which wins over any argument.
//
// cobra has such a flag, but its text can be changed only with SetVersionTemplate. Each Set…Template method links
// text/template, which looks methods up by name. The linker then keeps every exported method, which adds 7 MB.
func addVersionFlag(root *cobra.Command) {
	wantsVersion := root.Flags().BoolP("version", "v", false, "version for viz")
	checkArguments := root.Args
	serve := root.RunE
	root.Args = func(cmd *cobra.Command, args []string) error {
		if *wantsVersion {
			return nil
		}
		return checkArguments(cmd, args)
	}
	root.RunE = func(cmd *cobra.Command, args []string) error {
		if !*wantsVersion {
			return serve(cmd, args)
		}
		_, err := fmt.Fprintf(cmd.OutOrStdout(), "viz %s, %s\n", app.ReadBuildInfo(), runtime.Version())
		return err
	}
}

// withoutWordAfterVersion drops the word that follows the root command's --version. So "viz --version list" prints the
// version, and does not pass the flag on to list, which has none.
func withoutWordAfterVersion(root *cobra.Command, args []string) []string {
	i := slices.IndexFunc(args, func(arg string) bool { return arg == "--version" || arg == "-v" })
	if i < 0 || i+1 == len(args) || strings.HasPrefix(args[i+1], "-") {
		return args
	}
	if cmd, _, _ := root.Find(args[:i]); cmd != root {
		return args
	}
	return slices.Delete(slices.Clone(args), i+1, i+2)
}

func versionCommand(p *app.Program) *cobra.Command {
	return &cobra.Command{
		Use:   "version",
		Short: "Print the version of this program",
		Args:  app.NoArgumentsValidator("leave it out"),
		RunE: func(*cobra.Command, []string) error {
			b := app.ReadBuildInfo()
			p.Print(b, fmt.Sprintf("viz %s, %s\n", b, b.Go))
			return nil
		},
	}
}
