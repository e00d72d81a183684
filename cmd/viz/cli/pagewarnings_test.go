//go:build long

package cli

import (
	"regexp"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/explore/results"
	"interleave/engine/verdict/patch"
)

// lastLine returns the last line of a command's output, which scripts match.
func lastLine(text string) string {
	text = strings.TrimSuffix(text, "\n")
	return text[strings.LastIndex(text, "\n")+1:]
}

func TestStepWarnsThatAnotherOrderFails(t *testing.T) {
	warning := regexp.MustCompile(`another (order|one) fails`)
	for args, want := range map[string]bool{
		"hdds-17458 -p report --set om2=wait":  true,
		"hdds-17458 -p report --setup patched": false,
		"hdds-17458 -p report":                 false,
	} {
		line := append([]string{"step"}, strings.Fields(args)...)
		text := runViz(line...).stdout
		brief := runViz(append(line, "--brief")...).stdout
		inText := warning.MatchString(text)
		inBrief := warning.MatchString(brief)
		if inText != want || inBrief != want {
			t.Errorf("viz step %s warns: %t, and with --brief: %t, want %t", args, inText, inBrief, want)
		}
		if last := lastLine(text); !strings.HasPrefix(last, "/s/hdds-17458?") {
			t.Errorf("viz step %s ends with %q, not with its link", args, last)
		}
	}
}

func TestCheckListsFailuresOfCheckTable(t *testing.T) {
	text := mustRun(t, exitOK, "check", "hdds-17579", "--set", "om2=term-check")
	_, earlier, _ := strings.Cut(text, "\nearlier searches found")
	m := regexp.MustCompile(`(?m)^  --set (\S*terms=3\S*) +(\S+)`).FindStringSubmatch(earlier)
	if m == nil || !strings.HasPrefix(lastLine(text), checkPasses) {
		t.Fatalf("the failure with three terms is missing, or the conclusion is not last:\n%s", text)
	}
	if again := mustRun(t, exitViolated, "check", "hdds-17579", "--set", m[1]); !strings.Contains(lastLine(again), m[2]) {
		t.Errorf("--set %s ends with %q, want a violation of %s", m[1], lastLine(again), m[2])
	}
}

func TestCheckNamesFindingsOfPatch(t *testing.T) {
	regression := patch.Of(engine.Find(testScenarios(), "hdds-17458")).Judge(results.FindInTable).Findings[0].Sentence()
	for _, c := range []struct {
		args, last string
		want       bool
	}{
		{args: "--setup patched", last: checkPasses, want: true},
		{args: "--set om2=patched", last: "failed: ", want: true},
		{args: "--all --max-states 10", last: "setups searched: ", want: true},
		{args: "--setup shipped", last: "failed: ", want: false},
	} {
		text := runViz(append([]string{"check", "hdds-17458"}, strings.Fields(c.args)...)...).stdout
		if strings.Contains(text, regression) != c.want || !strings.Contains(lastLine(text), c.last) {
			t.Errorf("viz check %s must name the regression (%t), and end with %q:\n%s", c.args, c.want, c.last, text)
		}
	}
}

func TestListCountsMainChapters(t *testing.T) {
	wantLines(t, mustRun(t, exitOK, "list", "hdds-17458"), "  chapters: 8 main, and 6 for maintainers")
	if last := lastLine(mustRun(t, exitOK, "list")); !strings.HasPrefix(last, "  walkthrough: ") {
		t.Errorf("the list ends with %q, want the line of a walkthrough", last)
	}
}
