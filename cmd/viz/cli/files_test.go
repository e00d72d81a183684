//go:build long

package cli

import (
	"bytes"
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"

	"interleave/engine/export"
	"interleave/engine/recorded"
)

// runOnForms runs a command line in which @name stands for a file of formsDir.
func runOnForms(line string) commandResult {
	return runViz(strings.Fields(strings.ReplaceAll(line, "@", formsDir))...)
}

func TestFileVerdicts(t *testing.T) {
	for _, c := range []struct {
		args        string
		code        int
		says, lacks string
	}{
		{"check @stopped.dot --ask shared/heat=3", exitViolated, "Not in this file: 4 states checked. A graph alone does not show", "Never"},
		{"check @stopped.dot @stopped.out --ask shared/heat=3", exitUnknown, "The graph is partial", "Never"},
		{"check @stopped.dot @stopped.out --ask shared/heat=3 --json", exitUnknown, `"verdict":"unknown"`, "not-reached"},
		{"check @stopped.dot @stopped.out --ask shared/heat=2", exitOK, "Yes, in 2 steps.", "Not in"},
		{"check @whole.dot @continue.out --ask shared/heat=4", exitViolated, "TLC finished its search", "Never"},
		{"check @whole.dot @continue.out --ask shared/heat=4 --json", exitViolated, `"label":"not in this file"`, "cannot happen"},
		{"check @constraint.dot", exitOK, "No successor in this file: 1 state, after 1 step", "Nothing more"},
		{"check @stopped.out @stopped.dot", exitViolated, "status: violated at step 2: Mild", "No successor"},
		{"check @till-test.itf.json", exitOK, "The test passed", "nothing is broken"},
		{"check @mail-wrapped.txt", exitViolated, "status: violated at step 3: OneHolder", "all of them"},
		{"check @mail-wrapped.txt --all", exitUsage, "leave out --all", "0 failed"},
		{"step @../misread/sorted-fields.itf.json", exitUnknown, "may be a counterexample", "✕"},
		{"check @../misread/sorted-fields.itf.json", exitUnknown, "may be a counterexample", "✕"},
		{"step @params.itf.json", exitOK, "status: unchecked", "counterexample"},
		{"step @till-test.itf.json", exitOK, "status: unchecked", "✕"},
		{"step @cut.out", exitViolated, "status: violated at step 3 or later", "in step 3"},
		{"step @cups.dot", exitOK, "cups · State graph with 7 states", "\nfile-"},
		{"step @mail-wrapped.txt", exitViolated, "\n2  ExpireWithoutTellingHolder\n", "s2"},
		{"step @stopped.out @stopped.dot s2", exitViolated, "3  s2  did not happen", "Nothing more"},
		{"step @continue.out", exitViolated, "--trace 5  Invariant Mild is violated in step 4.", "Swing"},
		{"step @continue.out --trace 2", exitViolated, "status: violated at step 2: Shut", "step 2: Mild"},
		{"step @continue.out --trace 6", exitUsage, "the file has 5 traces", "status"},
		{"export @scenario-field.ndjson --process note --event node", exitOK, "a(front door)", "open("},
		{"check @scenario-field.ndjson --process nod", exitUsage, "did you mean node", "status"},
		{"step hdds-17458 --process node", exitUsage, "are for files", "status"},
		{"export @mail-wrapped.txt --format repro", exitOK, "assert: OneHolder", "Ozone"},
	} {
		r := runOnForms(c.args)
		if all := r.stdout + r.stderr; r.code != c.code || !strings.Contains(all, c.says) || strings.Contains(all, c.lacks) {
			t.Errorf("%s: exit %d, want %d with %q and without %q:\n%s", c.args, r.code, c.code, c.says, c.lacks, all)
		}
	}
}

// eachOutput calls test with each command line that prints the run of a file.
func eachOutput(file string, test func(line string)) {
	for _, command := range []string{"step", "step --json", "check", "check --json"} {
		test(command + " " + file)
	}
	for _, f := range export.Formats() {
		test("export --format " + f.Name + " " + file)
	}
}

func TestEveryOutputHasTheWarnings(t *testing.T) {
	eachOutput("@torn.ndjson", func(line string) {
		if r := runOnForms(line); r.code != exitOK || !strings.Contains(r.stdout, "no field node for the process") {
			t.Errorf("%s: exit code %d, want 0 and the warning \"no field node for the process\" in\n%.2000s", line, r.code, r.stdout)
		}
	})
}

