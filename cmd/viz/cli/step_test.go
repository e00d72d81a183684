//go:build long

package cli

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/scenarios"
)

// wantCells fails unless the view has the cells, written key=value.
func wantCells(t *testing.T, s stepOutput, cells ...string) {
	t.Helper()
	for _, want := range cells {
		if !slices.ContainsFunc(s.View.Cells, func(c struct{ Key, Value string }) bool { return c.Key+"="+c.Value == want }) {
			t.Errorf("the view has not %s: %v", want, s.View.Cells)
		}
	}
}

// stampLink adds the model revision and the digest to a link, as viz does.
func stampLink(link, digest string) string {
	path, rest, _ := strings.Cut(link, "?")
	path += fmt.Sprintf("?m=%d.%d&d=%s", scenarios.All()[0].Revision, len(rest), digest)
	if rest != "" {
		path += "&" + rest
	}
	return path
}

// verdictAt returns the verdict of a property at step n.
func verdictAt(t *testing.T, s stepOutput, n int, property string) propertyResult {
	t.Helper()
	for _, v := range s.Steps[n-1].Properties {
		if v.Name == property {
			return v
		}
	}
	t.Fatalf("step %d has no verdict on %s", n, property)
	return propertyResult{}
}

// stepCodes returns the codes of the steps, joined by dots.
func stepCodes(s stepOutput) string {
	var codes []string
	for _, step := range s.Steps {
		codes = append(codes, step.Code)
	}
	return strings.Join(codes, ".")
}

// reportEvents are the report's first events: om1 flushes and evicts the purge
// before its DeleteBucket, om2 does not.
const reportEvents = "a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.a2.a2.a2.a2"

func TestReportFails(t *testing.T) {
	s := runStepJSON(t, exitViolated, "hdds-17458", "-p", "report")
	wantCells(t, s,
		"om1/answer/4=OK", "om1/volume/used-namespace=0", "om1/bucket/b=absent",
		"om2/answer/4=CONTAINS_SNAPSHOT", "om2/volume/used-namespace=1", "om2/bucket/b=present")
	if s.Scenario != "hdds-17458" {
		t.Errorf("the scenario is %q, want \"hdds-17458\"", s.Scenario)
	}
	if s.Name == nil {
		t.Fatalf("the setup has no name, want %q", "shipped")
	}
	if *s.Name != "shipped" {
		t.Errorf("the setup is called %q, want \"shipped\"", *s.Name)
	}
	if s.Setup["om1"] != "shipped" {
		t.Errorf("the version of om1 is %q, want \"shipped\"", s.Setup["om1"])
	}
	if len(s.Steps) != 27 {
		t.Fatalf("the run has %d steps, want 27", len(s.Steps))
	}
	for n := 1; n <= 27; n++ {
		want := map[bool]string{true: "broken", false: "holds"}[n >= 15]
		if v := verdictAt(t, s, n, "agreement"); v.Verdict != want || (v.Reason == "") != (want == "holds") {
			t.Errorf("at step %d agreement is %+v, not %s", n, v, want)
		}
	}
	last := s.Steps[14]
	if last.N != 15 {
		t.Errorf("step 15 has the number %v, want 15", last.N)
	}
	if last.Event != "apply:om2" {
		t.Errorf("step 15 has the event %q, want \"apply:om2\"", last.Event)
	}
	if last.Code != "a2" {
		t.Errorf("step 15 has the code %q, want \"a2\"", last.Code)
	}
	if !last.Happened {
		t.Error("step 15 did not happen, want it to happen")
	}
	if last.Reason != "" {
		t.Errorf("step 15 has the reason %q, want none", last.Reason)
	}
	if want := "om2 applies entry 4: DeleteBucket b"; last.Label != want {
		t.Errorf("step 15 has the label %q, want %q", last.Label, want)
	}
	wantChange := struct{ Key, Before, After string }{Key: "om2/log/4", Before: "-", After: "applied"}
	if got := last.Changes[0]; got != wantChange {
		t.Errorf("the first change of step 15 is %+v, want %+v", got, wantChange)
	}

	logged := last.Log[len(last.Log)-1]
	if logged.Component != "om2" {
		t.Errorf("the last log line of step 15 has the component %q, want \"om2\"", logged.Component)
	}
	if logged.Level != "ERROR" {
		t.Errorf("the last log line of step 15 has the level %q, want \"ERROR\"", logged.Level)
	}
	if logged.Class != "OMBucketDeleteRequest" {
		t.Errorf("the last log line of step 15 has the class %q, want \"OMBucketDeleteRequest\"", logged.Class)
	}
	if logged.Text == "" {
		t.Error("the last log line of step 15 has no text, want one")
	}

	if len(s.Enabled) != 0 {
		t.Errorf("at the end, %v are enabled, want no event", s.Enabled)
	}
	if len(s.Blocked) != 12 {
		t.Fatalf("at the end, %d events are blocked, want 12: %v", len(s.Blocked), s.Blocked)
	}
	if s.Blocked[0].Code != "a1" {
		t.Errorf("the first blocked event is %q, want \"a1\"", s.Blocked[0].Code)
	}
	if want := "om1 has applied the whole log"; s.Blocked[0].Reason != want {
		t.Errorf("the first blocked event has the reason %q, want %q", s.Blocked[0].Reason, want)
	}
	if want := stampLink("/s/hdds-17458?p=report", s.Digest); s.Link != want {
		t.Errorf("the link is %s, not %s", s.Link, want)
	}
	if s.Ahead != nil {
		t.Errorf("the events %v are ahead, want none at the end of the run", s.Ahead)
	}
}

