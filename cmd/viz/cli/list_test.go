//go:build long

package cli

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/scenarios"
)

// listOutput has the documented keys of `viz list --json`.
type listOutput struct {
	Scenario, Issue, Title, Impact, Standing, System string
	Revision                                         int
	Switches, Settings                               []struct {
		Key, Component, Title string
		Version               bool
		Choices               []struct{ Key, Title, Note string }
	}
	Setups []struct {
		Name  string
		Setup map[string]string
	}
	Presets []struct {
		Name, Title string
		Setup       map[string]string
		SetupName   *string
		Schedule    []string
		Link        string
		Ours        bool
	}
	Events []struct {
		Event, Code, Label, Group string
		Fair                      bool
	}
	LeavesOut   []string
	Walkthrough *struct {
		Link, Title string
		Chapters    []string
		Questions   int
	}
}

func list17458(t *testing.T, flags ...string) listOutput {
	t.Helper()
	var l listOutput
	decodeJSONLine(t, mustRun(t, exitOK, append([]string{"list", "hdds-17458", "--json"}, flags...)...), &l)
	return l
}

func TestListJSON(t *testing.T) {
	l := list17458(t)
	if l.Scenario != "hdds-17458" {
		t.Errorf("the scenario is %q, want \"hdds-17458\"", l.Scenario)
	}
	if l.Issue != "HDDS-17458" {
		t.Errorf("the issue is %q, want \"HDDS-17458\"", l.Issue)
	}
	if l.System != "Ozone" {
		t.Errorf("the system is %q, want \"Ozone\"", l.System)
	}
	if l.Title == "" {
		t.Error("the title is empty, want one")
	}
	if l.Impact == "" {
		t.Error("the impact is empty, want one")
	}
	if want := "open at Ozone 376c0bac (2027-01-02)"; l.Standing != want {
		t.Errorf("the standing is %q, want %q", l.Standing, want)
	}
	if l.Revision < 1 {
		t.Errorf("the revision is %d, want at least 1", l.Revision)
	}
	if len(l.LeavesOut) == 0 {
		t.Error("leavesOut is empty, want what the model leaves out")
	}

	om1 := l.Switches[0]
	if om1.Key != "om1" {
		t.Errorf("the first switch has the key %q, want \"om1\"", om1.Key)
	}
	if om1.Component != "om1" {
		t.Errorf("the first switch has the component %q, want \"om1\"", om1.Component)
	}
	if !om1.Version {
		t.Error("the first switch has version = false, want true")
	}
	if om1.Choices[4].Key != "wait" {
		t.Errorf("the fifth choice of the first switch is %q, want \"wait\"", om1.Choices[4].Key)
	}
	if om1.Choices[4].Note == "" {
		t.Error("the fifth choice of the first switch has no note, want one")
	}

	guard := l.Settings[3]
	if guard.Key != "guard" {
		t.Errorf("the fourth setting has the key %q, want \"guard\"", guard.Key)
	}
	if guard.Component != "" {
		t.Errorf("the fourth setting has the component %q, want none", guard.Component)
	}
	if guard.Version {
		t.Error("the fourth setting has version = true, want false")
	}
	if guard.Choices[0].Key != "off" {
		t.Errorf("the first choice of the fourth setting is %q, want %q", guard.Choices[0].Key, "off")
	}

	for _, u := range l.Setups {
		if len(u.Setup) != len(l.Switches)+len(l.Settings) {
			t.Errorf("setup %s has %d choices, want %d", u.Name, len(u.Setup), len(l.Switches)+len(l.Settings))
		}
	}
	patched := l.Setups[1]
	if patched.Name != "patched" {
		t.Errorf("the second setup is called %q, want \"patched\"", patched.Name)
	}
	for om, want := range map[string]string{"om1": "wait", "om2": "wait", "om3": "shipped"} {
		if got := patched.Setup[om]; got != want {
			t.Errorf("the second setup has %s=%s, want %s", om, got, want)
		}
	}

	event := l.Events[0]
	if event.Event != "apply:om1" {
		t.Errorf("the first event is %q, want \"apply:om1\"", event.Event)
	}
	if event.Code != "a1" {
		t.Errorf("the first event has the code %q, want \"a1\"", event.Code)
	}
	if event.Label == "" {
		t.Error("the first event has no label, want one")
	}
	if event.Group != "apply" {
		t.Errorf("the first event has the group %q, want \"apply\"", event.Group)
	}
	if !event.Fair {
		t.Error("the first event has fair = false, want true")
	}
}

func TestListPresets(t *testing.T) {
	named := 0
	unnamed := 0
	for _, p := range list17458(t, "--base", "https://example.org/class/viz/").Presets {
		if want := "https://example.org/class/viz/s/hdds-17458?p=" + p.Name; p.Link != want {
			t.Errorf("preset %s has the link %s, not %s", p.Name, p.Link, want)
		}
		if len(p.Schedule) == 0 || p.Title == "" || len(p.Setup) == 0 {
			t.Errorf("the preset is %+v, want a schedule, a title and a setup", p)
		}
		if p.SetupName == nil {
			unnamed++
		} else {
			named++
		}
		switch p.Name {
		case "report":
			if *p.SetupName != "shipped" || len(p.Schedule) != 27 || p.Schedule[3] != "s1" {
				t.Errorf("the preset report is %+v, want the setup shipped and 27 steps, with s1 as the fourth", p)
			}
		case "catch-up":
			if p.SetupName != nil || p.Setup["crash"] != "on" {
				t.Errorf("the preset catch-up is %+v, want an unnamed setup with crash=on", p)
			}
		}
	}
	if named == 0 || unnamed == 0 {
		t.Errorf("%d presets have a named setup and %d have none, want at least one of each", named, unnamed)
	}
}

