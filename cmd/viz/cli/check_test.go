//go:build long

package cli

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"interleave/engine"
	"interleave/scenarios"
)

// checkPasses begins the last line of a check that passes.
const checkPasses = "no required property is violated"

// verdicts formats each property with its verdict and schedule length: "agreement broken 15, …".
func (c checkOutput) verdicts() string {
	var all []string
	for _, p := range c.Properties {
		all = append(all, fmt.Sprintf("%s %s %d", p.Name, p.Verdict, len(p.Schedule)))
	}
	return strings.Join(all, ", ")
}

func TestCheckJSON(t *testing.T) {
	c := runCheckJSON(t, exitViolated, "hdds-13086")
	if c.Scenario != "hdds-13086" {
		t.Errorf("the scenario is %q, want \"hdds-13086\"", c.Scenario)
	}
	if *c.Name != "shipped" {
		t.Errorf("the setup is called %q, want \"shipped\"", *c.Name)
	}
	if c.States != 156 {
		t.Errorf("the number of states is %v, want 156", c.States)
	}
	if c.Transitions != 320 {
		t.Errorf("the number of transitions is %v, want 320", c.Transitions)
	}
	if c.Depth != 12 {
		t.Errorf("the depth is %v, want 12", c.Depth)
	}
	if c.Ended != "exhausted" {
		t.Errorf("the search ended as %q, want \"exhausted\"", c.Ended)
	}
	if c.Bound != nil {
		t.Errorf("the search reached the limit %q, want none", *c.Bound)
	}
	if want := "one-at-a-time broken 7, no-lost-peer broken 5, asked-in-the-end broken 5"; c.verdicts() != want {
		t.Errorf("the verdicts are %s, want %s", c.verdicts(), want)
	}
	liveness := c.Properties[2]
	if liveness.Loop != nil {
		t.Errorf("%s loops from step %d, want no loop", liveness.Name, *liveness.Loop)
	}
	if liveness.Link == nil {
		t.Errorf("%s has no link, want one to its counterexample", liveness.Name)
	}
	if want := "nothing more has to happen after 5 steps: "; !strings.HasPrefix(liveness.Reason, want) {
		t.Errorf("%s has the reason %q, want the prefix %q", liveness.Name, liveness.Reason, want)
	}
	c = runCheckJSON(t, exitOK, "hdds-13086", "--setup", "turns")
	if c.States != 119 {
		t.Errorf("--setup turns: the number of states is %v, want 119", c.States)
	}
	if *c.Name != "turns" {
		t.Errorf("--setup turns: the setup is called %q, want \"turns\"", *c.Name)
	}
	if c.Setup["d1"] != "turns" {
		t.Errorf("--setup turns: the version of d1 is %q, want \"turns\"", c.Setup["d1"])
	}
	if want := "one-at-a-time holds 0, no-lost-peer holds 0, asked-in-the-end holds 0"; c.verdicts() != want {
		t.Errorf("--setup turns: the verdicts are %s, want %s", c.verdicts(), want)
	}
	c = runCheckJSON(t, exitOK, "hdds-17458", "--setup", "shipped-plain", "--set", "om1-ids=db")
	if c.Name != nil {
		t.Errorf("a setup without a name is called %s", *c.Name)
	}
}

func TestCheckKeyOrder(t *testing.T) {
	out := mustRun(t, exitOK, "check", "--json", "hdds-17458", "--setup", "shipped-plain")
	want := `,"name":"shipped-plain","states":25,"transitions":40,"depth":8,"ended":"exhausted","bound":null,"properties":[` +
		`{"name":"agreement","kind":"always","verdict":"holds","sign":"✓","label":"holds",` +
		`"reason":"","schedule":[],"loop":null,"link":null,"promised":true},`
	if !strings.HasPrefix(out, `{"scenario":"hdds-17458","setup":{"om1":"shipped",`) || !strings.Contains(out, want) || !isLine(out) {
		t.Errorf("check --json prints\n%s\nwant one line that starts with the scenario and its setup, and contains\n%s", out, want)
	}
	if !strings.Contains(out, `"schedule":["a1","s1","f1"],"loop":null,"link":"/s/hdds-17458?m=3.22&d=`) {
		t.Errorf("the link is not there in\n%s", out)
	}
}

