package recorded_test

import (
	"fmt"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/recorded"
)

func openForms(t testing.TB, names ...string) *engine.Scenario {
	t.Helper()
	s, err := recorded.Open(formFiles(t, names...))
	if err != nil {
		t.Fatalf("%s: %v", names, err)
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
		all = append(all, run.Words(n).Sentence)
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
	unsaid     = " The file does not say which rule is broken."
)

// forms are the files of testdata/forms that have one run, with what they must be read as.
var forms = []struct {
	file, title, actions, end string
	status                    analysis.Status
	warnings                  []string
}{
	{"bare-headings.txt", leaseTitle, "Next; Next; Next", leaseEnd, violated, nil},
	{"mail-wrapped.txt", leaseTitle, lease, leaseEnd, violated, nil},
	{"no-blank-lines.txt", leaseTitle, lease, leaseEnd, violated, nil},
	{"blank-lines-doubled.txt", leaseTitle, lease, leaseEnd, violated, nil},
	{"toolbox-copy.txt", "The run ends in step 3." + unsaid, lease, leaseEnd, violated, nil},
	{"dfid.out", "Invariant Mild is violated in step 2.", "Next; Next", "door = shut; heat = 2", violated, nil},
	{"simulated.tla", "This run has 4 steps. The file has no verdict.", "Warm; Swing; Warm; Swing", "door = shut; heat = 2", unchecked, nil},
	{"dumped-trace.tla", "The run ends in step 2." + unsaid, "Warm; Warm", "heat = 2; door = shut", violated, nil},
	{"two-properties.out", "Steps 5 to 6 repeat for ever. That violates Hottest and Boiling.", "Warm; Warm; Warm; Swing; Swing; Swing", "door = open; heat = 3", violated, nil},
	{"assert.out", assertion + `"the oven is too hot" (line 9 of Oven)`, "Guarded; Guarded", "", violated, nil},
	{"assert-tool.out", assertion + `"the oven is too hot" (line 9 of Oven)`, "Guarded; Guarded", "", violated, nil},
	{"assert-tool-pasted.out", assertion + `"the lease is still held"`, "Acquire; ExpireWithoutTellingHolder", "", violated, nil},
	{"eval.out", "TLC stopped after step 2: Attempted to access index 3 of tuple <<5, 6>> which is out of bounds. (line 10 of Oven)", "Lookup; Lookup", "", violated, nil},
	{"error-reason.out", "TLC stopped after step 2: Attempted to apply tuple <<7>> to integer 2 which is out of domain.", "Acquire; ExpireWithoutTellingHolder", "", violated, nil},
	{"cut.out", "The file is cut after step 3. Invariant Agreement is violated there or later.", "Vote(n1); Vote(n2); Decide", "", violated, []string{"TLC's closing lines are missing"}},
	{"latin1.out", "Invariant Safe is violated in step 1.", "Step", "x = 1", violated, []string{"Latin-1"}},

	{"apalache-shape.tla", "An invariant is violated in step 2, where heat >= 2.", "Next; Next", "door = shut; heat = 2", violated, nil},
	{"apalache-violation.tla", `An invariant is violated in step 2, where role["a"] = "holding" /\ role["b"] = "holding".`, "Transition 0; Transition 0", `epoch = 2; role = ("a" :> "holding" @@ "b" :> "holding")`, violated, nil},
	{"apalache-loop.itf.json", "Steps 2 to 3 repeat for ever. That breaks a rule about whole runs.", "step; step; step", "lease = asked", violated, nil},
	{"quint-console.txt", "Invariant oneHolder is violated in step 3.", "acquire with n = b; expire with n = b; acquire with n = a", "", violated, nil},
	{"quint-test-passed.itf.json", "The test passed in this run of 2 steps.", "step; step", "", unchecked, nil},
	{"quint-run-ok.itf.json", "No violation was found in this run of 2 steps.", "acquire with n = b; expire with n = b", "", unchecked, nil},
	{"till-test.itf.json", "The test passed in this run of 2 steps.", "step; step", "", unchecked, nil},
	{"till-ok.itf.json", "No violation was found in this run of 3 steps.", "step with d = right; step with d = left; step with d = right", "", unchecked, nil},
	{"ok.itf.json", "No violation was found in this run of 1 step.", "step", "x = 1", unchecked, nil},
	{"loop-order.itf.json", "Steps 1 to 2 repeat for ever." + unsaid, "step; step", "a = 0; b = 1", violated, nil},
	{"params.itf.json", "The run ends in step 1." + unsaid, "step", "N = 3; x = 1", violated, nil},
	{"action-var.itf.json", "The run ends in step 1." + unsaid, "Vote(n1)", `x = 1; action_taken = [Vote |-> "n1"]`, violated, nil},

	{"dropped-lines.ndjson", "This log has 5 events.", "wake(a); ring(a); wake(b); hear(b); sleep(b)", "", unchecked, nil},
	{"scenario-field.ndjson", "This log has 3 events.", "open(a); open(b); close(a)", "", unchecked, nil},
	{"vars.ndjson", "This log has 2 events.", "x(a); y(b)", "", unchecked, nil},
	{"nan.ndjson", "This log has 3 events.", "open(a); open(b); close(a)", "", unchecked, []string{"Line 3 has NaN"}},
	{"torn.ndjson", "This log has 3 events.", "x(a); crash(a); y(b)", "", unchecked, []string{"Line 2 has NaN", "1 line is left out (line 3): no field node"}},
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
		if got, want := valuesAt(t, console, step), valuesAt(t, itf, step); got != want {
			t.Errorf("step %d has %s, want %s", step, got, want)
		}
	}
}

