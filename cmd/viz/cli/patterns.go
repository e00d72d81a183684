package cli

import (
	"path/filepath"
	"strings"
	"unicode"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
)

// expandPatternsIn makes each command that reads files expand * and ? in its arguments. The shells of
// Windows leave that to programs. The values of flags stay as they are.
func expandPatternsIn(root *cobra.Command) {
	for _, cmd := range root.Commands() {
		if run := cmd.RunE; strings.Contains(cmd.Use, "FILE…") || strings.Contains(cmd.Use, "TRACE…") {
			cmd.RunE = func(cmd *cobra.Command, args []string) error { return run(cmd, expandPatterns(args)) }
		}
	}
}

// expandPatterns replaces each pattern with the paths that it matches. An argument that matches no path, such
// as a link, is left unchanged.
func expandPatterns(args []string) []string {
	var expanded []string
	for _, arg := range args {
		var paths []string
		if app.HasWildcard(arg) {
			paths, _ = filepath.Glob(windowsGlob(arg)) // a malformed pattern matches nothing
		}
		if paths == nil {
			paths = []string{arg}
		}
		expanded = append(expanded, paths...)
	}
	return expanded
}

// windowsGlob converts a Windows file pattern into an equivalent pattern for [filepath.Glob]. On Windows a
// bracket is an ordinary character and case is ignored, so "a*" becomes "[aA]*".
func windowsGlob(pattern string) string {
	volume := filepath.VolumeName(pattern)
	names := strings.Split(filepath.ToSlash(pattern[len(volume):]), "/")
	for i, name := range names {
		if !strings.ContainsAny(name, "*?[") {
			continue // a name without wildcards needs no change: Windows ignores its case
		}
		var glob strings.Builder
		for _, r := range name {
			if r == '[' || unicode.IsLetter(r) {
				glob.WriteString("[" + string(unicode.ToLower(r)) + string(unicode.ToUpper(r)) + "]")
			} else {
				glob.WriteRune(r)
			}
		}
		names[i] = glob.String()
	}
	return volume + strings.Join(names, string(filepath.Separator))
}
