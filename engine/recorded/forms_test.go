package recorded_test

import (
	"fmt"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/recorded"
	"interleave/engine/traceinfo"
)

func openForms(t testing.TB, names ...string) *engine.Scenario {
	t.Helper()
	s, err := recorded.Open(formFiles(t, names...))
	if err != nil {
		t.Fatalf("opening %s failed: %v", names, err)
	}
	return s
}

func formFiles(t testing.TB, names ...string) []recorded.File {
	t.Helper()
	var files []recorded.File
	for _, name := range names {
		files = append(files, recorded.File{Name: name, Content: file(t, "forms/"+name).Content})
	}
	return files
}

func statusOf(s *engine.Scenario) analysis.Status {
	return analysis.Replay(address.Of(s, s.Default(), s.Run)).Status()
}

// actionsOf joins the sentences of all steps.
func actionsOf(s *engine.Scenario) string {
	run := replayed(s)
	var all []string
	for n := 1; n <= run.Len(); n++ {
		all = append(all, nameInFile(run, n))
	}
	return strings.Join(all, "; ")
}

// valuesAt joins the visible values of a step, without columns for processes.
func valuesAt(t testing.TB, s *engine.Scenario, step int) string {
	t.Helper()
	setup, err := s.Setup("lanes=none")
	if err != nil {
		t.Fatal(err)
	}
	var all []string
	for _, v := range engine.Replay(setup.Machine(), s.Run[:step]).View(step).Values() {
		all = append(all, strings.TrimPrefix(v.Key, "shared/")+" = "+v.Value)
	}
	return strings.Join(all, "; ")
}

// checkWarnings fails unless each warning contains the wanted text at its position.
func checkWarnings(t testing.TB, s *engine.Scenario, want ...string) {
	t.Helper()
	ok := len(s.Warnings) == len(want)
	for i := 0; ok && i < len(want); i++ {
		ok = strings.Contains(s.Warnings[i], want[i])
	}
	if !ok {
		t.Errorf("warnings %q, want %q", s.Warnings, want)
	}
}

const (
	violated, unchecked = analysis.Violated, analysis.Unchecked

	lease      = "Acquire; ExpireWithoutTellingHolder; Acquire"
	leaseTitle = "Invariant OneHolder is violated in step 3."
	leaseEnd   = `role = (a :> "holding" @@ b :> "holding"); epoch = 2; expired = {a}`
	assertion  = "TLC stopped after step 2: The first argument of Assert evaluated to FALSE; the second argument was: "
	unsaid     = " The file does not say which property is violated."
)

