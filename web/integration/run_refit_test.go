//go:build long

package integration

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/e2e/sweep"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/explore"
)

// apply makes choices such as "reads=leader-only" in the menu "Settings" of a page, and returns where Apply leads.
func apply(t *testing.T, link string, choices ...string) string {
	t.Helper()
	return applyOnPage(t, follow(t, reading(), link), choices...)
}

func applyOnPage(t *testing.T, page string, choices ...string) string {
	t.Helper()
	target := attributeOf(page, "run", "action") + formQuery(page) + "&to=" + applyCommand(page)
	for _, choice := range choices {
		target += "&set." + choice
	}
	answer := get(reading(), target)
	if answer.StatusCode != http.StatusFound {
		t.Fatalf("%s has the status %d, want a redirect", target, answer.StatusCode)
	}
	return answer.Header.Get("Location")
}

func applyCommand(page string) string { return attributeOf(page, "apply", "value") }

// otherChoices returns each choice in the menu "Settings" that is not selected.
func otherChoices(page string) (all []string) {
	for _, menu := range find(page, `select[name^="set."]`).each() {
		key := strings.TrimPrefix(menu.attr("name"), "set.")
		for _, choice := range menu.find("option:not([selected])").attrs("value") {
			all = append(all, key+"="+choice)
		}
	}
	return all
}

// mainRuns returns the failure of each ticket's run, and of each other run that the start page plays.
func mainRuns(t *testing.T) (runs []address.Address) {
	t.Helper()
	for _, watched := range watchedRuns(t) {
		for _, preset := range slices.Compact([]string{watched.Preset, engine.ReportPresetName}) {
			run := parseLink(t, watched.Page()+"?p="+preset)
			runs = append(runs, run.AtStep(resultOf(run).Extended.Landmarks.Failure))
		}
	}
	return runs
}

func resultOf(at address.Address) *analysis.Result {
	return analysis.Analyze(analysis.ReplayOnly(), at)
}

// The quick test has HDDS-16092. Its changes keep the run, shorten it, lead to another failure and cure the bug.
func TestEveryChangeOfSettings(t *testing.T) { testEveryChangeOfSettings(t, firstCase, sweep.All) }

// Each single change of a main run leads to a failure of the bug, or to a page that says that none was found. That
// page agrees with a search of the whole setup.
func testEveryChangeOfSettings(t *testing.T, p portion, choices sweep.Portion) {
	runs := mainRuns(t)
	quick := slices.IndexFunc(runs, func(run address.Address) bool { return run.Scenario.ID == "hdds-16092" })
	runs[0], runs[quick] = runs[quick], runs[0]
	counts := map[string]int{}
	for _, run := range casesOf(p, runs) {
		page := read(t, run.String())
		property := resultOf(run).Summarize(run.Step).Property
		for _, choice := range sweep.Cases(choices, otherChoices(page)) {
			t.Run(fmt.Sprint(run.Scenario.ID, ",", run.Preset, ",", choice), func(t *testing.T) {
				link := applyOnPage(t, page, choice)
				key, value, _ := strings.Cut(choice, "=")
				if to := parseLink(t, link); !to.Setup.Is(key, value) {
					t.Fatalf("Apply leads to %s, which lacks the change", link)
				}
				counts[checkApplied(t, link, property)]++
			})
		}
	}
	t.Log(counts)
	if counts["the same property"] == 0 || counts["none found, and a complete search agrees"] == 0 {
		t.Errorf("the changes lead to %v, want both failures and cures", counts)
	}
}

