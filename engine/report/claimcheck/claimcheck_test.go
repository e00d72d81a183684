package claimcheck_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/claim"
	"interleave/engine/enginetest"
	"interleave/engine/explore"
	"interleave/engine/report/claimcheck"
	"interleave/scenarios/hdds17458"
)

// TestExecute has the ways of a claim; that the claims of the reports are met
// is tested with all of them, in package scenarios.
func TestExecute(t *testing.T) {
	s := hdds17458.Scenario()
	const setup = "/s/hdds-17458?v=om1.wait.om2.wait"
	for _, c := range []struct {
		claim      claim.Claim
		shown      claimcheck.Shown
		met        bool
		seen, link string
	}{
		{
			claim: claim.Claim{
				Run:      "preset report at 15",
				Ask:      "differ answer/4",
				Expected: "answer/4: om1 OK ≠ om2 CONTAINS_SNAPSHOT",
				Control:  "preset patched",
			},
			shown: claimcheck.ByPreset,
			met:   true,
			seen:  "answer/4: om1 OK ≠ om2 CONTAINS_SNAPSHOT",
			link:  "/s/hdds-17458?k=15&p=report",
		},
		{
			claim: claim.Claim{
				Run:      "preset report at 14",
				Ask:      "can a2; run a2; show om2/applied",
				Expected: "?",
				Control:  "preset patched",
			},
			shown: claimcheck.ByPreset,
			seen:  "a2 can happen: om2 applies entry 4: DeleteBucket b; om2/applied = 4",
			link:  "/s/hdds-17458?k=15&p=report",
		},
		{
			claim: claim.Claim{Run: "setup cache-over-db", Ask: "search no-termination progress", Control: "setup wait"},
			shown: claimcheck.BySearch,
			seen:  "no-termination violated at step 6; progress holds; 5,476 states, all of them",
			link:  "/s/hdds-17458?v=om1.cache-over-db.om2.cache-over-db&e=a1.a1.a1.a1.s1.f1&k=0",
		},
		{
			claim: claim.Claim{
				Run:      "setup patched",
				Ask:      "search delete-succeeds",
				Expected: "delete-succeeds reached at step 12; 7,396 states, all of them",
			},
			shown: claimcheck.BySearch,
			met:   true,
			seen:  "delete-succeeds reached at step 12; 7,396 states, all of them",
			link:  setup,
		},
		{
			claim: claim.Claim{
				Run:     "setup patched",
				Ask:     "search agreement; setup shipped; search agreement; setup patched-om1; search agreement",
				Control: "setup wait",
			},
			shown: claimcheck.BySearch,
			seen:  "agreement holds; 7,396 states, all of them; agreement violated at step 15; 5,476 states, all of them; agreement violated at step 14; 6,364 states, all of them",
			link:  "/s/hdds-17458?e=a1.a1.a1.a1.a2.a2.a2.s2.f2.f2.f2.e2.e2.e2.a2&k=0",
		},
		{claim: claim.Claim{Label: claim.LabelContext, Run: "setup patched"}, shown: claimcheck.ByContext, link: setup},
		{claim: claim.Claim{Label: claim.LabelContext}, shown: claimcheck.ByContext},
	} {
		r, err := claimcheck.Execute(t.Context(), s, c.claim, claimcheck.Once())
		if err != nil {
			t.Errorf("%s, %s: Execute failed: %v", c.claim.Run, c.claim.Ask, err)
			continue
		}
		if r.Shown != c.shown {
			t.Errorf("%s, %s: Shown = %s, want %s", c.claim.Run, c.claim.Ask, r.Shown, c.shown)
		}
		if r.Met != c.met {
			t.Errorf("%s, %s: Met = %v, want %v", c.claim.Run, c.claim.Ask, r.Met, c.met)
		}
		if r.Seen.Got != c.seen {
			t.Errorf("%s, %s: the answer is %q, want %q", c.claim.Run, c.claim.Ask, r.Seen.Got, c.seen)
		}
		link := ""
		if r.Seen.Is() {
			link = r.Seen.At.String()
		}
		if link != c.link {
			t.Errorf("%s, %s: the link is %s, want %s", c.claim.Run, c.claim.Ask, link, c.link)
		}
		if every := r.Shown == claimcheck.BySearch && !strings.Contains(link, "e="); r.Seen.Every != every {
			t.Errorf("%s, %s: Every is %v, want %v", c.claim.Run, c.claim.Ask, r.Seen.Every, every)
		}
	}
}

// A claim that cannot be executed, or whose search is incomplete, gives an error. It does not count as unmet.
func TestNoAnswer(t *testing.T) {
	cut := func(o explore.Options) claimcheck.Searcher {
		return func(ctx context.Context, u engine.Setup) (explore.Result, error) {
			return explore.Search(ctx, u.Machine(), o), nil
		}
	}
	none := func(context.Context, engine.Setup) (explore.Result, error) {
		return explore.Result{}, errors.New("no room")
	}
	for _, c := range []struct {
		run, ask string
		search   claimcheck.Searcher
		want     string
	}{
		{"setup shipped", "search safety", claimcheck.Once(), `claim 1-01: hdds-17458 has no property "safety" in the setup shipped`},
		{"setup om1=wait reader=on", "search", cut(explore.Options{MaxStates: 9}), "claim 1-01: the search of om1=wait reader=on was stopped by its limit on states"},
		{"setup shipped", "search", none, "claim 1-01: no room"},
		{"preset rise", "search", none, `claim 1-01: preset rise: hdds-17458 has no preset "rise": viz list hdds-17458 prints them`},
		{"preset report", "show om9/state", none, `claim 1-01: show om9/state: hdds-17458 has no cell "om9/state" in this setup`},
	} {
		claim := claim.Claim{ID: "1-01", Run: c.run, Ask: c.ask}
		if _, err := claimcheck.Execute(t.Context(), hdds17458.Scenario(), claim, c.search); err == nil || err.Error() != c.want {
			t.Errorf("%s, %s: the error is %v, want %s", c.run, c.ask, err, c.want)
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	claim := claim.Claim{ID: "1-01", Run: "setup shipped", Ask: "search"}
	const want = "claim 1-01: the search of shipped was cancelled"
	if _, err := claimcheck.Execute(ctx, hdds17458.Scenario(), claim, claimcheck.Once()); err == nil || err.Error() != want {
		t.Errorf("the error of a cancelled search is %v, want %s", err, want)
	}
}

// If the model panics, Execute returns an error that names the claim and the events before the panic.
func TestExecuteFails(t *testing.T) {
	s := enginetest.Failing(enginetest.EffectFails)
	const want = "claim 1-01: this model failed: hdds-1, the effect of a1 after the events a1.a2: " + enginetest.Boom
	for _, ask := range []string{"run a1", "search together"} {
		c := claim.Claim{ID: "1-01", Label: claim.LabelRun, Run: "setup shipped; run a1.a2", Ask: ask, Expected: "x", Control: "setup shipped"}
		r, err := claimcheck.Execute(t.Context(), s, c, claimcheck.Once())
		var f *engine.Panic
		if !errors.As(err, &f) || err.Error() != want || r.Met {
			t.Errorf("%s: %v, want %s", ask, err, want)
		}
	}
}