// A run can be ours while the report states what it shows. JSON keeps the flag, and the text claims no finding.
func TestListClaimsNoFindingThatOthersState(t *testing.T) {
	for _, c := range []struct{ id, preset string }{
		{"hdds-17579", "control-unflushed-patched"},
		{"hdds-17579", "limit-single"},
		{"hdds-13086", "gives-up"},
	} {
		var l listOutput
		decodeJSONLine(t, mustRun(t, exitOK, "list", c.id, "--json"), &l)
		isOurs := map[string]bool{}
		for _, p := range l.Presets {
			isOurs[p.Name] = p.Ours
		}
		if !isOurs[c.preset] {
			t.Errorf("%s: the preset %s is not ours", c.id, c.preset)
		}
		_, entry, _ := strings.Cut(mustRun(t, exitOK, "list", c.id), "\n  "+c.preset+": ")
		entry, _, _ = strings.Cut(entry, "\n      setup")
		if entry == "" || strings.Contains(entry, "this model's finding") {
			t.Errorf("%s: the preset %s is listed as %q, want a title and no claim to a finding", c.id, c.preset, entry)
		}
	}
}

// TestListMarksOwnPresets checks that presets that are not from the report are marked.
func TestListMarksOwnPresets(t *testing.T) {
	var l listOutput
	decodeJSONLine(t, mustRun(t, exitOK, "list", "hdds-16810", "--json"), &l)
	var ours []string
	for _, p := range l.Presets {
		if p.Ours {
			ours = append(ours, p.Name)
		}
	}
	if want := []string{"b-min", "missing", "gone", "over-claim", "over-claim-adopt", "converges"}; !slices.Equal(ours, want) {
		t.Errorf("the presets %v are ours, want %v", ours, want)
	}
	const mark = "\n      this model's finding, not the report's\n"
	full := mustRun(t, exitOK, "list", "hdds-16810")
	if n := strings.Count(full, mark); n != len(ours) {
		t.Errorf("%d presets are marked, want %d", n, len(ours))
	}
	for _, name := range ours {
		_, after, _ := strings.Cut(full, "\n  "+name+": ")
		if _, rest, _ := strings.Cut(after, "\n"); !strings.HasPrefix("\n"+rest, mark) {
			t.Errorf("no mark stands below preset %s", name)
		}
	}
}

func TestListKeepsOrder(t *testing.T) {
	out := mustRun(t, exitOK, "list", "--json")
	if want := `{"scenario":"hdds-17458","issue":"HDDS-17458","title":`; !strings.HasPrefix(out, want) {
		t.Errorf("the list begins %.100s, not %s", out, want)
	}
	if want := `{"name":"patched","setup":{"om1":"wait","om1-ids":"as-version","om2":"wait",`; !strings.Contains(out, want) {
		t.Errorf("%s is missing in\n%s", want, out)
	}
	if n := len(strings.Split(strings.TrimSpace(out), "\n")); n != len(scenarios.All()) {
		t.Errorf("list prints %d lines, want one for each of %d scenarios", n, len(scenarios.All()))
	}
}

func TestListText(t *testing.T) {
	short := mustRun(t, exitOK, "list")
	wantLines(t, short, "hdds-17458  A deleted bucket comes back")
	full := mustRun(t, exitOK, "list", "hdds-17458")
	if !strings.HasPrefix(full, strings.SplitAfter(short, "\n")[0]) {
		t.Errorf("the long list does not begin as the short one: %.200s", full)
	}
	wantLines(t, full, "  open at Ozone 376c0bac (2027-01-02)",
		"switches", "settings", "  oms: replicas", "      2  two: a leader and a follower apply the log (default)", "setups", "presets", "events",
		"  shipped                      every default",
		"      setup   pause=on",
		"      events  a1.a1.s1.f1",
		"  in1-2  install:om1:om2   om2 installs a checkpoint from om1           environment")
	wantLines(t, mustRun(t, exitOK, "list", "hdds-16832"), "  b: om2, version") // not its key
	l := list17458(t)
	var words []string
	for _, sw := range append(l.Switches, l.Settings...) {
		words = append(words, "\n  "+sw.Key+": ")
		for _, c := range sw.Choices {
			words = append(words, c.Title, c.Note)
		}
	}
	for _, p := range l.Presets {
		words = append(words, fmt.Sprintf("\n  %s: %s\n", p.Name, p.Title), "\n      events  "+strings.Join(p.Schedule, ".")+"\n")
	}
	for _, word := range slices.Concat(words, l.LeavesOut) {
		if !strings.Contains(full, word) {
			t.Errorf("%q is missing in\n%s", word, full)
		}
	}
}

func TestListFoldsLargeFamilies(t *testing.T) {
	var l listOutput
	decodeJSONLine(t, mustRun(t, exitOK, "list", "hdds-16804", "--json"), &l)
	if want := len(engine.Find(testScenarios(), "hdds-16804").Default().Machine().Events()); len(l.Events) != want {
		t.Errorf("JSON has %d events, want all %d", len(l.Events), want)
	}
	text := mustRun(t, exitOK, "list", "hdds-16804")
	for name, want := range map[string]int{"cleanup": 1, "finish": 1, "send": 1, "heartbeat": 2} {
		lines := regexp.MustCompile(`(?m)^  \S+ +`+name+`:`).FindAllString(text, -1)
		if len(lines) != want {
			t.Errorf("the events %q have %d lines, want %d", name, len(lines), want)
		}
	}
	wantParts(t, "the text", text, " 329 more", "--json")
}