// checkApplied checks the page to which Apply has led from a run that violates a property. It returns the kind of page.
func checkApplied(t *testing.T, link, property string) string {
	to := parseLink(t, link)
	result := resultOf(to)
	for step := 1; step <= len(to.Schedule); step++ {
		if !result.Extended.Trace.Steps[step].Happened() {
			t.Errorf("%s skips step %d", link, step)
		}
	}
	page := read(t, link)
	if to.Step == 0 {
		return checkNoneFound(t, to, page, property)
	}
	if result.Extended.OutcomeAt(to.Step) != analysis.Failed {
		t.Fatalf("%s shows no failure, and is not at step 0", link)
	}
	failure := result.Summarize(to.Step)
	if failure.IsOtherProblem {
		t.Errorf("%s shows a failure that is not this bug", link)
	}
	if !strings.Contains(headlineOf(page), "✕") {
		t.Errorf("%s has the headline %q, want the failure", link, headlineOf(page))
	}
	if failure.Property == property {
		return "the same property"
	}
	for _, answer := range searchSetup(t, to.Setup).Answers {
		if answer.Name == property && answer.Failed() {
			t.Errorf("%s violates %s, although %s violates %s", link, failure.Property, to.Scenario.Codes(answer.Schedule), property)
		}
	}
	return "another property"
}

func searchSetup(t *testing.T, setup engine.Setup) explore.Result {
	return explore.Search(t.Context(), setup.Machine(), explore.Options{MaxStates: 300_000})
}

func checkNoneFound(t *testing.T, to address.Address, page, property string) string {
	banner := mustFind(t, page, "section.verdict").text()
	claimsAll := strings.Contains(banner, "The search was complete")
	if !claimsAll && !strings.Contains(banner, "The search was not complete") {
		t.Fatalf("%s has the headline %q, and does not say whether the search was complete", to, headlineOf(page))
	}
	result := searchSetup(t, to.Setup)
	for _, answer := range result.Answers {
		if !answer.Failed() {
			continue
		}
		if answer.Name == property {
			t.Errorf("%s says that no failure was found, but %s violates %s", to, to.Scenario.Codes(answer.Schedule), property)
		}
		isFailure := resultOf(address.Of(to.Scenario, to.Setup, answer.Schedule)).Extended.Landmarks.Failure >= 0
		if isFailure && !strings.Contains(banner, "Not this bug: ") {
			t.Errorf("%s names no other failure, but %s violates %s", to, to.Scenario.Codes(answer.Schedule), answer.Name)
		}
	}
	if !result.Complete {
		return "none found, and too large to search"
	}
	return "none found, and a complete search agrees"
}

// A landing is what a reader sees after Apply.
type landing struct {
	Name     string // of the run
	Step     int
	Boxes    string // their signs
	Changed  int    // the step from which the notice says that the events have changed
	Branches int
}

func landingAt(t *testing.T, link string) landing {
	t.Helper()
	at := parseLink(t, link)
	page := read(t, link)
	if hasNotice := strings.Contains(page, "To suit the new settings"); hasNotice != (at.Refitted > 0) {
		t.Errorf("%s has a notice of changed events: %t", link, hasNotice)
	}
	return landing{
		Name:     attributeOf(page, "run-name", "title"),
		Step:     at.Step,
		Boxes:    strings.Join(boxSigns(page), ""),
		Changed:  at.Refitted,
		Branches: len(at.Branches),
	}
}

