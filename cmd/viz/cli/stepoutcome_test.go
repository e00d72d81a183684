//go:build long

package cli

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestStepNamesKnownLimitation(t *testing.T) {
	wantParts(t, "a known limitation", mustRun(t, exitViolated, "step", "hdds-16832", "-p", "limit-waiting"), ": -p limit-waiting\n")
}

func TestOutcomeInJSON(t *testing.T) {
	const link = "/s/hdds-16804?k=5&w=patched&p=shortest"
	type outcome struct{ Now, End string }
	var step, file struct {
		Status  string
		Outcome outcome
		Second  struct{ Outcome outcome }
	}
	if err := json.Unmarshal([]byte(mustRun(t, exitViolated, "step", link, "--json")), &step); err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal([]byte(mustRun(t, 0, "export", link, "--format", "json")), &file); err != nil {
		t.Fatal(err)
	}
	if step.Status != "violated" {
		t.Errorf("step has the status %q, want \"violated\"", step.Status)
	}
	want := outcome{"decided", "harm"}
	if step.Outcome != want {
		t.Errorf("step has the outcome %+v, want %+v", step.Outcome, want)
	}
	if file.Outcome != want {
		t.Errorf("the export has the outcome %+v, want %+v", file.Outcome, want)
	}
	if want := (outcome{"well", "well"}); step.Second.Outcome != want {
		t.Errorf("the second run of step has the outcome %+v, want %+v", step.Second.Outcome, want)
	}
}

func TestExportsOfAKnownLimitStateItsFailure(t *testing.T) {
	for _, format := range []string{"text", "markdown", "jira", "mermaid", "html"} {
		out := mustRun(t, 0, "export", "hdds-16832", "-p", "limit-waiting", "--format", format)
		if want := "nothing commits any more"; !strings.Contains(out, want) {
			t.Errorf("the %s export does not say how the run ends, want %q in it", format, want)
		}
	}
}

func TestSavedPageSaysWhatThePatchDoesInstead(t *testing.T) {
	out := mustRun(t, 0, "export", "/s/hdds-16810?v=d1.cap.d2.cap.d3.cap&k=12&p=report", "--format", "html")
	if !strings.Contains(out, "d3 keeps BCSID 0") {
		t.Error("no headline says that d3 keeps its BCSID")
	}
}
