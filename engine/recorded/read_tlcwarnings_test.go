package recorded_test

import (
	"strings"
	"testing"
)

func TestOnlyHarmlessWarningsOfTLCAreChatter(t *testing.T) {
	const (
		except  = "The EXCEPT was applied to non-existing fields of the value at\nline 9, col 12 to line 9, col 30 of module Commit\n"
		quoted  = "non-existing fields of the value at line 9, col 12 to line 9, col 30 of module Commit."
		garbage = "Please run the Java VM, which executes TLC with a throughput optimized garbage collector.\n"
		hint    = "(Use the -nowarning option to disable this warning.)\n"
	)
	plain := string(file(t, "commit-shipped.out").Content)
	tool := string(file(t, "commit-shipped.tool").Content)
	wrapped := func(text string) string { return "@!@!@STARTMSG 2144:3 @!@!@\n" + text + "@!@!@ENDMSG 2144 @!@!@\n" }
	for _, c := range []struct {
		name, text string
		want       []string
	}{
		{name: "a wrong EXCEPT", text: "Warning: " + except + hint + plain, want: []string{quoted}},
		{name: "after the trace", text: plain + "Warning: " + except, want: []string{quoted}},
		{name: "with -tool", text: wrapped(except) + tool, want: []string{quoted}},
		{name: "one that no release of TLC has", text: "Warning: Something new.\n" + plain, want: []string{"line 1: Something new."}},
		{name: "the garbage collector", text: "Warning: " + garbage + hint + plain},
		{name: "the garbage collector with -tool", text: wrapped(garbage) + tool},
		{
			name: "many",
			text: strings.Repeat("Warning: Odd.\n", 7) + plain,
			want: []string{"line 1", "line 2", "line 3", "line 4", "line 5", "lines 6 and 7"},
		},
	} {
		t.Run(c.name, func(t *testing.T) { checkWarnings(t, openText(t, c.text), c.want...) })
	}
}