// TestCheckBounds checks that a search that hits a limit names it and reports an unknown verdict.
func TestCheckBounds(t *testing.T) {
	for _, c := range []struct {
		args, bound, verdict string
		code                 int
	}{
		{"hdds-13086 --max-depth 6", "depth", "one-at-a-time unknown 0", exitViolated}, // by another property, after 5 events
		{"hdds-13086 --max-depth 7", "depth", "one-at-a-time broken 7", exitViolated},
		{"hdds-13086 --setup turns --max-depth 7", "depth", "one-at-a-time unknown 0", exitUnknown},
		{"hdds-13086 --setup turns --max-states 100", "states", "one-at-a-time unknown 0", exitUnknown},
		{"hdds-13086 --timeout 1ns", "time", "one-at-a-time unknown 0", exitUnknown},
		{"hdds-17458 --max-memory 0.0005", "memory", "agreement unknown 0", exitViolated},
	} {
		got := runCheckJSON(t, c.code, strings.Fields(c.args)...)
		if got.Ended != "bound" {
			t.Errorf("%s: the search ended as %q, want \"bound\"", c.args, got.Ended)
		}
		if got.Bound == nil {
			t.Errorf("%s: the search reached no limit, want %q", c.args, c.bound)
		} else if *got.Bound != c.bound {
			t.Errorf("%s: the search reached the limit %q, want %q", c.args, *got.Bound, c.bound)
		}
		if !strings.HasPrefix(got.verdicts(), c.verdict+",") {
			t.Errorf("%s: the verdicts are %s, want %s first", c.args, got.verdicts(), c.verdict)
		}
		if p := got.Properties[0]; p.Verdict == "unknown" && !strings.HasSuffix(p.Reason, "; not complete") {
			t.Errorf("%s: the reason is %q, want the suffix %q", c.args, p.Reason, "; not complete")
		}
	}
}

// TestCheckCancelled checks that an interrupted search prints its partial result.
func TestCheckCancelled(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	for _, args := range []string{"--setup patched", "--all", "--all=full"} {
		var stdout, stderr strings.Builder
		command := "check hdds-17458 --json " + args
		code := Main(ctx, testScenarios, strings.Fields(command), strings.NewReader(""), &stdout, &stderr)
		if code != exitUnknown {
			t.Errorf("%s: exit code %v, want %v", command, code, exitUnknown)
		}
		wantParts(t, command, stdout.String(), `"ended":"cancelled","bound":null`)
		if !isLine(stdout.String()) {
			t.Errorf("%s: stdout is %q, want one line", command, &stdout)
		}
		if stderr.Len() > 0 {
			t.Errorf("%s: stderr is %q, want nothing", command, &stderr)
		}
	}
}

// TestCheckFrom checks that a search from a state goes on with its steps; links and step numbers
// are those of the whole run.
func TestCheckFrom(t *testing.T) {
	const link = "/s/hdds-13086?e=rq1.mv4.rq1.dp1&k=3"
	c := runCheckJSON(t, exitViolated, link, "--from")
	first := c.Properties[0]
	if first.Verdict != "broken" {
		t.Errorf("--from: the first verdict is %q, want \"broken\"", first.Verdict)
	}
	if want := []string{"rq1", "mv4", "rq1", "dp1", "dp1", "p1", "p1"}; !slices.Equal(first.Schedule, want) {
		t.Errorf("--from: the counterexample is %v, want %v", first.Schedule, want)
	}
	if c.States >= 156 {
		t.Errorf("--from: the search has %d states, want fewer than the 156 of a whole search", c.States)
	}
	violated := runCheckJSON(t, exitViolated, "/s/hdds-13086?p=report", "--from").Properties[0]
	if violated.Verdict != "broken" || len(violated.Schedule) != 7 || violated.Reason != "d1 runs two reconciliations of c1 at the same time" {
		t.Errorf("--from a state that violates the property: got %+v, want broken after 7 steps, because d1 runs two reconciliations",
			violated)
	}
	if c := runCheckJSON(t, exitViolated, link); c.States != 156 {
		t.Errorf("without --from a link's setup is searched from the start: %d states", c.States)
	}
	if c := runCheckJSON(t, exitOK, link, "--from", "--set", "d1=turns"); c.Setup["d1"] != "turns" || *c.Name != "turns" {
		t.Errorf("--set does not override the link: %+v", c)
	}
}