func TestPastedVariants(t *testing.T) {
	const (
		twoStates = "State 1: <Initial predicate>\n/\\ x = 0\n/\\ y = 0\n\nState 2: <A line 1, col 1 to line 1, col 2 of module M>\n/\\ x = 1\n/\\ y = 0\n\n"
		loop      = `{"vars":["x"],"states":[{"__InLoop":false,"__saved_x":0,"x":0},{"__InLoop":true,"__saved_x":0,"x":1}]}`
	)
	for name, c := range map[string]struct {
		text, title, end string
		warnings         []string
	}{
		"initial state":           {"Error: Invariant Low is violated by the initial state:\nx = 7\n\n", "Invariant Low is violated at the start.", "x = 7", nil},
		"wrapped finding":         {"Error: Invariant Low is\nviolated.\n" + twoStates, "Invariant Low is violated in step 1.", "x = 1; y = 0", nil},
		"warning of SANY":         {"Semantic errors:\n*** Warnings: 1\nline 1\nStarting... (now)\nError: Too hot.\n" + twoStates + "Finished in 1s\n", "TLC stopped after step 1: Too hot.", "", nil},
		"older loop":              {"Error: Temporal properties were violated.\n" + twoStates + "State 3: Back to state 1.\n", "Steps 1 to 2 repeat for ever.", "x = 0; y = 0", nil},
		"no loop":                 {"Error: Temporal property Live was violated.\n" + twoStates, "The file is cut after step 1.", "", []string{"how the run goes on"}},
		"gap":                     {strings.Replace(twoStates, "State 2", "State 5", 1), "The run ends in step 1.", "", []string{"States 2 to 4 are missing"}},
		"comment":                 {twoStates + "State 2: here it goes wrong\n", "The run ends in step 1.", "x = 1; y = 0", nil},
		"quoted formula":          {twoStates + "My Init is:\n/\\ x = 0\n/\\ y = 0\n", "The run ends in step 1.", "x = 1; y = 0", []string{"2 lines are left out (lines 10 and 11)"}},
		"open loop":               {loop, "The run ends in step 1.", "x = 1", nil},
		"older Apalache":          {"State1 ==\nTRUE\nState2 ==\n/\\ f = \"a\" :> 1 @@ \"b\" :> 2\nState3 ==\n/\\ f = (\"a\" :> 2) @@ (\"b\" :> 2)\nInvariantViolation == FALSE\n", "An invariant is violated in step 1", `f = ("a" :> 2 @@ "b" :> 2)`, nil},
		"Apalache variant":        {"State0 == v = Variant(\"No\", [tag |-> \"UNIT\"])\nState1 == v = Variant(\"Some\", 1)\nInvariantViolation == TRUE\n", "This run has 1 step.", "v = [Some |-> 1]", nil},
		"after its specification": {"---- MODULE M ----\nVARIABLE x\n====\nIt gives:\n---- MODULE counterexample ----\nState0 == x = 0\nState1 == x = 1\nInvariantViolation == x > 0\n====\n", "An invariant is violated in step 1", "x = 1", nil},
		"short Quint":             {"[State 0] { m::n: 1 }\n[State 1] { m::n: -2 }\n[ok] No violation found (1ms).", "No violation was found", "n = -2", nil},
		"empty second trace":      {"[State 0] { n: 1 }\n[ok] No violation found\n[State 0] {}", "No violation was found", "n = 1", []string{"Trace 2 of the file is left out"}},
		"cut Quint":               {"[State 0] { n: (1, true) }\n", "This run has 0 steps.", "n = <<1, TRUE>>", []string{"verdict is missing"}},
		"cut Quint state":         {"[State 0] { n: 1 }\n[State 1] { n: Set(\n[violation] Found an issue", "The file is cut after step 0. An invariant", "n = 1", []string{"state 1 cannot be read"}},
		"older Quint":             {`{"vars":[],"states":[{"n":0,"nondet_picks":{}},{"action_taken":"add","n":1,"nondet_picks":{"k":{"tag":"Some","value":1}}}]}`, "The run ends in step 1.", "n = 1", nil},
		"array":                   {"[\n {\"node\": \"a\",\n  \"event\": \"x\"},\n {\"node\": \"b\", \"event\": \"y\"}\n]", "This log has 2 events.", "", nil},
		"cut array":               {`[{"event": "x"}, {"event": "y"}, {"eve`, "This log has 2 events.", "", []string{"cut in line 1"}},
		"indented objects":        {"{\n \"event\": \"x\"\n}\n{\n \"event\": \"y\",\n}\n", "This log has 2 events.", "event = y", []string{"Line 4 has"}},
		"preamble":                {"{\n \"port\": 1\n}\nstarted\n{\"event\": \"x\"}\n{\"event\": \"y\"}\n", "This log has 2 events.", "event = y", []string{"4 lines are left out"}},
		"not a number":            {"{\"event\": \"NaN,]\", \"n\": [-Infinity,]}\n{\"event\": \"y\"}", "This log has 2 events.", `n = <<"-Infinity">>; event = y`, []string{"Line 1 has"}},
		"other lines":             {"started\n{\"event\": \"x\"}\n{\"event\": \"y\"}\n{\"eve", "This log has 2 events.", "", []string{"(line 4): cut", "(line 1): no JSON object"}},
	} {
		t.Run(name, func(t *testing.T) {
			s := openText(t, c.text)
			if got := valuesAt(t, s, len(s.Run)); !strings.HasPrefix(s.Title, c.title) || c.end != "" && got != c.end {
				t.Errorf("got %q with %s, want %q with %s", s.Title, got, c.title, c.end)
			}
			checkWarnings(t, s, c.warnings...)
		})
	}
}

