package cli

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
)

func TestExpandPatterns(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"MC.out", "MD.out", "M.tla", "run[1]/a/v.json", "run[1]/b/v.json"} {
		if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for line, want := range map[string]string{
		"M*.out M.tla":            "MC.out MD.out M.tla",
		"m?.OUT":                  "MC.out MD.out",
		"run[1]/*/v.json":         "run[1]/a/v.json run[1]/b/v.json",
		"*.dot - a1":              "*.dot - a1",
		"/s/hdds-17458?k=1&e=a1.": "/s/hdds-17458?k=1&e=a1.",
	} {
		if got := filepath.ToSlash(strings.Join(expandPatterns(strings.Fields(line)), " ")); got != want {
			t.Errorf("%s becomes %s, want %s", line, got, want)
		}
	}

	var expanding []string
	root := rootCommand(new(app.Program))
	for _, cmd := range root.Commands() {
		cmd.RunE = func(cmd *cobra.Command, args []string) error {
			if len(args) > 1 {
				expanding = append(expanding, cmd.Name())
			}
			return nil
		}
	}
	expandPatternsIn(root)
	for _, cmd := range root.Commands() {
		_ = cmd.RunE(cmd, []string{"*.out"})
	}
	if want := []string{"check", "export", "match", "open", "site", "step"}; !slices.Equal(expanding, want) {
		t.Errorf("%q expand patterns, want %q", expanding, want)
	}
}

// TestExamplesSuitWindows looks for single quotes, which cmd takes for a part of the argument.
func TestExamplesSuitWindows(t *testing.T) {
	singleQuoted := regexp.MustCompile(`(?m)^.*viz [^#\n]* '.*`)
	for _, cmd := range rootCommand(new(app.Program)).Commands() {
		for _, line := range singleQuoted.FindAllString(cmd.Example, -1) {
			t.Errorf("use double quotes in %s", line)
		}
	}
}