// TestCheckLinks checks that the link of each counterexample opens the state that violates the
// property.
func TestCheckLinks(t *testing.T) {
	for _, of := range []struct {
		report, setup string
		code          int
	}{{"hdds-13086", "shipped", exitViolated}, {"hdds-16092", "shipped", exitViolated}, {"hdds-17458", "shipped-plain", exitOK}} {
		for _, p := range runCheckJSON(t, of.code, of.report, "--setup", of.setup, "--base", "http://x/y").Properties {
			if p.Link == nil {
				continue
			}
			code := runViz("step", "--json", *p.Link).code // the path to a state may violate another property
			run := runStepJSON(t, code, *p.Link)
			last := run.Steps[len(run.Steps)-1]
			ok := slices.ContainsFunc(last.Properties, func(v propertyResult) bool { return v.Name == p.Name && v.Verdict == p.Verdict })
			if len(run.Steps) != len(p.Schedule) || !ok || !strings.HasPrefix(*p.Link, "http://x/y/s/"+of.report+"?") {
				t.Errorf("%s: the link of %s, %s, shows %+v after %d steps, want %s after %d steps and a link below http://x/y/s/",
					of.report, p.Name, *p.Link, last.Properties, len(run.Steps), p.Verdict, len(p.Schedule))
			}
		}
	}
}

// TestOptionalPropertyDoesNotFail checks that check and step succeed if only an optional property
// is violated. The version ratis-waits requires no property of flushes.
func TestOptionalPropertyDoesNotFail(t *testing.T) {
	setup := []string{"hdds-17579", "--set", "oms=1,before=1,crash=on,om1=ratis-waits"}
	c := runCheckJSON(t, exitOK, setup...)
	p := c.Properties[2]
	if p.Verdict != "broken" {
		t.Errorf("%s has the verdict %q, want \"broken\"", p.Name, p.Verdict)
	}
	if p.Promised {
		t.Errorf("%s is required, want it optional in this setup", p.Name)
	}
	if first := c.Properties[0]; !first.Promised {
		t.Errorf("%s is optional, want it required", first.Name)
	}
	if p.Sign != "○" {
		t.Errorf("%s has the sign %q, want ○", p.Name, p.Sign)
	}
	step := mustRun(t, exitOK, slices.Concat([]string{"step"}, setup, p.Schedule)...)
	wantParts(t, "the step that violates it", step, "\n     ○ ready-means-flushed: ", "\n○ ready-means-flushed ")
}

func TestCheckAll(t *testing.T) {
	var names []string
	for text := range strings.Lines(mustRun(t, exitUnknown, "check", "hdds-13086", "--all", "--json", "--max-states", "20")) {
		var c checkOutput
		decodeJSONLine(t, text, &c)
		names = append(names, *c.Name)
		if c.States > 20 {
			t.Errorf("the search of %s has %d states, want at most 20", *c.Name, c.States)
		}
	}
	if want := []string{"shipped", "patched", "patched", "turns"}; !slices.Equal(names, want) { // the second is also called container-key
		t.Errorf("the setups are %v, want %v", names, want)
	}
	wantLines(t, mustRun(t, exitViolated, "check", "hdds-13086", "--all", "--max-states", "118"),
		"setup  states  one-at-a-time  no-lost-peer  asked-in-the-end",
		"shipped  > 118  ✕ 7  ✕ 5  ✕ 5",
		"turns  > 118  ?  ?  ?",
		"4 setups searched: 3 failed, 1 unknown")
}

func TestCheckErrors(t *testing.T) {
	wantUsageErrors(t, map[string]string{
		"check":                                  "check needs a report or a link",
		"check hdds-17485":                       `there is no report "hdds-17485": did you mean hdds-17458?`,
		"check hdds-17458 a1":                    `check takes one report or link: leave out "a1"`,
		"check hdds-17458 --setup nope":          `has no setup "nope"`,
		"check hdds-17458 --set om1=nope":        `om1 has no choice "nope"`,
		"check hdds-17458 --max-states -1":       "--max-states, --max-depth and --timeout must not be negative",
		"check hdds-17458 --max-memory 0":        "--max-memory is a number of GiB above 0, at most 16384",
		"check hdds-17458 --max-memory NaN":      "--max-memory is a number of GiB above 0, at most 16384",
		"check hdds-17458 --max-depth x":         `--max-depth takes a whole number, not "x"`,
		"check hdds-17458 --timeout -1s":         "--max-states, --max-depth and --timeout must not be negative",
		"check hdds-17458 --timeout 5":           `--timeout takes a time like 30s or 24h, not "5"`,
		"check hdds-17458 --threads -2":          "--threads is a number from 0 to 1024, not -2",
		"check hdds-17458 --threads 9999":        "--threads is a number from 0 to 1024, not 9999",
		"check hdds-17458 --all=some":            `--all is one of declared (what it is without a value), full, not "some"`,
		"check hdds-17458 --all --setup patched": "leave out --setup, --set and --from",
		"check /s/hdds-17458?e=a1.x9":            `has no event "x9"`,
	})
}

