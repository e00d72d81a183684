package recorded_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/recorded"
	"interleave/engine/traceinfo"
)

func mustOpen(t *testing.T, files ...recorded.File) *engine.Scenario {
	t.Helper()
	s, err := recorded.Open(files)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// runOutline describes one trace of a file.
type runOutline struct {
	States   []int // their numbers in the file
	Status   analysis.Status
	Property string
}

func outlineRuns(t *testing.T, first *engine.Scenario) (all []runOutline) {
	t.Helper()
	scenarios := []*engine.Scenario{first}
	for i := 1; i < len(traceinfo.Of(first).Traces); i++ {
		s, err := traceinfo.Of(first).Traces[i].Open()
		if err != nil {
			t.Fatal(err)
		}
		scenarios = append(scenarios, s)
	}
	for _, s := range scenarios {
		all = append(all, runOutline{traceinfo.Of(s).Numbers, statusOf(s), traceinfo.Of(s).TabName})
	}
	return all
}

func TestWhereARunEnds(t *testing.T) {
	const (
		lid      = "Error: Invariant LidClosed is violated.\n"
		dry      = "Error: Invariant NeverDry is violated.\n"
		behavior = "Error: The behavior up to this point is:\n"
		first    = "State 1: <Initial predicate>\n/\\ x = 0\n\nState 2: <A line 1, col 1 to line 1, col 9 of module M>\n/\\ x = 1\n\n"
		later    = "State 7: <B line 2, col 1 to line 2, col 9 of module M>\n/\\ x = 6\n\n"
		counts   = "14 states generated, 11 distinct states found, 2 states left on queue.\n"
		progress = "Progress(2) at 2026-03-04 10:00:00: 14 states generated, 11 distinct states found, 2 states left on queue.\n"
	)
	const violated = analysis.Violated
	whole := runOutline{[]int{1, 2}, violated, "LidClosed"}
	withGap := []runOutline{{[]int{1, 2, 7}, violated, "LidClosed"}}
	for _, c := range []struct {
		name, text string
		want       []runOutline
	}{
		{
			name: "an issue with two outputs of TLC",
			text: string(file(t, "misread/two-runs.txt").Content),
			want: []runOutline{whole, {[]int{7}, violated, "NeverDry"}},
		},
		{name: "a new error", text: lid + first + dry + later, want: []runOutline{whole, {[]int{7}, violated, "NeverDry"}}},
		{
			name: "a verdict of the Toolbox",
			text: lid + first + "Invariant NeverDry is violated.\n" + later,
			want: []runOutline{whole, {[]int{7}, violated, "NeverDry"}},
		},
		{name: "closing lines", text: lid + first + counts + later, want: []runOutline{whole, {[]int{7}, violated, ""}}},
		{name: "the head of a trace", text: lid + first + behavior + later, want: []runOutline{whole, {[]int{7}, violated, ""}}},
		{
			name: "the end of another run's loop",
			text: lid + first + counts + later + "Back to state 4: <A line 1, col 1 to line 1, col 9 of module M>\n",
			want: []runOutline{whole, {[]int{7}, violated, ""}},
		},
		{name: "only the loop of another run", text: lid + first + counts + "Back to state 1\n", want: []runOutline{whole}},
		{name: "the verdict of a run without states", text: dry + counts + lid + first, want: []runOutline{whole}},
		{name: "a gap", text: lid + first + "...\n" + later + counts, want: withGap},
		{name: "a gap with a remark", text: lid + first + "Soon Invariant LidClosed is violated:\n" + later, want: withGap},
		{name: "a report of progress", text: lid + first + progress + later + counts, want: withGap},
		{
			name: "an issue with two outputs of Quint",
			text: string(file(t, "misread/two-quint-runs.txt").Content),
			want: []runOutline{{[]int{0, 1}, analysis.Unchecked, ""}, {[]int{6}, violated, ""}},
		},
		{
			name: "a gap in Quint",
			text: "[State 0] { x: 0 }\n...\n[State 6] { x: 6 }\n[violation] Found an issue (31ms).\n",
			want: []runOutline{{[]int{0, 6}, violated, ""}},
		},
		{
			name: "two modules of Apalache",
			text: "State0 == x = 0\nState1 == x = 1\nInvariantViolation == TRUE\n\nState6 == x = 6\nInvariantViolation == x > 5\n",
			want: []runOutline{{[]int{0, 1}, analysis.Unchecked, ""}, {[]int{6}, violated, ""}},
		},
		{
			name: "two copies from the Toolbox",
			text: lid + "<<\n[\n _TEAction |-> [position |-> 1],\nx |-> 0\n],\n[\n _TEAction |-> [position |-> 2],\nx |-> 1\n]\n" +
				dry + "[\n _TEAction |-> [position |-> 7],\nx |-> 6\n]\n>>\n",
			want: []runOutline{whole, {[]int{7}, violated, "NeverDry"}},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			if diff := cmp.Diff(c.want, outlineRuns(t, openText(t, c.text))); diff != "" {
				t.Errorf("the runs differ (-want +got):\n%s", diff)
			}
		})
	}
}