func TestTextOfFilesIsEscaped(t *testing.T) {
	for _, file := range []string{"@escapes.ndjson", "@newline.ndjson"} {
		eachOutput(file, func(line string) {
			out := runOnForms(line).stdout
			if out == "" {
				t.Errorf("%s prints nothing, want the run", line)
			}
			for _, raw := range []string{"\x1b", "\a", "\r", "\u009b", "\nAll rules hold", "\nh1."} {
				if strings.Contains(out, raw) {
					t.Errorf("%s prints %q, want it escaped: %.2000q", line, raw, out)
				}
			}
			if isJSON := strings.Contains(line, "json ") || strings.Contains(line, "itf "); isJSON && !json.Valid([]byte(out)) {
				t.Errorf("%s prints invalid JSON", line)
			}
		})
	}
	var svg struct{}
	if err := xml.Unmarshal([]byte(runOnForms("export --format svg @escapes.ndjson").stdout), &svg); err != nil {
		t.Errorf("the SVG is not well-formed: %v", err)
	}
}

func TestExportedITFHasTheOriginalVariables(t *testing.T) {
	for _, name := range []string{"quint-run-ok.itf.json", "two-properties.out", "apalache-violation.tla"} {
		content, err := os.ReadFile(formsDir + name)
		if err != nil {
			t.Fatal(err)
		}
		want, err1 := recorded.Read(t.Context(), content)
		got, err2 := recorded.Read(t.Context(), []byte(runOnForms("export --format itf @"+name).stdout))
		if err := errors.Join(err1, err2); err != nil {
			t.Fatalf("reading %s and its export: %v", name, err)
		}
		if len(got.States) != len(want.States) {
			t.Fatalf("%s: the export has %d states, want %d", name, len(got.States), len(want.States))
		}
		if got.Loop != want.Loop {
			t.Fatalf("%s: the export has the loop %v, want %v", name, got.Loop, want.Loop)
		}
		for i, s := range want.States {
			if fmt.Sprint(got.States[i].Vars) != fmt.Sprint(s.Vars) {
				t.Errorf("%s: state %d has %v, want %v", name, i, got.States[i].Vars, s.Vars)
			}
		}
	}
}

func TestLongRecordedRun(t *testing.T) {
	var log strings.Builder
	for i := range 2001 {
		fmt.Fprintf(&log, `{"node":"n%d","event":"put","n":%d}`+"\n", i%2, i)
	}
	path := writeLogFile(t, "long.ndjson", log.String())
	for _, command := range []string{"step", "export"} {
		if out := mustRun(t, exitOK, command, path); !strings.Contains(out, "\n2001  ") {
			t.Errorf("%s lacks step 2001", command)
		}
	}
}

func TestOpenLinksToAFurtherTrace(t *testing.T) {
	s := startServer(t, "serve", "--addr", "127.0.0.1:0")
	defer s.cancel()
	r := runOnForms("open --no-browser --trace 2 @continue.out --addr " + s.host)
	resp, err := http.Get(strings.TrimSpace(r.stdout))
	if err != nil {
		t.Fatal(err, r.stderr)
	}
	defer resp.Body.Close()
	page, err := io.ReadAll(resp.Body)
	for _, want := range []string{
		"Invariant Shut is violated in step 2",
		"The file has 5 traces. This is trace 2.",
		`-5">Trace 5: Invariant Mild`,
	} {
		if err != nil || !bytes.Contains(page, []byte(want)) {
			t.Errorf("the page lacks %q: %v", want, err)
		}
	}
	if !strings.Contains(r.stderr, "warning: The file has 5 traces") {
		t.Errorf("open says %q, want a warning that the file has 5 traces", r.stderr)
	}
}

func TestMatchTimeoutCoversReading(t *testing.T) {
	silent, w := io.Pipe()
	defer w.Close()
	var stderr strings.Builder
	code := Main(t.Context(), testScenarios, []string{"match", "hdds-17458", "-", "--timeout", "1ms"}, silent, io.Discard, &stderr)
	if code != exitUnknown || !strings.Contains(stderr.String(), "stopped while reading") {
		t.Errorf("exit code %d and stderr %q, want %d and %q", code, stderr.String(), exitUnknown, "stopped while reading")
	}
}

// The last state shows the spaces at the end of a text, as the list of changes does.
func TestStateQuotesOddSpaces(t *testing.T) {
	out := mustRun(t, exitOK, "step", writeTempFile(t, `{"vars":["name"],"#meta":{"status":"ok"},"states":[{"name":"ann"},{"name":"ann "}]}`))
	if want := `shared/name = "ann "`; !strings.Contains(out, want) {
		t.Errorf("viz step prints\n%s\nwant %s in it", out, want)
	}
}