// forms are the files of testdata/forms that have one run, with what they must be read as.
var forms = []struct {
	file, title, actions, end string
	status                    analysis.Status
	warnings                  []string
}{
	{file: "bare-headings.txt", title: leaseTitle, actions: "Next; Next; Next", end: leaseEnd, status: violated},
	{file: "mail-wrapped.txt", title: leaseTitle, actions: lease, end: leaseEnd, status: violated},
	{file: "no-blank-lines.txt", title: leaseTitle, actions: lease, end: leaseEnd, status: violated},
	{file: "blank-lines-doubled.txt", title: leaseTitle, actions: lease, end: leaseEnd, status: violated},
	{file: "toolbox-copy.txt", title: "The run ends in step 3." + unsaid, actions: lease, end: leaseEnd, status: violated},
	{
		file:    "dfid.out",
		title:   "Invariant Mild is violated in step 2.",
		actions: "Next; Next",
		end:     "door = shut; heat = 2",
		status:  violated,
	},
	{
		file:    "simulated.tla",
		title:   "This run has 4 steps. The file has no verdict.",
		actions: "Warm; Swing; Warm; Swing",
		end:     "door = shut; heat = 2",
		status:  unchecked,
	},
	{
		file:    "dumped-trace.tla",
		title:   "The run ends in step 2." + unsaid,
		actions: "Warm; Warm",
		end:     "heat = 2; door = shut",
		status:  violated,
	},
	{
		file:    "two-properties.out",
		title:   "Steps 5 to 6 repeat forever. That violates Hottest and Boiling.",
		actions: "Warm; Warm; Warm; Swing; Swing; Swing",
		end:     "door = open; heat = 3",
		status:  violated,
	},
	{
		file:    "assert.out",
		title:   assertion + `"the oven is too hot" (line 9 of Oven)`,
		actions: "Guarded; Guarded",
		end:     "",
		status:  violated,
	},
	{
		file:    "assert-tool.out",
		title:   assertion + `"the oven is too hot" (line 9 of Oven)`,
		actions: "Guarded; Guarded",
		end:     "",
		status:  violated,
	},
	{
		file:    "assert-tool-pasted.out",
		title:   assertion + `"the lease is still held"`,
		actions: "Acquire; ExpireWithoutTellingHolder",
		end:     "",
		status:  violated,
	},
	{
		file:    "eval.out",
		title:   "TLC stopped after step 2: Attempted to access index 3 of tuple <<5, 6>> which is out of bounds. (line 10 of Oven)",
		actions: "Lookup; Lookup",
		end:     "",
		status:  violated,
	},
	{
		file:    "error-reason.out",
		title:   "TLC stopped after step 2: Attempted to apply tuple <<7>> to integer 2 which is out of domain.",
		actions: "Acquire; ExpireWithoutTellingHolder",
		end:     "",
		status:  violated,
	},
	{
		file:     "cut.out",
		title:    "The file is cut after step 3. Invariant Agreement is violated there or later.",
		actions:  "Vote(n1); Vote(n2); Decide",
		end:      "",
		status:   violated,
		warnings: []string{"TLC's closing lines are missing"},
	},
	{
		file:     "latin1.out",
		title:    "Invariant Safe is violated in step 1.",
		actions:  "Step",
		end:      "x = 1",
		status:   violated,
		warnings: []string{"Latin-1"},
	},

	{
		file:    "apalache-shape.tla",
		title:   "An invariant is violated in step 2, where heat >= 2.",
		actions: "Next; Next",
		end:     "door = shut; heat = 2",
		status:  violated,
	},
	{
		file:    "apalache-violation.tla",
		title:   `An invariant is violated in step 2, where role["a"] = "holding" /\ role["b"] = "holding".`,
		actions: "Transition 0; Transition 0",
		end:     `epoch = 2; role = ("a" :> "holding" @@ "b" :> "holding")`,
		status:  violated,
	},
	{
		file:    "apalache-loop.itf.json",
		title:   "Steps 2 to 3 repeat forever. That violates a temporal property.",
		actions: "step; step; step",
		end:     "lease = asked",
		status:  violated,
	},
	{
		file:    "quint-console.txt",
		title:   "Invariant oneHolder is violated in step 3.",
		actions: "acquire with n = b; expire with n = b; acquire with n = a",
		end:     "",
		status:  violated,
	},
	{
		file:    "quint-test-passed.itf.json",
		title:   "The test passed in this run of 2 steps.",
		actions: "step; step",
		end:     "",
		status:  unchecked,
	},
	{
		file:    "quint-run-ok.itf.json",
		title:   "No violation was found in this run of 2 steps.",
		actions: "acquire with n = b; expire with n = b",
		end:     "",
		status:  unchecked,
	},
	{
		file:    "till-test.itf.json",
		title:   "The test passed in this run of 2 steps.",
		actions: "step; step",
		end:     "",
		status:  unchecked,
	},
	{
		file:    "till-ok.itf.json",
		title:   "No violation was found in this run of 3 steps.",
		actions: "step with d = right; step with d = left; step with d = right",
		end:     "",
		status:  unchecked,
	},
	{
		file:    "ok.itf.json",
		title:   "No violation was found in this run of 1 step.",
		actions: "step",
		end:     "x = 1",
		status:  unchecked,
	},
	{
		file:    "loop-order.itf.json",
		title:   "This run has 2 steps. The file has no verdict.",
		actions: "step; step",
		end:     "a = 0; b = 1",
		status:  unchecked,
	},
	{
		file:    "params.itf.json",
		title:   "This run has 1 step. The file has no verdict.",
		actions: "step",
		end:     "N = 3; x = 1",
		status:  unchecked,
	},
	{
		file:    "action-var.itf.json",
		title:   "This run has 1 step. The file has no verdict.",
		actions: "Vote(n1)",
		end:     `x = 1; action_taken = [Vote |-> "n1"]`,
		status:  unchecked,
	},

	{
		file:    "dropped-lines.ndjson",
		title:   "This log has 5 events.",
		actions: "wake(a); ring(a); wake(b); hear(b); sleep(b)",
		end:     "",
		status:  unchecked,
	},
	{
		file:    "scenario-field.ndjson",
		title:   "This log has 3 events.",
		actions: "open(a); open(b); close(a)",
		end:     "",
		status:  unchecked,
	},
	{file: "vars.ndjson", title: "This log has 2 events.", actions: "x(a); y(b)", end: "", status: unchecked},
	{
		file:     "nan.ndjson",
		title:    "This log has 3 events.",
		actions:  "open(a); open(b); close(a)",
		end:      "",
		status:   unchecked,
		warnings: []string{"Line 3 has NaN"},
	},
	{
		file:     "torn.ndjson",
		title:    "This log has 3 events.",
		actions:  "x(a); crash(a); y(b)",
		end:      "",
		status:   unchecked,
		warnings: []string{"Line 2 has NaN", "1 line is left out (line 3): no field node"},
	},
}