// TestCheckOutcome checks that exit code, last line and verdicts agree, whatever is asked.
func TestCheckOutcome(t *testing.T) {
	s := scenarios.All()[0]
	rapid.Check(t, func(t *rapid.T) {
		args := []string{"check", s.ID, "--setup", rapid.SampledFrom(s.Setups).Draw(t, "setup").Name,
			"--max-states", fmt.Sprint(rapid.IntRange(1, 3000).Draw(t, "states")), "--max-depth", fmt.Sprint(rapid.IntRange(1, 40).Draw(t, "depth"))}
		text := runViz(args...)
		json := runViz(append(args, "--json")...)
		want := exitOK
		begins := checkPasses
		switch {
		case strings.Contains(json.stdout, `"sign":"✕"`) || strings.Contains(json.stdout, `"sign":"▲"`):
			want = exitViolated
			begins = "failed: "
		case strings.Contains(json.stdout, `"sign":"?"`):
			want = exitUnknown
			begins = "unknown: "
		}
		lines := strings.Split(strings.TrimSuffix(text.stdout, "\n"), "\n")
		if last := lines[len(lines)-1]; text.code != want || json.code != want || !strings.HasPrefix(last, begins) {
			t.Errorf("viz %v ends with %d and %d, its last line is %q; want %d and %q", args, text.code, json.code, last, want, begins)
		}
		if lower := strings.ToLower(text.stdout + json.stdout); strings.Contains(lower, "proved") || strings.Contains(lower, "safe") {
			t.Errorf("viz %v says more than a search can know", args)
		}
	})
}

// TestCheckSaysWhatPropertiesMean has a property that holds only because its condition is never met.
func TestCheckSaysWhatPropertiesMean(t *testing.T) {
	out := newSharedSearches(t).runViz(t, scenarios.All, "check", "hdds-16810", "--setup", "patched").stdout
	machine := engine.Find(scenarios.All(), "hdds-16810").Default().Machine()
	for _, p := range machine.Check(machine.Start()) {
		if !strings.Contains(out, p.Title) {
			t.Errorf("the output lacks the title %q", p.Title)
		}
	}
}

// A counterexample that only waits for the end of a fault is no failure and no pass.
func TestCheckOfSystemThatWaits(t *testing.T) {
	c := runCheckJSON(t, exitUnknown, "hdds-17458", "--setup", "wait-paused")
	for _, p := range c.Properties {
		want := "✓"
		if p.Name == "progress" {
			want = "?"
		}
		if p.Sign != want {
			t.Errorf("%s has the sign %q, want %q", p.Name, p.Sign, want)
		}
	}
	if c.Scope != "" {
		t.Errorf("the scope is %q, want none, because the search does not pass", c.Scope)
	}
}

func TestCheckJSONHasWhatTextKnows(t *testing.T) {
	args := []string{"hdds-16804", "--set", "d1=term-in-key"}
	c := runCheckJSON(t, exitOK, args...)
	text := mustRun(t, exitOK, append([]string{"check"}, args...)...)
	wantLines(t, text, "scope: "+c.Scope)
	if len(c.EarlierFailures) == 0 {
		t.Fatal("JSON has no other setup that fails, want some")
	}
	for _, f := range c.EarlierFailures {
		wantLines(t, text, "  "+f.Flag+"  "+f.Property+"  "+f.Settings)
	}
	first := c.EarlierFailures[0]
	other := mustRun(t, exitViolated, append([]string{"check", "hdds-16804"}, strings.Fields(first.Flag)...)...)
	wantParts(t, "the conclusion of "+first.Flag, lastLine(other), first.Property)
}

func TestSetupThatOnlyWaitsIsNoEarlierFailure(t *testing.T) {
	for _, f := range runCheckJSON(t, exitOK, "hdds-17458", "--setup", "patched").EarlierFailures {
		mustRun(t, exitViolated, append([]string{"check", "hdds-17458"}, strings.Fields(f.Flag)...)...)
	}
}

func TestCheckJSONHasKnownFindings(t *testing.T) {
	findings := runCheckJSON(t, exitOK, "hdds-17458", "--setup", "patched").Findings
	if len(findings) == 0 {
		t.Fatal("the patch has no findings, want some")
	}
	text := mustRun(t, exitOK, "check", "hdds-17458", "--setup", "patched")
	for _, f := range findings {
		wantLines(t, text, "  "+f.Label+" ("+f.Evidence+"): "+f.Text)
	}
	if got := runCheckJSON(t, exitViolated, "hdds-17458").Findings; got != nil {
		t.Errorf("the unpatched version has the findings %+v, want none", got)
	}
}
