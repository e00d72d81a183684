//go:build long

package cli

import (
	"strings"
	"testing"

	"interleave/cmd/viz/cli/internal/app"
)

// TestJSONKeys checks that the reference describes each key that a command prints.
func TestJSONKeys(t *testing.T) {
	for _, a := range jsonKeysByCommand() {
		if len(a.Keys) == 0 {
			t.Errorf("%s prints no keys", a.Command)
		}
		for _, k := range a.Keys {
			if k.Says == "" {
				t.Errorf("%s: the field of the key %s has no tag \"says\"", a.Command, k.Name)
			}
		}
	}
}

// TestManual checks that the reference has every command of the program with its flags.
func TestManual(t *testing.T) {
	var lines []string
	for _, c := range buildWebManual(new(app.Program)).Commands {
		line := c.Use + ": " + c.Says
		for _, f := range c.Flags {
			line += "; " + f.Name + " " + f.Says
		}
		lines = append(lines, line)
		if c.Says == "" {
			t.Errorf("%s does not say what it does", c.Use)
		}
	}
	all := strings.Join(lines, "\n")
	for _, part := range []string{
		"viz [command]: viz replays bug reports",
		"; --json print JSON",
		"; --base ",
		"viz serve",
		"--addr string host and port",
		"viz step [REPORT|LINK|FILE…] [EVENT…]",
		"viz check REPORT|LINK",
		"--max-states",
		"viz claims [REPORT]",
		"viz list [REPORT]",
		"viz link LINK",
		"viz store check",
		"viz store backup FILE",
		"viz version",
	} {
		if !strings.Contains(all, part) {
			t.Errorf("the manual does not have %q:\n%s", part, all)
		}
	}
}
