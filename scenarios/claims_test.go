//go:build long

package scenarios_test

import (
	"context"
	"regexp"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/claim"
	"interleave/engine/enginetest"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/engine/report/claimcheck"
)

// TestClaims executes every claim of every report, and its control run: a claim
// must come out as it expects, and the same question must have another answer
// in the control run. A row that cannot fail says nothing. Those that search a
// setup are in TestLargeClaims.
func TestClaims(t *testing.T) {
	executeClaims(t, func(by claimcheck.Shown) bool { return by != claimcheck.BySearch })
}

// executeClaims executes those that are shown in some of the ways.
func executeClaims(t *testing.T, in func(claimcheck.Shown) bool) {
	for _, s := range listed() {
		search := storedOrSearched(s)
		for _, c := range s.Claims {
			t.Run(c.ID, func(t *testing.T) {
				lintClaim(t, s, c)
				if in(claimcheck.Of(c)) {
					enginetest.Claim(t, s, c, search)
				}
			})
		}
	}
}

// storedOrSearched returns a searcher that repeats none of the searches that TestLargeMatrix confirms.
func storedOrSearched(s *engine.Scenario) claimcheck.Searcher {
	stored := results.Read(s)
	search := claimcheck.Once()
	return func(ctx context.Context, setup engine.Setup) (explore.Result, error) {
		if r, ok := stored[setup]; ok && r.Ended == explore.Exhausted {
			return r, nil
		}
		return search(ctx, setup)
	}
}

// lintClaim checks what every claim must have, and its text cannot be refused
// for when it is read.
func lintClaim(t *testing.T, s *engine.Scenario, c claim.Claim) {
	t.Helper()
	if !strings.HasPrefix(c.ID, claimPrefix(s)) {
		t.Errorf("the id %q is not of %s", c.ID, s.ID)
	}
	for _, sentence := range []string{c.Text, c.How} {
		if !strings.HasSuffix(sentence, ".") {
			t.Errorf("%q is not a sentence", sentence)
		}
	}
	if word := unsearched(c); word != "" {
		t.Errorf("%q is said of every schedule, and one is shown: search it, show both directions, or say why that is enough (why: …)", word)
	}
	if c.Why != "" && universal.FindString(c.Text) == "" {
		t.Errorf("why, %q, is there for no universal word", c.Why)
	}
}

// universal are words that speak of every schedule.
var universal = regexp.MustCompile(`(?i)\b(cannot|every|always|at most|exactly when|never)\b`)

// unsearched is the universal word of a claim that runs show and that says
// nothing of why they are enough; empty: there is none.
func unsearched(c claim.Claim) string {
	if claimcheck.Of(c) != claimcheck.ByPreset || c.Why != "" || strings.Contains(c.How, "by construction") {
		return ""
	}
	return universal.FindString(c.Text)
}

func TestUnsearched(t *testing.T) {
	c := claim.Claim{Label: claim.LabelRun, Text: "Deletes at most one.", How: "It does.", Ask: "show om1/answer/1"}
	for _, change := range []struct {
		change func(*claim.Claim)
		want   string
	}{
		{func(*claim.Claim) {}, "at most"},
		{func(c *claim.Claim) { c.Text = "It is Never so." }, "Never"},
		{func(c *claim.Claim) { c.Text = "Everything is nevertheless so." }, ""},
		{func(c *claim.Claim) { c.Ask = "search agreement" }, ""},
		{func(c *claim.Claim) { c.Why = "by construction." }, ""},
		{func(c *claim.Claim) { c.How = "That it is one is by construction." }, ""},
		{func(c *claim.Claim) { c.Label = claim.LabelContext }, ""},
	} {
		changed := c
		change.change(&changed)
		if got := unsearched(changed); got != change.want {
			t.Errorf("%+v: %q, want %q", changed, got, change.want)
		}
	}
}

// The title of a preset may say "every" or "never" only if a stored search shows that for all schedules.
func TestPresetTitlesAreProved(t *testing.T) {
	searched := map[string]string{ // what is kept of a search for it
		"hdds-17458 limit-paused":  "wait-paused | progress broken",
		"hdds-16832 pending-write": "shipped-crash | one-failure-tolerated broken",
		"hdds-16832 control-peers": "shipped-peers | provider-mirrors-peers holds",
	}
	for _, s := range listed() {
		for _, p := range s.Presets {
			word := universal.FindString(p.Title)
			held, ok := searched[s.ID+" "+p.Name]
			if ok != (word != "") {
				t.Errorf("%s, preset %s: %q has the universal word %q, and the search named for it is %q, want both or neither",
					s.ID, p.Name, p.Title, word, held)
			}
			if ok && !hasSearch(t, s, held) {
				t.Errorf("%s, preset %s: no search that is kept has %q", s.ID, p.Name, held)
			}
		}
	}
}

// hasSearch reports whether what is kept of searches has a setup with a verdict,
// "shipped | agreement broken".
func hasSearch(t *testing.T, s *engine.Scenario, held string) bool {
	t.Helper()
	known := results.Read(s)
	name, said, _ := strings.Cut(held, " | ")
	property, verdict, _ := strings.Cut(said, " ")
	setup, _ := s.Named(name)
	a, ok := known[setup].Answer(property)
	return ok && string(a.Verdict) == verdict
}
