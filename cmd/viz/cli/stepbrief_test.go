//go:build long

package cli

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestBriefTellsTheStory(t *testing.T) {
	for _, c := range []struct {
		args  string
		code  int
		parts []string // in this order
	}{
		{
			args:  "hdds-17458 -p report",
			code:  1,
			parts: []string{"\n  15  ✕", "\nWhy?", "\nThe patch:", "\nUnpatched: ✕", "\nPatched: ✓", "p=report\n"},
		},
		{
			args:  "hdds-17458 -p report --set om*=patched",
			code:  0,
			parts: []string{"+ patch", "converged", "\nWhat the patch did:", "\nUnpatched: ✕", "\nPatched: ✓"},
		},
		{
			args:  "hdds-17458 a1",
			code:  0,
			parts: []string{"\n   1  om1", "\nUnpatched: ▲", "e=a1\n"},
		},
		{
			args:  "/s/hdds-17458?w=patched&p=report&x=b",
			code:  0,
			parts: []string{"(patched)", "\nWhat the patch did:"},
		},
		{
			args:  "hdds-17458 a2.a2.a2.a2",
			code:  1,
			parts: []string{"\nUnpatched: ▲", "\nThe exit status is 1", "step 4"},
		},
		{
			args:  "hdds-17458 --set om*=patched,pause=on a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.s1.f1.e1.a2.a2.a2.a2.p2",
			code:  0,
			parts: []string{"om2 to resume"},
		},
		{
			args:  "hdds-16810 -p mixed",
			code:  1,
			parts: []string{"\nd2 needs the patch", "\nPatched on d3 only: ✕"},
		},
	} {
		out := mustRun(t, c.code, strings.Fields("step --brief "+c.args)...)
		rest := out
		isComplete := strings.Count(out, "\n") <= 25
		for _, part := range c.parts {
			var isFound bool
			_, rest, isFound = strings.Cut(rest, part)
			isComplete = isComplete && isFound
		}
		if !isComplete {
			t.Errorf("%s: want %q in at most 25 lines, got\n%s", c.args, c.parts, out)
		}
	}
}

func TestBriefRefusesWhatHasNoStory(t *testing.T) {
	wantUsageErrors(t, map[string]string{
		"step --brief ../../../engine/recorded/testdata/commit-shipped.out": "an opened file has none",
	})
}

func TestHelpBeginsWithTheCommonCommands(t *testing.T) {
	first := regexp.MustCompile(`(?m)^  [a-z-]+  `).FindAllString(mustRun(t, 0, "--help"), 4)
	if got := strings.Fields(strings.Join(first, "")); !slices.Equal(got, []string{"check", "list", "serve", "step"}) {
		t.Errorf("the help begins with the commands %q, want check, list, serve and step", got)
	}
}
