package cli

import (
	"strings"
	"testing"
)

// TestAddedNodeIsNamed checks that a setting which adds a node to a patched setup leaves it
// unpatched, as in every release, and that a warning names it unless its version was chosen.
func TestAddedNodeIsNamed(t *testing.T) { testAddedNodeIsNamed(t, firstCase) }

func testAddedNodeIsNamed(t *testing.T, p portion) {
	for _, c := range casesOf(p, []struct {
		args       []string
		om3, warns string
	}{
		{[]string{"--setup", "patched", "--set", "oms=3"}, "shipped", "om3=wait"},
		{[]string{"--setup", "patched oms=3"}, "shipped", "om3=wait"},
		{[]string{"--setup", "om*=wait", "--set", "oms=3"}, "shipped", "om3=wait"},
		{[]string{"-p", "patched", "--set", "oms=3"}, "shipped", "om3=wait"},
		{[]string{"--setup", "patched", "--set", "oms=3,om3=shipped"}, "shipped", ""},
		{[]string{"--setup", "patched oms=3 om3=shipped"}, "shipped", ""},
		{[]string{"--setup", "patched", "--set", "oms=3,om3=wait"}, "wait", ""},
		{[]string{"--setup", "patched", "--set", "oms=3,om*=shipped"}, "shipped", ""},
		{[]string{"--setup", "om2=wait", "--set", "oms=3"}, "shipped", ""},
		{[]string{"-p", "patched", "--setup", "oms=3"}, "shipped", ""},
		{[]string{"--set", "oms=3"}, "shipped", ""},
	}) {
		r := runViz(append([]string{"export", "hdds-17458", "--json"}, c.args...)...)
		if !strings.Contains(r.stdout, `"om3":"`+c.om3+`"`) || !strings.Contains(r.stderr, c.warns) || (r.stderr == "") != (c.warns == "") {
			t.Errorf("%q prints %.300s and warns %q; want om3=%s and a warning with %q", c.args, r.stdout, r.stderr, c.om3, c.warns)
		}
	}
	for _, args := range casesOf(p, []string{
		"step hdds-17458 a3",
		"check hdds-17458 --max-depth 1",
		"match hdds-17458 ../../../e2e/compat/testdata/ef3abeac/inputs/healthy",
	}) {
		if r := runViz(strings.Fields(args + " --setup patched --set oms=3")...); !strings.Contains(r.stderr, "om3=wait") {
			t.Errorf("viz %s warns %q, want a warning with om3=wait", args, r.stderr)
		}
	}
}

func TestSetupWarnsOfResetSettings(t *testing.T) {
	for _, run := range []string{"hdds-16804 -p report", "hdds-16810 -p missing", "/s/hdds-17579?p=report"} {
		args := strings.Fields("step " + run + " --setup patched --brief")
		reset := runViz(args...)
		_, advice, _ := strings.Cut(reset.stderr, " add ")
		if advice == "" || !strings.Contains(reset.stdout, "infeasible") || !strings.Contains(reset.stdout, "Patched: Step ") {
			t.Errorf("%s warns %q, want advice on what to add, and \"infeasible\" and \"Patched: Step \" in\n%s",
				run, reset.stderr, reset.stdout)
		}
		if kept := runViz(append(args, strings.Fields(advice)...)...); kept.stderr != "" || strings.Contains(kept.stdout, "infeasible") {
			t.Errorf("%s %s warns %q, want no warning and no infeasible step in\n%s", run, advice, kept.stderr, kept.stdout)
		}
	}
	r := runViz("step", "hdds-17458", "--setup", "patched", "--brief", "-p", "report")
	if r.stderr != "" {
		t.Errorf("a run with the default settings warns %q, want no warning", r.stderr)
	}
	if strings.Contains(r.stdout, "infeasible") {
		t.Errorf("a run with the default settings: want no infeasible step in\n%s", r.stdout)
	}
}
