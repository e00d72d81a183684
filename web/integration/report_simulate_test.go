//go:build long

package integration

import (
	"net/url"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/statespace"
	"interleave/scenarios/hdds13086"
	"interleave/scenarios/hdds16804"
	"interleave/web"
)

// section returns the text of the section with an id, or "".
func section(page, id string) string { return find(page, "section"+byID(id)).text() }

func TestReportSetupInTheAnswer(t *testing.T) {
	h := serve(t, "")
	for id, want := range map[string]string{
		"hdds-16804": "57,379 states of an abstraction",
		"hdds-17579": "2,921,136 states with the patch has the bug (a stored result)",
	} {
		if got := section(body(t, get(h, "/s/"+id+"/about")), "evidence"); !strings.Contains(got, want) {
			t.Errorf("the evidence of %s lacks %q: %s", id, want, got)
		}
	}
	page := body(t, get(h, "/s/hdds-17579/check?v=om1.term-check.om2.term-check.stall.on"))
	if own := section(page, "answer"); !strings.Contains(own, "All 2,921,136 states") || !strings.Contains(own, "stored with the report") {
		t.Errorf("the stored proof is described as %q, want “All 2,921,136 states” and “stored with the report”", own)
	}
}

func TestStoredRandomRunsAreNeverGood(t *testing.T) {
	s := hdds16804.Scenario()
	s.AbstractVerdicts = ""
	h := start(t, web.Config{Scenarios: []*engine.Scenario{s}})
	page := body(t, get(h, "/s/hdds-16804/check?v=d1.requeue.containers.11.threads.10.sends.22"))
	wantText(t, "the Check page", page, `<h1 class="mark dim">No violation in 20,000 random runs.`)
	if runs := section(page, "random-runs"); runs == "" || strings.Contains(runs, "✓") {
		t.Errorf("the section of random runs is %q, want a text without ✓", runs)
	}
}

// smallSpace is a machine whose searches stop after three states.
type smallSpace struct{ engine.Machine }

func (s smallSpace) Space(start engine.State, limits statespace.Limits) statespace.Space {
	limits.States = 3
	return s.Machine.Space(start, limits)
}

func TestSimulateStoppedSearch(t *testing.T) {
	s := hdds13086.Scenario()
	build := s.Build
	s.Verdicts = ""
	s.Build = func(u engine.Setup) engine.Machine { return smallSpace{build(u)} }
	h := start(t, web.Config{Scenarios: []*engine.Scenario{s}})
	const at, button = "/s/hdds-13086/check", `value="simulate"`
	if strings.Contains(body(t, get(h, at)), button) {
		t.Error("random runs are offered before a search")
	}
	post(h, at, url.Values{"do": {"search"}})
	if !strings.Contains(await(t, h, at, "The search was stopped"), button) {
		t.Error("a stopped search offers no random runs")
	}
	post(h, at, url.Values{"do": {"simulate"}})
	page := await(t, h, at, "Random runs violate 3 properties.")
	if runs := section(page, "random-runs"); strings.Count(runs, "✕") != 3 || strings.Contains(page, button) {
		t.Errorf("after the random runs, want three ✕ and no %q, got: %s", button, text(page))
	}
}
