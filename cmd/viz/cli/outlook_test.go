//go:build long

package cli

import (
	"encoding/json"
	"strings"
	"testing"
)

type judgement struct {
	Status  string
	Outcome struct{ Now, End string }
	Outlook struct {
		Harm, Link string
		Steps      int
		Shortest   bool
	}
}

// judgementOf reads the JSON of a step. The link of its outlook loses its server.
func judgementOf(t *testing.T, text string) (j judgement) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &j); err != nil {
		t.Fatal(err)
	}
	j.Outlook.Link = j.Outlook.Link[max(0, strings.Index(j.Outlook.Link, "/s/")):]
	return j
}

func TestOutlookHasStampedLink(t *testing.T) {
	var step struct {
		Outlook struct{ Link, StampedLink string }
	}
	var failure struct{ Link string }
	if err := json.Unmarshal([]byte(mustRun(t, exitOK, "step", "hdds-17458", "a1", "--json")), &step); err != nil {
		t.Fatal(err)
	}
	atFailure := mustRun(t, exitViolated, "step", step.Outlook.Link, "--json")
	if err := json.Unmarshal([]byte(atFailure), &failure); err != nil {
		t.Fatalf("decoding the output of step %s: %v", step.Outlook.Link, err)
	}
	if failure.Link != step.Outlook.StampedLink {
		t.Errorf("the failure has the link %s, want the outlook's stamped link %s", failure.Link, step.Outlook.StampedLink)
	}
}

func TestOutlookInTerminal(t *testing.T) {
	const link = "/s/hdds-17458?k=13&p=report"
	o := judgementOf(t, mustRun(t, exitOK, "step", link, "--json")).Outlook
	if o.Harm != "possible" {
		t.Errorf("the outlook is %q, want \"possible\"", o.Harm)
	}
	if o.Steps != 2 {
		t.Errorf("the outlook's counterexample has %d steps, want 2", o.Steps)
	}
	if !o.Shortest {
		t.Error("the outlook's counterexample is not marked as the shortest, want it marked")
	}
	atFailure := judgementOf(t, mustRun(t, exitViolated, "step", o.Link, "--json")).Outlook
	if atFailure.Harm != "done" {
		t.Errorf("at the end of the counterexample, the outlook is %q, want \"done\"", atFailure.Harm)
	}
	patched := mustRun(t, exitOK, "step", "hdds-17458", "--setup", "patched", "--json")
	wantParts(t, "step --setup patched --json", patched, `"outlook":{"harm":"impossible"}`)
}