func TestApplyShowsTheBug(t *testing.T) {
	const (
		walkthrough = "/s/hdds-17579?p=lesson"
		patched     = "/s/hdds-17579?v=om1.term-check.om2.term-check&p=lesson"
		byHand      = "/s/hdds-17579?v=before.1.after.0&e=w1.r1-2.r1-3.c1.h1.a1.el2.r2-1.r2-3.c2.h2.cf2.rd2-d"
		found       = "Found by a search"
	)
	for _, c := range []struct {
		name, from string
		choices    []string // each is applied by itself
		want       landing
	}{
		{
			name: "a run that fits stays", from: walkthrough, choices: []string{"crash=on"},
			want: landing{Name: "Short run: one write, changed", Step: 13, Boxes: "✕✓"},
		},
		{
			name: "impossible events are left out", from: "/s/hdds-17458?k=15&p=report", choices: []string{"split=none"},
			want: landing{Name: found, Step: 11, Boxes: "✕✓", Changed: 6},
		},
		{
			name: "the part that fits is kept", from: walkthrough, choices: []string{"reads=leader-only"},
			want: landing{Name: found, Step: 13, Boxes: "✕✓", Changed: 13},
		},
		{
			name: "the ticket has a run with these settings", from: "/s/hdds-16804?p=report", choices: []string{"kinds=ec"},
			want: landing{Name: "EC reconstruction", Step: 67, Boxes: "✕✓", Changed: 1},
		},
		{
			name: "another problem comes first", from: "/s/hdds-16810?k=12&p=report", choices: []string{"layout=suite"},
			want: landing{Name: found, Step: 12, Boxes: "✕✕", Changed: 2},
		},
		{
			name: "before the failure", from: walkthrough + "&k=5", choices: []string{"reads=leader-only"},
			want: landing{Name: found, Step: 5, Boxes: "✕✓", Changed: 13},
		},
		{
			name: "before a failure that now comes sooner", from: "/s/hdds-17458?k=14&p=report", choices: []string{"split=none"},
			want: landing{Name: found, Step: 5, Boxes: "✕✓", Changed: 6},
		},
		{
			name: "patched, to the end", from: patched, choices: []string{"reads=leader-only"},
			want: landing{Name: found, Step: 20, Boxes: "✕✓", Changed: 13},
		},
		{
			name: "a gap of the patch stays", from: "/s/hdds-17579?p=limit", choices: []string{"reads=allow-follower", "prefill=1"},
			want: landing{Name: found, Step: 23, Boxes: "✕✕", Changed: 10},
		},
		{
			name: "a gap closes, and the bug stays", from: "/s/hdds-17579?p=limit", choices: []string{"option=default"},
			want: landing{Name: found, Step: 34, Boxes: "✕✓", Changed: 12},
		},
		{
			name: "changed back", from: walkthrough, choices: []string{"reads=leader-only", "reads=default"},
			want: landing{Name: "Short run: one write", Step: 13, Boxes: "✕✓", Changed: 13},
		},
		{
			name: "the reader's run becomes a branch", from: byHand, choices: []string{"reads=leader-only"},
			want: landing{Name: found, Step: 13, Boxes: "✕✓", Changed: 13, Branches: 1},
		},
		{
			name: "the reader's run comes back", from: byHand, choices: []string{"reads=leader-only", "reads=default"},
			want: landing{Name: "Your run", Step: 13, Boxes: "✕✓", Changed: 13},
		},
		{
			name: "a passing run loses its impossible events", from: "/s/hdds-17579?p=control", choices: []string{"reads=leader-only"},
			want: landing{Name: "Your run", Step: 25, Changed: 26},
		},
		{
			name: "the passing run comes back", from: "/s/hdds-17579?p=control", choices: []string{"reads=leader-only", "reads=default"},
			want: landing{Name: "Follower keeps up", Step: 26, Changed: 26},
		},
		{
			name: "both compared runs fail, as the ticket says", from: walkthrough + "&w=patched",
			choices: []string{"option=linearizable", "reads=allow-follower"},
			want:    landing{Name: found, Step: 15, Boxes: "✕✕", Changed: 13},
		},
		{
			name: "none found, and a preset passes", from: "/s/hdds-17458?k=15&p=report", choices: []string{"log=plain"},
			want: landing{Name: "No snapshot", Changed: 1},
		},
		{
			name: "none found in the reader's run", from: byHand, choices: []string{"oms=1"},
			want: landing{Name: "Your run", Changed: 1, Branches: 1},
		},
		{
			name: "none found, and changed back", from: "/s/hdds-17458?k=15&p=report", choices: []string{"log=live", "log=purged"},
			want: landing{Name: "Leader flushes first", Step: 15, Boxes: "✕✓", Changed: 1},
		},
		{
			name: "none found, and a second change brings the bug back", from: walkthrough, choices: []string{"reads=none", "reads=leader-only"},
			want: landing{Name: found, Step: 13, Boxes: "✕✓", Changed: 1},
		},
		{
			name: "none found in Compare, and changed back", from: walkthrough + "&w=patched", choices: []string{"reads=none", "reads=default"},
			want: landing{Name: "Short run: one write", Step: 13, Boxes: "✕✓", Changed: 1},
		},
		{
			name: "none found, and the reader's run comes back", from: byHand, choices: []string{"oms=1", "oms=3"},
			want: landing{Name: "Your run", Step: 13, Boxes: "✕✓", Changed: 1},
		},
		{
			name: "an empty run that can fail stays empty", from: "/s/hdds-17458", choices: []string{"split=none"},
			want: landing{Name: "Your run", Boxes: "✓"},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			link := c.from
			for _, choice := range c.choices {
				link = apply(t, link, choice)
			}
			if diff := cmp.Diff(c.want, landingAt(t, link)); diff != "" {
				t.Errorf("%v from %s leads to %s (-want +got):\n%s", c.choices, c.from, link, diff)
			}
		})
	}
}