func TestForms(t *testing.T) {
	for _, c := range forms {
		t.Run(c.file, func(t *testing.T) {
			s := openForms(t, c.file)
			if s.Title != c.title || actionsOf(s) != c.actions || statusOf(s) != c.status {
				t.Errorf("got %q, %q, %s\nwant %q, %q, %s", s.Title, actionsOf(s), statusOf(s), c.title, c.actions, c.status)
			}
			if got := valuesAt(t, s, len(s.Run)); c.end != "" && got != c.end {
				t.Errorf("the last state has %s, want %s", got, c.end)
			}
			checkWarnings(t, s, c.warnings...)
		})
	}
}

func TestQuintConsoleHasTheValuesOfITF(t *testing.T) {
	console := openForms(t, "quint-console.txt")
	itf := openForms(t, "quint-run-ok.itf.json")
	for step := range 3 {
		got := valuesAt(t, console, step)
		if want := valuesAt(t, itf, step); got != want {
			t.Errorf("step %d has %s, want %s", step, got, want)
		}
	}
}

func TestEachTraceOfAFile(t *testing.T) {
	want := []string{"Mild in 2", "Shut in 2", "Mild in 3", "Mild in 3", "Mild in 4"}
	for _, names := range [][]string{{"continue.out"}, {"continue.out", "whole.dot"}} {
		first := openForms(t, names...)
		if len(traceinfo.Of(first).Traces) != len(want) || traceinfo.Of(first).Traces[0].ID != first.ID {
			t.Fatalf("%s has the traces %v, want %d, beginning with %s", names, traceinfo.Of(first).Traces, len(want), first.ID)
		}
		for i, trace := range traceinfo.Of(first).Traces {
			s, err := trace.Open()
			if err != nil {
				t.Fatal(err)
			}
			v, _ := analysis.Replay(address.Of(s, s.Default(), s.Run)).FirstViolation()
			if got := fmt.Sprintf("%s in %d", v.Title, v.Step); got != want[i] {
				t.Errorf("trace %d of %s violates %s, want %s", i+1, names, got, want[i])
			}
			if s.ID != trace.ID {
				t.Errorf("trace %d of %s has the ID %s, want %s as listed", i+1, names, s.ID, trace.ID)
			}
			if s.Title != trace.Title {
				t.Errorf("trace %d of %s has the title %q, want %q as listed", i+1, names, s.Title, trace.Title)
			}
			if traceinfo.Of(s).Origin != traceinfo.Of(first).Origin {
				t.Errorf("trace %d of %s has the origin %v, want %v like the first", i+1, names, traceinfo.Of(s).Origin, traceinfo.Of(first).Origin)
			}
			checkWarnings(t, s, fmt.Sprintf("5 traces. This is trace %d", i+1))
		}
	}
}

func TestRequestIDIsNoProcess(t *testing.T) {
	s := openText(t, repeat(20, "\n", func(i int) string { return fmt.Sprintf(`{"id":"r%d","event":"get"}`, i) }))
	if !strings.HasPrefix(s.Mechanic, "No field is taken for the process") {
		t.Errorf("the log is described as %q, want it to say that no field names a process", s.Mechanic)
	}
}

func TestSimilarNamesKeepTheirOwnCells(t *testing.T) {
	s := openText(t, `{"node": "a b", "event": "x", "t/1": 1}`+"\n"+`{"node": "a-b", "event": "y", "t-1": 2}`)
	got := strings.Join(changes(s), "; ")
	if want := "x(a b) a-b/t-1; y(a-b) a-b-(2)/t-1-(2)"; got != want {
		t.Errorf("the steps are %q, want %q", got, want)
	}
}

func TestModulesHaveNoPath(t *testing.T) {
	if got := recorded.Modules(openForms(t, "module-path.json")); got != nil {
		t.Errorf("the modules are %q, want nil", got)
	}
}
