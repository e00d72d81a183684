//go:build long

package cli

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/scenarios"
)

// TestEveryFlagCompletes checks that completion offers file names only where a path is expected.
func TestEveryFlagCompletes(t *testing.T) {
	files := map[string]bool{
		"as":         true,
		"backup":     true,
		"data":       true,
		"diff-model": true,
		"file":       true,
		"man":        true,
		"match":      true,
		"module":     true,
		"open":       true,
		"ozone":      true,
		"ratis":      true,
		"site":       true,
		"source":     true,
		"write":      true,
	}
	root := rootCommand(new(app.Program))
	var walk func(*cobra.Command)
	walk = func(cmd *cobra.Command) {
		path := strings.Fields(cmd.CommandPath())[1:]
		if cmd.Name() == "completion" || cmd.HasParent() && cmd.Parent().Name() == "completion" || cmd.Name() == "help" {
			return // cobra's own
		}
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			if f.Name == "help" || files[f.Name] {
				return
			}
			args := append(append([]string{"__complete"}, path...), "--"+f.Name, "")
			if f.NoOptDefVal != "" {
				args = append(args[:len(args)-2], "--"+f.Name+"=")
			}
			if got := runViz(args...).stdout; !strings.HasSuffix(got, ":4\n") {
				t.Errorf("viz %q is completed by %q, want the directive :4, which offers no file names", args[1:], got)
			}
		})
		completion := slices.Concat([]string{"__complete"}, path, []string{"hdds-17458", "x", ""})
		if got := runViz(completion...).stdout; !files[cmd.Name()] && !strings.HasSuffix(got, ":4\n") {
			t.Errorf("an argument of viz %v is completed by %q, want the directive :4, which offers no file names", path, got)
		}
		for _, c := range cmd.Commands() {
			walk(c)
		}
	}
	walk(root)
}

func TestCompletion(t *testing.T) {
	var all strings.Builder
	for _, s := range scenarios.All() {
		if strings.HasPrefix(s.ID, "hd") {
			fmt.Fprintf(&all, "%s\t%s\n", s.ID, s.Title)
		}
	}
	for _, c := range []struct {
		line string // after viz, with a dot for the empty word
		want string
	}{
		{"list hd", all.String()},
		{"list hdds-174", "hdds-17458\tA deleted bucket comes back\n"},
		{"step hdds-17458 --setup patched-", "patched-om1\tom1=wait\npatched-om2\tom2=wait\n"},
		{"step /s/hdds-17458?e=a1 --setup patched-", "patched-om1\tom1=wait\npatched-om2\tom2=wait\n"},
		{"step hdds-17458 -p control-pl", "control-plain\twithout a snapshot both OMs delete the bucket\n"},
		{"step hdds-17458 --preset nope", ""},
		{"step hdds-17458 --set om2=wait-", "om2=wait-one\twait for only one flush\n"},
		{"step hdds-17458 --set om1=wait,guard=", "om1=wait,guard=off\toff\nom1=wait,guard=on\ton\n"},
		{"step hdds-17458 a1 s", "s1\tom1 starts to flush entry 1\n"},
		{"step hdds-17458 a1.s1.f", "a1.s1.f1\tom1 flushes entry 1: CreateSnapshot s1\n"},
		{"step hdds-17458 -p patched .", "e1\tom1 evicts entry 4 from its cache\ne2\tom2 evicts entry 1 from its cache\n"},
		{"step hdds-17458 zz .", ""},
		{"check hdds-17458 --all=", "declared\tthe setups that the report declares\nfull\tevery combination\n"},
		{"serve --files .", "on\noff\n"},
		{"check hdds-17458 a", ""},
		{"step nope -p re", ""},
		{"step -p re", ""},
	} {
		args := append([]string{"__complete"}, strings.Fields(c.line)...)
		if last := len(args) - 1; args[last] == "." {
			args[last] = ""
		}
		if got := runViz(args...).stdout; got != c.want+":4\n" { // 4: no names of files
			t.Errorf("viz %s is completed by %q, not %q", c.line, got, c.want)
		}
	}
}