// A reader's run that is too long for a branch does not keep Apply from answering. The page says that it was dropped.
func TestApplyDropsLongRun(t *testing.T) {
	byHand := parseLink(t, "/s/hdds-16804?p=report")
	byHand.Preset = ""
	link := apply(t, byHand.String(), "kinds=ec")
	if got := landingAt(t, link); got.Name != "EC reconstruction" {
		t.Errorf("Apply leads to %+v, want the run “EC reconstruction”", got)
	}
	notice := find(read(t, link), ".passing").text()
	for _, want := range []string{"The branch that ended at step 67 was dropped", "Back returns to it"} {
		if !strings.Contains(notice, want) {
			t.Errorf("%s has the notice %q, want %q in it", link, notice, want)
		}
	}
}

func TestNoneFoundHeadline(t *testing.T) {
	for _, c := range []struct{ name, link, headline, line, preset string }{
		{
			name:     "a complete search",
			link:     "/s/etcd-13766?v=crashes.0",
			headline: "No interleaving fails with these settings",
			line:     "The search was complete",
		},
		{
			name:     "a passing preset",
			link:     "/s/hdds-17458?k=0&p=control-plain",
			headline: "No interleaving fails with these settings",
			line:     "The search was complete",
		},
		{
			name:     "one OM fails only with crashes",
			link:     "/s/hdds-17579?v=oms.1.before.1.after.0",
			headline: "No interleaving fails with these settings",
			line:     "The search was complete",
			preset:   "restart",
		},
		{
			name:     "another problem",
			link:     "/s/hdds-16810?v=d2-start.2",
			headline: "This bug was not found with these settings",
			line:     "The search was not complete, so the bug is not ruled out. Not this bug: ",
		},
		{
			name:     "two runs that both end with another problem",
			link:     "/s/hdds-16810?v=d3-start.2&w=cap-stuck",
			headline: "This bug was not found with these settings",
			line:     "Not this bug: ",
		},
		{name: "two empty runs with the bug ahead", link: "/s/hdds-17458?w=patched", headline: "Choose what happens first", line: "Use ⋮"},
		{name: "a typed notice proves nothing", link: "/s/etcd-13766?r=1", headline: "Choose what happens first"},
		{name: "a passing preset of failing settings", link: "/s/etcd-13766?k=0&p=control", headline: "The start: nothing has happened yet"},
	} {
		page := read(t, c.link)
		if got := headlineOf(page); !strings.Contains(got, c.headline) {
			t.Errorf("%s: the headline is %q, want %q", c.name, got, c.headline)
		}
		if got := find(page, "p.lead").text(); !strings.Contains(got, c.line) {
			t.Errorf("%s: the line is %q, want %q", c.name, got, c.line)
		}
		if got := linkedPreset(page); got != c.preset {
			t.Errorf("%s: the page links to the failing preset %q, want %q", c.name, got, c.preset)
		}
	}
}

func linkedPreset(page string) string {
	return firstCapture(hrefOf(page, "failing-preset"), `p=([\w-]+)`)
}

func TestClassSeesNoticeOfApply(t *testing.T) {
	presenter, classroom := opened(t)
	teacher := presenter.enters(classroom)
	student := newVisitor(t, presenter.base).enters(classroom)
	link := "/class" + apply(t, "/s/hdds-17458?k=15&p=report", "split=none")
	says(t, teacher, `{"seen":1,"step":"`+link+`"}`)
	_, at, page := hears(t, student)
	if at != link {
		t.Errorf("the student is at %s, want %s", at, link)
	}
	if !strings.Contains(page, "the run was changed from step 6 on") {
		t.Errorf("the student does not see the notice of %s", link)
	}
}
