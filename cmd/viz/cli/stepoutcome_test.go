package cli

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestStepSaysHowTheRunEnds(t *testing.T) {
	wantLines(t, mustRun(t, 0, "step", "hdds-16832", "-p", "limit-waiting"), "  known limit: -p limit-waiting")
	wantLines(t, mustRun(t, 0, "step", "/s/hdds-16804?k=5&p=shortest"),
		"outcome at step 5: decided. Left alone, d1 will lose the command for c1.")
	wantLines(t, mustRun(t, exitBroken, "step", "hdds-16804", "-p", "shortest"),
		"landmarks: step 5, decided · step 7, command lost",
		"as shipped it ends: ✕ c1 is requested twice, and never reconciled",
		"with the patch it ends: ✓ d1 keeps the command, and reconciles c1")
}

func TestOutcomeInJSON(t *testing.T) {
	const link = "/s/hdds-16804?k=5&w=patched&p=shortest"
	type outcome struct{ Now, End string }
	var step, file struct {
		Status  string
		Outcome outcome
		Second  struct{ Outcome outcome }
	}
	if err := json.Unmarshal([]byte(mustRun(t, 0, "step", link, "--json")), &step); err != nil {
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

func TestExportsOfAKnownLimitStateItsHarm(t *testing.T) {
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
