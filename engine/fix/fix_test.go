package fix_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/fix"
	"interleave/engine/verdicts"
	"interleave/scenarios"
)

// stored returns the results that ship with a report. TestLargeMatrix of each report compares
// them with new searches.
func stored(s *engine.Scenario) fix.Found {
	known := verdicts.Read(s)
	return func(u engine.Setup) (explore.Result, bool) {
		r, ok := known[u]
		return r, ok
	}
}

func nothing(engine.Setup) (r explore.Result, ok bool) { return r, false }

func says(j fix.Judgement) string {
	var all []string
	for _, s := range j.Signs() {
		all = append(all, strings.TrimSpace(s.Mark+" "+s.Says))
	}
	return strings.Join(all, ", ")
}

// TestReports checks the verdict on each patch, and the origin and source of each known limit.
func TestReports(t *testing.T) {
	const (
		old, oldOurs = ": as before, in the report", ": as before, this model's finding"
		added        = ": new with the patch, in the report"
		proposed     = "The proposed patch fixes it in this model."
		merged       = "The patch fixes it in this model."
	)
	for id, want := range map[string]struct {
		answer, rule, scope string
		limits              []string
	}{
		"hdds-17458": {proposed, "agreement", "every flush finishes", []string{"limit-paused" + added}},
		"hdds-17579": {proposed, "fresh-default", "default reads only", []string{
			"surviving-run" + old, "limit" + old, "limit-lease" + old, "limit-follower" + old, "limit-single" + oldOurs, "limit-terms" + oldOurs,
		}},
		"hdds-16832": {proposed, "catch-up", "no crash", []string{"limit-waiting" + oldOurs, "limit-already" + oldOurs}},
		"hdds-16804": {proposed, "no-lost-command", "reconcile commands only, 1 thread, no deadlines", []string{"limit" + old}},
		"hdds-16810": {proposed, "bcsid-held", "no failed call", []string{
			"mixed" + old, "limit" + added, "limit-failed-once" + old, "limit-tree-race" + old, "missing" + oldOurs, "gone" + oldOurs,
		}},
		"hdds-13086": {merged, "one-at-a-time", "two threads", []string{"limit: rule broke before too, in another run, this model's finding"}},
		"hdds-16092": {merged, "no-termination", "no crash", []string{"limit" + oldOurs}},
	} {
		s := engine.Find(scenarios.All(), id)
		j := fix.New(s).Judge(stored(s))
		answer, because := j.Patch()
		if j.Bug != fix.Yes || j.Unsure > 0 || j.Rule != want.rule || answer.Says != want.answer || !strings.Contains(because, want.scope) {
			t.Errorf("%s, rule %s: %s. %s %s", id, j.Rule, says(j), answer.Says, because)
		}
		var limits []string
		for _, o := range j.Open {
			limits = append(limits, o.Preset+": "+o.Origin.String()+", "+o.Source())
		}
		if diff := cmp.Diff(want.limits, limits); diff != "" {
			t.Errorf("known limits of %s (-want +got):\n%s", id, diff)
		}
		if s.Severity == "" || s.Releases == "" {
			t.Errorf("%s does not say how bad it is, or which releases have it", id)
		}
	}
}

// TestNewLimitNeedsSearch checks that a harmless replay alone does not make a limit new.
func TestNewLimitNeedsSearch(t *testing.T) {
	j := fix.New(engine.Find(scenarios.All(), "hdds-17458")).Judge(nothing)
	if len(j.Open) != 1 || j.Open[0].Origin != fix.NotCompared {
		t.Errorf("without a search the limits are %+v", j.Open)
	}
}

// TestSummarize checks that a result without a violation names its scope, and that it is not good
// if the same version fails in a declared setup.
func TestSummarize(t *testing.T) {
	for _, c := range []struct {
		id, setup string
		want      fix.Sign
	}{
		{"hdds-16804", "term-in-key", fix.Sign{Mark: "○", Tone: fix.Neutral,
			Says: "no rule breaks in 4,345 states (reconcile commands only, 1 thread, no deadlines), but one does with threads=2"}},
		{"hdds-16804", "term-in-key-two", fix.Sign{Mark: "✕", Tone: fix.Bad, Says: "1 rule can break · 5,531 states"}},
		{"hdds-17458", "wait-three", fix.Sign{Mark: "○", Tone: fix.Neutral,
			Says: "no rule breaks in 636,056 states (three OMs, four log entries, every flush finishes, no crash), but one does with oms=2, pause=on"}},
		{"hdds-16092", "patched", fix.Sign{Mark: "✓", Tone: fix.Good,
			Says: "no rule breaks in 1,520 states (three OMs, three log entries, one stop of om1, no crash)"}},
	} {
		s := engine.Find(scenarios.All(), c.id)
		setup, _ := s.Named(c.setup)
		if got, _ := fix.Summarize(setup, stored(s)); got != c.want {
			t.Errorf("%s, %s:\n got %+v\nwant %+v", c.id, c.setup, got, c.want)
		}
		if got, ok := fix.Summarize(setup, nothing); ok {
			t.Errorf("%s, %s without a search: %+v", c.id, c.setup, got)
		}
	}
}

// TestNothingIsGoodBeforeASearch: without results no answer is good, and none is final.
func TestNothingIsGoodBeforeASearch(t *testing.T) {
	for _, s := range scenarios.All() {
		j := fix.New(s).Judge(nothing)
		answer, _ := j.Patch()
		for _, sign := range append(j.Signs(), answer) {
			if sign.Tone != fix.Neutral || sign.Mark != "" {
				t.Errorf("%s: %+v", s.ID, sign)
			}
		}
	}
}

// TestPatchThatFails: a patched version that breaks the rule is not called a fix, and what it
// breaks besides is open if no preset says so.
func TestPatchThatFails(t *testing.T) {
	s := *scenarios.All()[0]
	answers := func(agreement, progress engine.Outcome) fix.Found {
		return func(engine.Setup) (explore.Result, bool) {
			return explore.Result{States: 7, Complete: true, Answers: []explore.Answer{
				{Name: "agreement", Title: "Replicas agree", Verdict: agreement}, {Name: "no-termination", Title: "No OM terminates", Verdict: progress},
			}}, true
		}
	}
	for _, c := range []struct {
		agreement, other engine.Outcome
		want             string
	}{
		{engine.Broken, engine.Holds, "✕ bug reproduced, ✕ proposed patch does not fix it, 1 known limit"},
		{engine.Holds, engine.Holds, "bug not reproduced, ✓ proposed patch fixes it in this model, 1 known limit"},
		{engine.Holds, engine.Broken, "bug not reproduced, ✓ proposed patch fixes it in this model, 2 known limits"},
		{engine.Unknown, engine.Holds, "bug not checked yet, proposed patch not checked yet, 1 known limit"},
	} {
		if got := says(fix.New(&s).Judge(answers(c.agreement, c.other))); got != c.want {
			t.Errorf("with %s and %s: %q, want %q", c.agreement, c.other, got, c.want)
		}
	}
}
