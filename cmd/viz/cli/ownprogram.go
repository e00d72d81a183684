package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/engine/systems"
)

// goRunFolder matches the path of a program that "go run" has built or cached.
var goRunFolder = regexp.MustCompile(`/(go-build[0-9]+/b[0-9]+/exe|[0-9a-f]{64}-d)/[^/]+$`)

// programName returns the command that starts this program, such as "go run .", if another module has
// built it. It returns "" for viz itself.
func programName() string {
	info, ok := debug.ReadBuildInfo()
	if !ok || info.Main.Path == "" || info.Main.Path == app.OwnModulePath {
		return ""
	}
	if goRunFolder.MatchString(filepath.ToSlash(os.Args[0])) {
		return "go run ."
	}
	if strings.HasPrefix(os.Args[0], "./") {
		return os.Args[0]
	}
	return filepath.Base(os.Args[0])
}

// reportCommandPattern matches the commands that depend on which reports are compiled in. A
// separately installed viz may lack this program's reports.
var reportCommandPattern = regexp.MustCompile(`\bviz (list|step|check|claims|export|mutants|new)\b`)

// withProgramName returns text with the name of this program in place of "viz" in the commands that
// it suggests.
func withProgramName(p *app.Program, text string) string {
	if p.Name == "" {
		return text
	}
	return reportCommandPattern.ReplaceAllStringFunc(text, func(call string) string { return p.Name + strings.TrimPrefix(call, "viz") })
}

// genericExampleArgs maps a command to example arguments that work for any report.
var genericExampleArgs = map[string]string{
	"step":    " -p report",
	"check":   " --all",
	"claims":  "",
	"mutants": "",
	"export":  " -p report --format markdown",
}

// adaptHelpToProgram adjusts the help for a program of another module. If it has no Ozone report, the
// commands anchors and match are hidden, and the examples use its first report.
func adaptHelpToProgram(p *app.Program, root *cobra.Command) {
	if p.Name != "" {
		root.Long += fmt.Sprintf("\nTo run this program, write %q in place of \"viz\".", p.Name)
	}
	if len(p.Scenarios) == 0 || slices.ContainsFunc(p.Scenarios, systems.IsOzone) {
		return
	}
	for _, c := range root.Commands() {
		c.Hidden = c.Hidden || c.Name() == "anchors" || c.Name() == "match"
		if args, ok := genericExampleArgs[c.Name()]; ok {
			c.Example = withProgramName(p, "  viz "+c.Name()+" "+p.Scenarios[0].ID+args)
		} else if strings.Contains(c.Example, "hdds-") {
			c.Example = ""
		}
	}
}