func TestRefusalsNameTheirCause(t *testing.T) {
	form := func(name string) string { return string(file(t, "forms/"+name).Content) }
	const opening = "TLC2 Version 2.19\n"
	for text, want := range map[string]string{
		form("fizzbee.txt"):      "FizzBee",
		form("shiviz.log"):       "ShiViz",
		form("dumped-trace.dot"): "-dumpTrace json",
		"a = {}\nb = {}\n":       "no trace of TLC",
		"---- MODULE M ----\nVARIABLE x\nState0 == x = 0\n====\n": "specification without a run",
		"PK\x03\x04": "packed with zip",
		opening + "Error: Assumption line 4, col 8 to line 4, col 12 of module M is false.\n":                       "Assumption line 4",
		opening + "***Parse Error***\nEncountered \"=\" at line 7\n\nError: Parsing or semantic analysis failed.\n": `Encountered "=" at line 7`,
		`{"vars":["x"],"states":[{"x":` + strings.Repeat("[", 300):                                                  "more than 200 levels",
		strings.Repeat(`{"x":`, 300):                      "more than 200 levels",
		"[State 0] { x: " + strings.Repeat("Set(", 300):   "more than 200 levels",
		"State 1:\n/\\ x = " + strings.Repeat("{", 1<<16): "is cut or cannot be read",
	} {
		if _, err := recorded.Open([]recorded.File{{Content: []byte(text)}}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.40q: %v, want an error with %q", text, err, want)
		}
	}
}

func TestEachTraceOfAFile(t *testing.T) {
	want := []string{"Mild in 2", "Shut in 2", "Mild in 3", "Mild in 3", "Mild in 4"}
	for _, names := range [][]string{{"continue.out"}, {"continue.out", "whole.dot"}} {
		first := openForms(t, names...)
		if len(first.Traces) != len(want) || first.Traces[0].ID != first.ID {
			t.Fatalf("%s has the traces %v", names, first.Traces)
		}
		for i, trace := range first.Traces {
			s, err := trace.Open()
			if err != nil {
				t.Fatal(err)
			}
			v, _ := analysis.Replay(address.Of(s, s.Default(), s.Run)).FirstViolation()
			if got := fmt.Sprintf("%s in %d", v.Title, v.Step); got != want[i] || s.ID != trace.ID || s.Title != trace.Title || s.Origin != first.Origin {
				t.Errorf("trace %d of %s is %s with %s, want %s", i+1, names, s.ID, got, want[i])
			}
			checkWarnings(t, s, fmt.Sprintf("5 traces. This is trace %d", i+1))
		}
	}
}

func TestRequestIDIsNoProcess(t *testing.T) {
	s := openText(t, repeat(20, "\n", func(i int) string { return fmt.Sprintf(`{"id":"r%d","event":"get"}`, i) }))
	if !strings.HasPrefix(s.Mechanic, "No field names a process") {
		t.Errorf("the log is described as %q", s.Mechanic)
	}
}

func TestSimilarNamesKeepTheirOwnCells(t *testing.T) {
	s := openText(t, `{"node": "a b", "event": "x", "t/1": 1}`+"\n"+`{"node": "a-b", "event": "y", "t-1": 2}`)
	if got := strings.Join(changes(s), "; "); got != "x(a b) a-b/t-1; y(a-b) a-b-(2)/t-1-(2)" {
		t.Errorf("the steps are %s", got)
	}
}

func TestModulesHaveNoPath(t *testing.T) {
	if got := recorded.Modules(openForms(t, "module-path.json")); got != nil {
		t.Errorf("the modules are %q", got)
	}
}
