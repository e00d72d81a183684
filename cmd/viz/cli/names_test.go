//go:build long

package cli

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestNamesOfPages checks that --set and --setup accept the names that pages show.
func TestNamesOfPages(t *testing.T) {
	for _, c := range []struct{ report, flag, value, want string }{
		{"hdds-16832", "--set", "om1=add-always", "patched-a"},
		{"hdds-16832", "--set", "a=add-always", "patched-a"},
		{"hdds-16832", "--set", "om*=patched", "patched"},
		{"hdds-16832", "--setup", "patched om1=shipped", "patched-b-c"},
		{"hdds-17458", "--set", "om2=patched", "patched-om2"},
		{"hdds-17458", "--set", "om*=patched,oms=3", "wait-three"},
		{"hdds-17458", "--set", "om3=patched oms=3", "om3=wait oms=3"},
		{"hdds-17458", "--set", "replicas=three", "shipped-three"},
		{"hdds-13086", "--set", "d1=take turns", "turns"},
	} {
		first, _, _ := strings.Cut(mustRun(t, exitUnknown, "check", c.report, c.flag, c.value, "--max-depth", "1"), "\n")
		if !strings.HasSuffix(first, "setup "+c.want) {
			t.Errorf("%s %s %q begins with %q, want %q", c.report, c.flag, c.value, first, c.want)
		}
	}
}

// TestStrayArgument checks that a setup, a preset or a choice without its flag gets that flag suggested.
func TestStrayArgument(t *testing.T) {
	for args, want := range map[string]string{
		"check hdds-17458 patched":  "did you mean --setup patched?",
		"check hdds-17458 om2=wait": `did you mean --set "om2=wait"?`,
		"check hdds-17458 more":     `leave out "more"`,
		"step hdds-17458 report":    "did you mean -p report?",
	} {
		if r := runViz(strings.Fields(args)...); r.code != exitUsage || !strings.Contains(r.stderr, want) {
			t.Errorf("viz %s ends with %d and says %q, want %q", args, r.code, r.stderr, want)
		}
	}
}

// TestReplayEndsWithVerdictAndLink checks the last lines of a replay, also with events ahead.
func TestReplayEndsWithVerdictAndLink(t *testing.T) {
	for _, start := range []string{"/s/hdds-17458?p=report", "/s/hdds-17458?p=report&k=15"} {
		lines := strings.Split(strings.TrimSpace(mustRun(t, exitViolated, "step", start)), "\n")
		last := lines[max(0, slices.IndexFunc(lines, func(l string) bool { return strings.HasPrefix(l, "status: ") })):]
		if want := "status: violated at step 15"; !strings.HasPrefix(last[0], want) {
			t.Fatalf("%s ends with %q, want a line that starts with %q", start, last, want)
		}
		if want := "✕ step 15: "; !strings.HasPrefix(last[1], want) {
			t.Errorf("%s: the line after the status is %q, want the prefix %q", start, last[1], want)
		}
		if link := last[len(last)-1]; !strings.HasPrefix(link, "/s/hdds-17458?") {
			t.Errorf("%s: the last line is %q, want a link to hdds-17458", start, link)
		}
	}
}

// TestSharedRunIsPrintedOnce checks that properties which are violated in the same run share its steps.
func TestSharedRunIsPrintedOnce(t *testing.T) {
	text := mustRun(t, exitViolated, "check", "hdds-16810")
	seen := map[string]bool{}
	for line := range strings.Lines(text) {
		if strings.HasPrefix(line, "/s/") && seen[line] {
			t.Errorf("the run %s is printed twice", line)
		}
		seen[line] = true
	}
	if !regexp.MustCompile(`\nbcsid-held is .*\nbcsid-good is `).MatchString(text) {
		t.Errorf("the properties do not share a run:\n%s", text)
	}
}

// TestGoodResultNamesItsScope checks that a version which holds names a setup in which it fails.
func TestGoodResultNamesItsScope(t *testing.T) {
	text := mustRun(t, exitOK, "check", "hdds-16804", "--set", "d1=term-in-key")
	for _, want := range []string{"scope: reconcile commands only, 1 thread", "--setup term-in-key-two  one-at-a-time  threads=2"} {
		if !strings.Contains(text, want) {
			t.Errorf("it does not say %q:\n%s", want, text)
		}
	}
}
