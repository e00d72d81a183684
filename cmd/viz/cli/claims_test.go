//go:build long

package cli

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/claim"
	"interleave/scenarios/hdds13086"
	"interleave/scenarios/hdds17458"
)

// claimOutput is what `viz claims --json` prints of a claim.
type claimOutput struct {
	ID, Scenario, Text, Label, LabelNote, Shown string
	Link                                        *string
	Expected, Got                               string
	Met                                         *bool
}

// TestClaimsJSON checks that each claim of a small report has a line, is confirmed, and its link
// leads to something. TestLargeClaims in package scenarios confirms those of all reports.
func TestClaimsJSON(t *testing.T) {
	lines := slices.Collect(strings.Lines(mustRun(t, exitOK, "claims", "hdds-13086", "--json")))
	if all := len(hdds13086.Scenario().Claims); len(lines) != all {
		t.Errorf("claims prints %d claims, want the %d of the report", len(lines), all)
	}
	for _, text := range lines {
		var c claimOutput
		decodeJSONLine(t, text, &c)
		switch {
		case c.Label == "context":
			if c.Shown != "context" {
				t.Errorf("context claim %s is shown as %q, want \"context\"", c.ID, c.Shown)
			}
			if c.Met != nil {
				t.Errorf("context claim %s has met = %t, want null", c.ID, *c.Met)
			}
			if c.Expected+c.Got != "" {
				t.Errorf("context claim %s expects %q and got %q, want both empty", c.ID, c.Expected, c.Got)
			}
		case c.Met == nil || !*c.Met:
			t.Errorf("claim %s is not met, want it met: %s", c.ID, text)
		case c.Got != c.Expected:
			t.Errorf("claim %s got %q, want %q", c.ID, c.Got, c.Expected)
		case c.Got == "":
			t.Errorf("claim %s has no result, want one: %s", c.ID, text)
		case c.Link == nil:
			t.Errorf("claim %s has no link, want one: %s", c.ID, text)
		}
		if c.Link == nil || strings.Contains(*c.Link, "/check") {
			continue
		}
		if r := runViz("step", *c.Link); r.code == exitUsage || r.stderr != "" {
			t.Errorf("%s leads to %s, which exits with %d and says %q, want a usable link without a warning",
				c.ID, *c.Link, r.code, r.stderr)
		}
	}
}

func TestClaimKeyOrder(t *testing.T) {
	out := mustRun(t, exitOK, "claims", "hdds-17458", "--json", "--base", "https://example.org/viz/")
	for _, want := range []string{
		`"label":"run","labelNote":"on r2","shown":"preset","link":"https://example.org/viz/s/hdds-17458?m=3.7&d=`,
		`"label":"argued","labelNote":"","shown":"search","link":"https://example.org/viz/s/hdds-17458/check","expected":"no-termination holds; 5,476 states, all of them","got":"no-`,
		`"label":"context","labelNote":"META","shown":"context","link":null,"expected":"","got":"","met":null}`,
	} {
		if !strings.Contains(out, want) {
			t.Errorf("%s is missing in\n%s", want, out)
		}
	}
	if !strings.HasPrefix(out, `{"id":"17458-01","scenario":"hdds-17458","text":"`) {
		t.Errorf("the output starts with\n%.100s\nwant the keys id, scenario and text of claim 17458-01, in this order", out)
	}
}

func TestClaimsAsText(t *testing.T) {
	out := mustRun(t, exitOK, "claims", "hdds-17458")
	wantLines(t, out,
		"✓ 17458-29  run, on r2",
		"    as expected, with preset patched at 15: om2/wait = 2; om2/wait = 1; om2/wait = 0",
		"    otherwise, with preset patched at 15, then under wait-one: om2/wait = 1; om2/wait = 0; om2/wait = 0",
		"· 17458-26  context",
		"    not in the model",
		"44 confirmed, 6 are context")
}

// TestUnmetClaimFailsTheCommand checks that an unmet claim prints both values and exits with 1.
func TestUnmetClaimFailsTheCommand(t *testing.T) {
	s := *hdds17458.Scenario()
	tested := claim.Claim{
		ID: "17458-99", Text: "om2 deletes the bucket.", Label: claim.LabelRun,
		Run: "preset report", Ask: "show om2/answer/4", Expected: "om2/answer/4 = OK", Control: "preset patched",
	}
	run := func(tested claim.Claim, args ...string) (code int, stdout, stderr string) {
		s.Claims = []claim.Claim{tested}
		load := func() []*engine.Scenario { return []*engine.Scenario{&s} }
		var out, err bytes.Buffer
		code = Main(t.Context(), load, append([]string{"claims"}, args...), strings.NewReader(""), &out, &err)
		return code, out.String(), err.String()
	}
	code, out, _ := run(tested)
	if code != exitViolated {
		t.Errorf("an unmet claim ends with %d, want %d", code, exitViolated)
	}
	wantLines(t, out,
		"✕ 17458-99  run",
		"    expected, with preset report: om2/answer/4 = OK",
		"    got: om2/answer/4 = CONTAINS_SNAPSHOT",
		"0 confirmed, 1 not confirmed")
	code, out, _ = run(tested, "--json")
	if code != exitViolated || !strings.Contains(out, `"got":"om2/answer/4 = CONTAINS_SNAPSHOT","met":false}`) {
		t.Errorf("an unmet claim with --json ends with %d, want %d, the answer CONTAINS_SNAPSHOT and met = false:\n%s",
			code, exitViolated, out)
	}
	tested.Ask = "show om9/answer/4"
	if code, _, stderr := run(tested); code != exitUsage || stderr != `viz: claim 17458-99: show om9/answer/4: hdds-17458 has no cell "om9/answer/4" in this setup`+"\n" {
		t.Errorf("a claim about an unknown cell ends with %d and says %q, want %d and an error that names the claim and the cell",
			code, stderr, exitUsage)
	}
}
