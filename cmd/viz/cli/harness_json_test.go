package cli

import (
	"encoding/json"
	"io"
	"path/filepath"
	"strings"
	"testing"

	"interleave/engine/match"
)

// decodeJSONLine reads one line of JSON into a value that must have all its keys.
func decodeJSONLine(t *testing.T, text string, value any) {
	t.Helper()
	d := json.NewDecoder(strings.NewReader(text))
	d.DisallowUnknownFields()
	if err := d.Decode(value); err != nil {
		t.Fatalf("decoding the JSON output: %v in\n%s", err, text)
	}
	if _, err := d.Token(); err != io.EOF || !isLine(text) {
		t.Fatalf("not one object on one line:\n%s", text)
	}
}

// stepOutput has the documented keys of `viz step --json`.
type stepOutput struct {
	Status   string
	Verdict  struct{ Kind, Sign, Label string }
	Outcome  struct{ Now, End string }
	Outlook  map[string]any
	Scenario string
	Setup    map[string]string
	Name     *string
	Steps    []struct {
		N                  int
		Event, Code, Label string
		Happened           bool
		Reason             string
		Changes            []struct{ Key, Before, After string }
		Messages           []struct{ From, To, Text string }
		Traffic            []map[string]any
		Log                []struct{ Component, Level, Class, Text string }
		Properties         []propertyResult
	}
	View         struct{ Cells []struct{ Key, Value string } }
	InFlight     []map[string]any
	Enabled      []struct{ Event, Code, Label string }
	Blocked      []struct{ Event, Code, Label, Reason string }
	Link, Digest string
	Ahead        []string
}

type propertyResult struct{ Name, Verdict, Reason string }

// runStepJSON runs `viz step --json` with the arguments. It must end with the code.
func runStepJSON(t *testing.T, code int, args ...string) stepOutput {
	t.Helper()
	out := mustRun(t, code, append([]string{"step", "--json"}, args...)...)
	if strings.Contains(strings.ReplaceAll(out, `"name":null`, ""), ":null") {
		t.Errorf("step --json: want no null except for the name in\n%s", out)
	}
	var s stepOutput
	decodeJSONLine(t, out, &s)
	return s
}

// checkOutput is what `viz check --json` prints of a setup.
type checkOutput struct {
	Scenario                   string
	Setup                      map[string]string
	Name                       *string
	States, Transitions, Depth int
	Ended                      string
	Bound                      *string
	Properties                 []struct {
		Name, Kind, Verdict, Reason string
		Sign, Label                 string
		Schedule                    []string
		Loop                        *int
		Link                        *string
		Promised                    bool
	}
	Ask, Answer string

	Scope           string
	EarlierFailures []struct{ Flag, Property, Settings string }
	Patch           struct{ Tone, Text string }
	Findings        []struct{ Label, Evidence, Text string }
}

func runCheckJSON(t *testing.T, code int, args ...string) checkOutput {
	t.Helper()
	var c checkOutput
	decodeJSONLine(t, mustRun(t, code, append([]string{"check", "--json"}, args...)...), &c)
	return c
}

// matched is a part of the JSON of viz match.
type matched struct {
	Answer, Verdict string
	Evidence        []struct{ Component string }
	Nodes           []match.Node
	LeftOut         []match.LeftOut
	Values          []match.Value
	Unlogged        []string
}

// String lists the answer, the nodes of its lines, and each node with its name and the number of its files.
func (m matched) String() string {
	text := m.Answer
	for _, e := range m.Evidence {
		text += " " + e.Component
	}
	text += ";"
	for _, n := range m.Nodes {
		text += " " + strings.TrimSuffix(n.Component+"="+n.Name[:min(len(n.Name), 8)], "=") + strings.Repeat("+", len(n.Files)-1)
	}
	for _, l := range m.LeftOut {
		text += " -" + filepath.Base(l.File)
	}
	return text
}

func runMatchJSON(t *testing.T, args ...string) (m matched, stderr string) {
	t.Helper()
	r := runViz(append([]string{"match", "--json"}, args...)...)
	if r.code == exitOK {
		if err := json.Unmarshal([]byte(r.stdout), &m); err != nil {
			t.Fatal(err)
		}
	}
	return m, r.stderr
}