func TestPatchedWaits(t *testing.T) {
	for _, args := range [][]string{
		{"hdds-17458", "--set", "om*=wait", reportEvents},
		{"hdds-17458", "--setup", "patched", reportEvents},
		{"hdds-17458", "--setup", "shipped", "--set", "om1=wait", "--set", "om2=wait", reportEvents},
	} {
		s := runStepJSON(t, exitOK, args...)
		wantCells(t, s, "om1/answer/4=OK", "om2/answer/4=WAITING", "om2/wait=2")
		if *s.Name != "patched" || stepCodes(s) != reportEvents {
			t.Errorf("%q: the setup is %s with the steps %s, want patched with %s", args, *s.Name, stepCodes(s), reportEvents)
		}
	}
}

// TestEventsThatDoNotHappen checks that the report's schedule under the patch goes on after the
// events that the wait holds up.
func TestEventsThatDoNotHappen(t *testing.T) {
	s := runStepJSON(t, exitOK, "hdds-17458", "-p", "report", "--setup", "patched")
	last := s.Steps[26]
	if last.Happened {
		t.Error("step 27 happened, want it infeasible with the patch")
	}
	if last.Reason == "" {
		t.Error("step 27 has no reason, want why it did not happen")
	}
	if len(last.Changes) != 0 {
		t.Errorf("step 27 changes %v, want nothing", last.Changes)
	}
	if len(last.Log) != 0 {
		t.Errorf("step 27 logs %v, want nothing", last.Log)
	}
	text := mustRun(t, exitOK, "step", "hdds-17458", "-p", "report", "--setup", "patched")
	wantLines(t, text, "27  e2  did not happen: "+last.Reason)
	if want := stampLink("/s/hdds-17458?v=om1.wait.om2.wait&p=report", s.Digest); s.Link != want {
		t.Errorf("the link is %s, not %s", s.Link, want)
	}
}

func TestStartOfScenario(t *testing.T) {
	s := runStepJSON(t, exitOK, "hdds-17458")
	if len(s.Steps) != 0 {
		t.Errorf("the start has %d steps, want none", len(s.Steps))
	}
	if len(s.Enabled) != 2 {
		t.Fatalf("at the start, %+v are enabled, want 2 events", s.Enabled)
	}
	wantFirst := struct{ Event, Code, Label string }{Event: "apply:om1", Code: "a1", Label: "om1 applies entry 1: CreateSnapshot s1"}
	if s.Enabled[0] != wantFirst {
		t.Errorf("the first enabled event is %+v, want %+v", s.Enabled[0], wantFirst)
	}
	if want := stampLink("/s/hdds-17458", s.Digest); s.Link != want {
		t.Errorf("the link is %s, not %s", s.Link, want)
	}
}

// TestIssueNumber checks that the number of an issue selects its report.
func TestIssueNumber(t *testing.T) {
	got := mustRun(t, exitOK, "step", "--json", "17458", "a1")
	want := mustRun(t, exitOK, "step", "--json", "hdds-17458", "a1")
	if got != want {
		t.Errorf("step 17458 prints\n%s\nwant the same as step hdds-17458:\n%s", got, want)
	}
}

func TestStepBase(t *testing.T) {
	for _, base := range []string{"https://example.org/class/viz/", "https://example.org/class/viz"} {
		link := runStepJSON(t, exitOK, "hdds-17458", "a1", "--base", base).Link
		if want := "https://example.org/class/viz/s/hdds-17458?m=3.4&d="; !strings.HasPrefix(link, want) {
			t.Errorf("the link is %s, not %s…", link, want)
		}
		wantLines(t, mustRun(t, exitOK, "step", "hdds-17458", "a1", "--base", base), link)
	}
}

func TestStepKeyOrder(t *testing.T) {
	out := mustRun(t, exitOK, "step", "--json", "hdds-17458", "--set", "om2=wait,reader=on", "a1")
	if want := `{"scenario":"hdds-17458","setup":{"om1":"shipped","om1-ids":"as-version","om2":"wait","om2-ids":"as-version","om3":"shipped",`; !strings.HasPrefix(out, want) {
		t.Errorf("the object begins %.200s, not %s", out, want)
	}
	at := 0
	for _, key := range []string{"name\":null", "steps", "view", "enabled", "blocked", "link", "digest"} {
		next := strings.LastIndex(out, fmt.Sprintf(",%q:", key)) // the outlook has steps and a link, too
		if strings.Contains(key, "null") {
			next = strings.Index(out, `,"`+key)
		}
		if next <= at {
			t.Errorf("the key %s is not where it belongs", key)
		}
		at = next
	}
	if strings.Contains(out, `\u0026`) || !strings.Contains(out, "&d=") {
		t.Errorf("step --json: want a link with an unescaped &d= in\n%s", out)
	}
}

func TestPropertySaysWhereItDoesNotApply(t *testing.T) {
	says := regexp.MustCompile(`– one-failure-tolerated .*does not apply`)
	for setup, want := range map[string]bool{"patched": true, "add-always-crash": false} {
		out := runViz("step", "hdds-16832", "--setup", setup).stdout
		wantParts(t, "step --setup "+setup, out, "one-failure-tolerated")
		if got := says.MatchString(out); got != want {
			t.Errorf("step --setup %s says that one-failure-tolerated does not apply: %t, want %t:\n%s", setup, got, want, out)
		}
	}
}

func TestPresetIsIgnoredWithFile(t *testing.T) {
	const file = "../../../engine/recorded/testdata/drawn/bag.out"
	r := runViz("step", file, "-p", "nonsense")
	if r.code != exitViolated || r.stdout != runViz("step", file).stdout || !strings.Contains(r.stderr, "-p is ignored") {
		t.Errorf("step FILE -p nonsense: exit code %d and stderr %q, want %d, the same run as without -p, and \"-p is ignored\"",
			r.code, r.stderr, exitViolated)
	}
}