func TestOnlyTLCGivesTheVerdict(t *testing.T) {
	const states = "Error: The behavior up to this point is:\nState 1: <Initial predicate>\n/\\ x = 0\n"
	const verdict = "Error: Invariant Inv is violated.\n"
	inv := recorded.Finding{Kind: recorded.Invariant, Property: "Inv"}
	const assertion = `The first argument of Assert evaluated to FALSE; the second argument was: "Invariant Fake is violated"`
	for _, c := range []struct {
		name, text string
		want       recorded.Finding
	}{
		{name: "PrintT", text: string(file(t, "misread/printed-verdict.out").Content), want: inv},
		{name: "a printed deadlock", text: "\"Deadlock reached\"\n" + verdict + states, want: inv},
		{name: "a printed first state", text: verdict + "\"Invariant Fake is violated by the initial state\"\n" + states, want: inv},
		{name: "a remark", text: "I thought that Invariant Fake is violated, but:\n" + verdict + states, want: inv},
		{name: "only a remark", text: "TLC says that Invariant Inv is violated.\n" + states, want: inv},
		{
			name: "-tool",
			text: "\"Invariant Fake is violated\"\n@!@!@STARTMSG 2110:1 @!@!@\nInvariant Inv is violated.\n@!@!@ENDMSG 2110 @!@!@\n" + states,
			want: inv,
		},
		{name: "the message of an assertion", text: "Error: " + assertion + "\n" + states, want: recorded.Finding{Kind: recorded.Error, Text: assertion}},
		{
			name: "a remark before an error",
			text: "Invariant Fake is violated, I think.\nError: Division by zero.\n" + states,
			want: recorded.Finding{Kind: recorded.Error, Text: "Division by zero."},
		},
	} {
		trace, err := recorded.Read(t.Context(), []byte(c.text))
		if err != nil {
			t.Errorf("%s: %v", c.name, err)
		} else if trace.Finding != c.want {
			t.Errorf("%s: the finding is %+v, want %+v", c.name, trace.Finding, c.want)
		}
	}
}

func TestEachRunHasItsOwnSearch(t *testing.T) {
	complete := "Model checking completed. No error has been found.\n9 states generated, 4 distinct states found, 0 states left on queue.\n"
	output := file(t, "forms/stopped.out")
	output.Content = []byte(strings.TrimSpace(string(output.Content)) + "\n\nAfter the fix:\n" + complete)
	s := mustOpen(t, output, file(t, "forms/stopped.dot"))
	if got := traceinfo.Of(s).Coverage(s.Default()); got != traceinfo.CoveragePartial {
		t.Errorf("the graph of the stopped search has the coverage %v, want %v", got, traceinfo.CoveragePartial)
	}
}
