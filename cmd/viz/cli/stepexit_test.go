//go:build long

package cli

import (
	"bytes"
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"

	"interleave/engine/export"

	"github.com/google/go-cmp/cmp"
)

func TestExitStatusOfStep(t *testing.T) {
	type result struct {
		Code              int
		Status, Kind, End string
	}
	for _, c := range []struct {
		name, args string
		want       result
	}{
		{
			name: "the patch avoids the failure",
			args: "hdds-17458 -p patched",
			want: result{Code: exitOK, Status: "clean", Kind: "safe", End: "well"},
		},
		{
			name: "a property is violated",
			args: "hdds-17458 -p report",
			want: result{Code: exitViolated, Status: "violated", Kind: "fails", End: "harm"},
		},
		{
			name: "a failure is inevitable",
			args: "hdds-13086 -p patched",
			want: result{Code: exitViolated, Status: "clean", Kind: "fails", End: "harm"},
		},
		{
			name: "only the tail fails",
			args: "hdds-17458 a2.a2.a2",
			want: result{Code: exitOK, Status: "clean", Kind: "may-fail", End: "open"},
		},
		{
			name: "the tail waits for the reader",
			args: "hdds-17458 -p limit-paused",
			want: result{Code: exitOK, Status: "clean", Kind: "waiting", End: "waiting"},
		},
		{
			name: "the last step waits for the reader",
			args: "hdds-17458 --setup wait-paused a1.a1.a1.a1.a2.a2.a2.a2.p1.p2",
			want: result{Code: exitOK, Status: "clean", Kind: "waiting", End: "waiting"},
		},
		{
			name: "a typed event cannot happen",
			args: "hdds-17458 f1",
			want: result{Code: exitUsage, Status: "clean", Kind: "inconclusive", End: "unfit"},
		},
		{
			name: "an event of a link cannot happen",
			args: "/s/hdds-17458?e=f1",
			want: result{Code: exitOK, Status: "clean", Kind: "inconclusive", End: "unfit"},
		},
		{
			name: "a violation counts more than an impossible event",
			args: "hdds-17458 -p report f1",
			want: result{Code: exitViolated, Status: "violated", Kind: "fails", End: "harm"},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			args := strings.Fields("step " + c.args)
			r := runViz(append(args, "--json")...)
			var s stepOutput
			decodeJSONLine(t, r.stdout, &s)
			got := result{Code: r.code, Status: s.Status, Kind: s.Verdict.Kind, End: s.Outcome.End}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("viz step %s --json (-want +got):\n%s", c.args, diff)
			}
			wantExit(t, "the text", runViz(args...), c.want.Code)
			wantExit(t, "--brief", runViz(append(args, "--brief")...), c.want.Code)
		})
	}
}

func TestImpossibleEventIsNamedAfterTheRun(t *testing.T) {
	r := runViz("step", "hdds-17458", "a1", "f1")
	wantExit(t, "step a1 f1", r, exitUsage)
	wantParts(t, "stderr", r.stderr, "f1", "step 2")
	wantParts(t, "the last line of stdout", lastLine(r.stdout), "&e=a1.f1")
}

func TestEventThatOnlyThePatchHoldsUpIsNoMistake(t *testing.T) {
	s := runStepJSON(t, exitOK, "hdds-17458", "--setup", "patched", "a2.a2.a2.a2.s2.f2.f2.f2.f2")
	if last := s.Steps[len(s.Steps)-1]; last.Happened {
		t.Errorf("step %d happens with the patch, want it held up", last.N)
	}
}

// movedRun is the report's run with the patch, in which the event of step 15 is moved to step 18.
const movedRun = "/s/hdds-17458?k=15&i=18.patched&p=report"

// Each output of a link that moves an event, or counts steps into the tail, is that of the run which its page shows.
func TestOutputsApplyMoveAndTail(t *testing.T) {
	for _, c := range []struct {
		link       string
		step, code int
	}{
		{link: movedRun, step: 18, code: exitOK},
		{link: "/s/hdds-17458?a=1&e=a2.a2.a2", step: 4, code: exitOK},
	} {
		s := runStepJSON(t, c.code, c.link)
		if len(s.Steps) != c.step {
			t.Errorf("%s shows step %d, want %d", c.link, len(s.Steps), c.step)
		}
		commands := []string{"step", "step --brief", "check --from --max-states 100"}
		for _, f := range export.Formats() {
			commands = append(commands, "export --format "+f.Name)
		}
		for _, command := range commands {
			got := runViz(append(strings.Fields(command), c.link)...)
			want := runViz(append(strings.Fields(command), s.Link)...)
			if timestamp.ReplaceAllString(got.stdout, "") != timestamp.ReplaceAllString(want.stdout, "") {
				t.Errorf("viz %s prints other things for %s than for %s", command, c.link, s.Link)
			}
		}
	}
}

var timestamp = regexp.MustCompile(`\d{4}-\d\d-\d\dT[\d:]+`)

func TestMoveThatCannotBeMadeWarns(t *testing.T) {
	r := runViz("step", "--json", "/s/hdds-17458?e=a1.s1.f1&i=2")
	var s stepOutput
	decodeJSONLine(t, r.stdout, &s)
	if got := stepCodes(s); got != "a1.s1.f1" {
		t.Errorf("the steps are %s, want the original a1.s1.f1", got)
	}
	if !isLine(r.stderr) {
		t.Errorf("stderr is %q, want one line with the reason", r.stderr)
	}
}

func TestTailsOfTwoRunsWarn(t *testing.T) {
	const link = "/s/hdds-17458?a=1&w=patched&e=a2.a2.a2"
	wantParts(t, "stderr", runViz("step", link).stderr, "&x=b")
	second := mustRun(t, exitOK, "step", link+"&x=b")
	wantParts(t, "the second run alone", second, "\n4  ")
}

// The violation of this trace is at step 7.
func TestCutTraceBlamesNoStep(t *testing.T) {
	whole, err := os.ReadFile(tracesDir + "commit-shipped.out")
	if err != nil {
		t.Fatal(err)
	}
	cut, _, _ := bytes.Cut(whole, []byte("State 4"))
	for _, c := range []struct {
		name    string
		content []byte
		blamed  []int
	}{
		{name: "whole.out", content: whole, blamed: []int{7}},
		{name: "cut.out", content: cut},
	} {
		file := writeLogFile(t, c.name, string(c.content))
		r := runViz("step", file, "--json")
		wantExit(t, c.name, r, exitViolated)
		var s stepOutput
		if err := json.Unmarshal([]byte(r.stdout), &s); err != nil {
			t.Fatal(err)
		}
		var blamed []int
		for _, step := range s.Steps {
			if step.Properties[0].Verdict == "broken" {
				blamed = append(blamed, step.N)
			}
		}
		if diff := cmp.Diff(c.blamed, blamed); diff != "" {
			t.Errorf("%s: the steps that violate Agreement differ (-want +got):\n%s", c.name, diff)
		}
		text := runViz("step", file).stdout
		if got := strings.Contains(text, "✕ step "); got != (c.blamed != nil) {
			t.Errorf("%s: the text blames a step: %t, want the opposite:\n%s", c.name, got, text)
		}
	}
}

func TestPassingTraceHidesNoLaterViolation(t *testing.T) {
	const twoRuns = "../../../engine/recorded/testdata/misread/two-quint-runs.txt"
	mustRun(t, exitViolated, "step", twoRuns)
	mustRun(t, exitOK, "step", twoRuns, "--trace", "1")
}
