//go:build long

package cli

import (
	"context"
	"regexp"
	"strings"
	"testing"

	"interleave/engine/explore"
)

// simulateOutput is what `viz check --simulate --json` prints.
type simulateOutput struct {
	checkOutput
	Properties []struct {
		Name, Kind, Verdict, Reason string
		Sign, Label                 string
		Schedule                    []string
		Loop                        *int
		Link                        *string
		Promised                    bool
		Runs                        int
	}
	Simulation struct{ Runs, Steps, Seed int }
}

func runSimulateJSON(t *testing.T, code int, args string) (c simulateOutput) {
	t.Helper()
	decodeJSONLine(t, mustRun(t, code, strings.Fields("check --json "+args)...), &c)
	return c
}

func TestSimulateLinksShowTheViolation(t *testing.T) {
	for _, source := range []string{"hdds-13086", "/s/hdds-13086?e=rq1.dp1 --from"} {
		c := runSimulateJSON(t, exitViolated, source+" --simulate 500 --seed 7")
		if c.Simulation.Runs != 500 {
			t.Errorf("%s: the number of runs is %v, want 500", source, c.Simulation.Runs)
		}
		if c.Simulation.Seed != 7 {
			t.Errorf("%s: the seed is %v, want 7", source, c.Simulation.Seed)
		}
		if c.Simulation.Steps < 500 {
			t.Errorf("%s: the runs have %d steps, want at least 500", source, c.Simulation.Steps)
		}
		if c.Ended != "bound" {
			t.Errorf("%s: the simulation ended as %q, want \"bound\"", source, c.Ended)
		}
		if c.Bound == nil {
			t.Fatalf("%s: the simulation reached no limit, want %q", source, "runs")
		}
		if *c.Bound != "runs" {
			t.Errorf("%s: the simulation reached the limit %q, want \"runs\"", source, *c.Bound)
		}
		for _, p := range c.Properties {
			if p.Verdict != "broken" {
				t.Fatalf("%s: %s has the verdict %q, want %q", source, p.Name, p.Verdict, "broken")
			}
			if p.Runs == 0 {
				t.Fatalf("%s: no run violates %s, want at least one", source, p.Name)
			}
			if p.Link == nil {
				t.Fatalf("%s: %s has no link, want one to its violation", source, p.Name)
			}
			mustRun(t, exitViolated, "step", *p.Link)
		}
	}
}

func TestSimulateProvesNothing(t *testing.T) {
	const args = "hdds-17458 --setup patched --simulate 200"
	for _, p := range runSimulateJSON(t, exitUnknown, args).Properties {
		if p.Verdict != "unknown" && p.Verdict != "reached" {
			t.Errorf("after random runs, %s has the verdict %q, want unknown or reached", p.Name, p.Verdict)
		}
	}
	out := mustRun(t, exitUnknown, strings.Fields("check "+args)...)
	for _, proof := range []string{"✓", "holds"} {
		if strings.Contains(out, proof) {
			t.Errorf("check %s: want no %q in\n%s", args, proof, out)
		}
	}
	wantParts(t, "check "+args, out, explore.NoProof)
}

func TestSimulateStops(t *testing.T) {
	if c := runSimulateJSON(t, exitUnknown, "hdds-13086 --setup turns --simulate 1000000000 --timeout 1ns"); *c.Bound != "time" {
		t.Errorf("with --timeout 1ns the simulation reached the limit %q, want \"time\"", *c.Bound)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	var stdout, stderr strings.Builder
	code := Main(ctx, testScenarios, strings.Fields("check hdds-13086 --simulate 1000000000"), strings.NewReader(""), &stdout, &stderr)
	if code != exitUnknown || !strings.Contains(stdout.String(), "; cancelled") {
		t.Errorf("a cancelled simulation exits with %d, want %d and \"; cancelled\" in\n%s%s", code, exitUnknown, &stdout, &stderr)
	}
}

func TestSimulateRejectsFlags(t *testing.T) {
	for args, want := range map[string]string{
		"--seed 2":                        "add --simulate",
		"--simulate 0":                    "not 0",
		"--simulate -5":                   "not -5",
		"--simulate 5 --all":              "--all is for a search",
		"--simulate 5 --ask a=b":          "--ask is for a search",
		"--simulate 5 --max-states 9":     "--max-states is for a search",
		"--simulate 5 --max-depth 100001": "not 100001",
	} {
		var stdout, stderr strings.Builder
		code := Main(t.Context(), testScenarios, strings.Fields("check hdds-13086 "+args), strings.NewReader(""), &stdout, &stderr)
		if code != exitUsage || !strings.Contains(stderr.String(), want) {
			t.Errorf("%s: exit status %d, %q; want %q", args, code, &stderr, want)
		}
	}
}

// TestStoppedSearchSuggestsSimulation runs the suggested command, which must begin where the search did.
func TestStoppedSearchSuggestsSimulation(t *testing.T) {
	for _, source := range []string{
		"hdds-13086",
		"hdds-13086 --setup patched",
		"hdds-17458 --set pause=on,om1=wait",
		"/s/hdds-13086?e=rq1 --from",
	} {
		out := mustRun(t, exitUnknown, strings.Fields("check --max-states 2 "+source)...)
		_, command, _ := strings.Cut(out, "\nviz ")
		command, _, ok := strings.Cut(command, " --simulate ")
		if !ok {
			t.Fatalf("check %s: want a suggested command with --simulate in\n%s", source, out)
		}
		again := mustRun(t, exitViolated, strings.Fields(strings.ReplaceAll(command, `"`, "")+" --simulate 300")...)
		if heading, _, _ := strings.Cut(out, "\n"); !strings.HasPrefix(again, heading+"\n") {
			t.Errorf("%s suggests %s, which prints\n%s\nwant the heading %q", source, command, again, heading)
		}
	}
	if out := mustRun(t, exitViolated, "check", "hdds-13086"); strings.Contains(out, "--simulate") {
		t.Errorf("a complete search: want no suggestion of --simulate in\n%s", out)
	}
}

// In this setup, a replica can use up the bound on commands while its peers are unreachable.
func TestCheckBlamesNoVersionForABound(t *testing.T) {
	args := []string{"check", "hdds-16810", "--set", "d1-start=4,d2-start=4,failures=2,commands=1"}
	searched := mustRun(t, exitUnknown, args...)
	simulated := runViz(append(args, "--simulate", "300")...).stdout
	namesBound := regexp.MustCompile(`(?m)^\? data-converges .*bound`)
	for what, text := range map[string]string{"a search": searched, "random runs": simulated} {
		if !namesBound.MatchString(text) {
			t.Errorf("%s: want a match of %q in\n%s", what, namesBound, text)
		}
	}
}

func TestAbstractionChangesNoVerdictOfCheck(t *testing.T) {
	for set, want := range map[string]bool{"a=add-always,cut=on": true, "a=add-always,cut=on,crash=on": false} {
		r := runViz("check", "hdds-16832", "--set", set, "--max-states", "500")
		if r.code != 3 || strings.Contains(r.stdout, "abstraction") != want {
			t.Errorf("--set %s ends with %d, want 3 and a mention of the abstraction: %t\n%s%s", set, r.code, want, r.stdout, r.stderr)
		}
	}
}
