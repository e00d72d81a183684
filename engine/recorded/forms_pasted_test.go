package recorded_test

import (
	"strings"
	"testing"

	"interleave/engine/recorded"
)

func TestPastedVariants(t *testing.T) {
	const (
		twoStates = "State 1: <Initial predicate>\n/\\ x = 0\n/\\ y = 0\n\nState 2: <A line 1, col 1 to line 1, col 2 of module M>\n/\\ x = 1\n/\\ y = 0\n\n"
		loop      = `{"vars":["x"],"states":[{"__InLoop":false,"__saved_x":0,"x":0},{"__InLoop":true,"__saved_x":0,"x":1}]}`
	)
	for name, c := range map[string]struct {
		text, title, end string
		warnings         []string
	}{
		"initial state": {
			text:  "Error: Invariant Low is violated by the initial state:\nx = 7\n\n",
			title: "Invariant Low is violated at the start.",
			end:   "x = 7",
		},
		"wrapped finding": {
			text:  "Error: Invariant Low is\nviolated.\n" + twoStates,
			title: "Invariant Low is violated in step 1.",
			end:   "x = 1; y = 0",
		},
		"warning of SANY": {
			text:     "Semantic errors:\n*** Warnings: 1\nline 1\nStarting... (now)\nError: Too hot.\n" + twoStates + "Finished in 1s\n",
			title:    "TLC stopped after step 1: Too hot.",
			warnings: []string{"1 line is left out (line 3)"},
			end:      "",
		},
		"older loop": {
			text:  "Error: Temporal properties were violated.\n" + twoStates + "State 3: Back to state 1.\n",
			title: "Steps 1 to 2 repeat forever.",
			end:   "x = 0; y = 0",
		},
		"no loop": {
			text:     "Error: Temporal property Live was violated.\n" + twoStates,
			title:    "The file is cut after step 1.",
			end:      "",
			warnings: []string{"how the run goes on"},
		},
		"gap": {
			text:     strings.Replace(twoStates, "State 2", "State 5", 1),
			title:    "The run ends in step 1.",
			end:      "",
			warnings: []string{"States 2 to 4 are missing"},
		},
		"comment": {
			text:     twoStates + "State 2: here it goes wrong\n",
			warnings: []string{"1 line is left out (line 9)"},
			title:    "The run ends in step 1.",
			end:      "x = 1; y = 0",
		},
		"quoted formula": {
			text:     twoStates + "My Init is:\n/\\ x = 0\n/\\ y = 0\n",
			title:    "The run ends in step 1.",
			end:      "x = 1; y = 0",
			warnings: []string{"3 lines are left out (lines 9 to 11)"},
		},
		"open loop": {
			text:     loop,
			title:    "This run has 1 step. The file has no verdict.",
			end:      "x = 1",
			warnings: []string{"may be a counterexample"},
		},
		"older Apalache": {
			text: "State1 ==\n" +
				"TRUE\n" +
				"State2 ==\n" +
				"/\\ f = \"a\" :> 1 @@ \"b\" :> 2\n" +
				"State3 ==\n" +
				"/\\ f = (\"a\" :> 2) @@ (\"b\" :> 2)\n" +
				"InvariantViolation == FALSE\n",
			title: "An invariant is violated in step 1",
			end:   `f = ("a" :> 2 @@ "b" :> 2)`,
		},
		"Apalache variant": {
			text: "State0 == v = Variant(\"No\", [tag |-> \"UNIT\"])\n" +
				"State1 == v = Variant(\"Some\", 1)\n" +
				"InvariantViolation == TRUE\n",
			title: "This run has 1 step.",
			end:   "v = [Some |-> 1]",
		},
		"after its specification": {
			text: "---- MODULE M ----\n" +
				"VARIABLE x\n" +
				"====\n" +
				"It gives:\n" +
				"---- MODULE counterexample ----\n" +
				"State0 == x = 0\n" +
				"State1 == x = 1\n" +
				"InvariantViolation == x > 0\n" +
				"====\n",
			title:    "An invariant is violated in step 1",
			end:      "x = 1",
			warnings: []string{"1 line is left out (line 4)"},
		},
		"short Quint": {
			text:  "[State 0] { m::n: 1 }\n[State 1] { m::n: -2 }\n[ok] No violation found (1ms).",
			title: "No violation was found",
			end:   "n = -2",
		},
		"empty second trace": {
			text:     "[State 0] { n: 1 }\n[ok] No violation found\n[State 0] {}",
			title:    "No violation was found",
			end:      "n = 1",
			warnings: []string{"Trace 2 of the file is left out"},
		},
		"cut Quint": {
			text:     "[State 0] { n: (1, true) }\n",
			title:    "This run has 0 steps.",
			end:      "n = <<1, TRUE>>",
			warnings: []string{"verdict is missing"},
		},
		"cut Quint state": {
			text:     "[State 0] { n: 1 }\n[State 1] { n: Set(\n[violation] Found an issue",
			title:    "The file is cut after step 0. An invariant",
			end:      "n = 1",
			warnings: []string{"state 1 cannot be read", "(line 2)"},
		},
		"older Quint": {
			text:     `{"vars":[],"states":[{"n":0,"nondet_picks":{}},{"action_taken":"add","n":1,"nondet_picks":{"k":{"tag":"Some","value":1}}}]}`,
			title:    "This run has 1 step. The file has no verdict.",
			end:      "n = 1",
			warnings: []string{"may be a counterexample"},
		},
		"array": {
			text:  "[\n {\"node\": \"a\",\n  \"event\": \"x\"},\n {\"node\": \"b\", \"event\": \"y\"}\n]",
			title: "This log has 2 events.",
			end:   "",
		},
		"cut array": {
			text:     `[{"event": "x"}, {"event": "y"}, {"eve`,
			title:    "This log has 2 events.",
			end:      "",
			warnings: []string{"cut in line 1"},
		},
		"indented objects": {
			text:     "{\n \"event\": \"x\"\n}\n{\n \"event\": \"y\",\n}\n",
			title:    "This log has 2 events.",
			end:      "event = y",
			warnings: []string{"Line 4 has"},
		},
		"preamble": {
			text:     "{\n \"port\": 1\n}\nstarted\n{\"event\": \"x\"}\n{\"event\": \"y\"}\n",
			title:    "This log has 2 events.",
			end:      "event = y",
			warnings: []string{"4 lines are left out"},
		},
		"not a number": {
			text:     "{\"event\": \"NaN,]\", \"n\": [-Infinity,]}\n{\"event\": \"y\"}",
			title:    "This log has 2 events.",
			end:      `n = <<"-Infinity">>; event = y`,
			warnings: []string{"Line 1 has"},
		},
		"other lines": {
			text:     "started\n{\"event\": \"x\"}\n{\"event\": \"y\"}\n{\"eve",
			title:    "This log has 2 events.",
			end:      "",
			warnings: []string{"(line 4): cut", "(line 1): no JSON object"},
		},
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
