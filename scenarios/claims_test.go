package scenarios_test

import (
	"context"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/claim"
	"interleave/engine/enginetest"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/engine/report/claims"
)

// TestClaims executes every claim of every report, and its control run: a claim
// must come out as it expects, and the same question must have another answer
// in the control run. A row that cannot fail says nothing. Those that search a
// setup are in TestLargeClaims.
func TestClaims(t *testing.T) {
	executeClaims(t, func(by claims.Shown) bool { return by != claims.BySearch })
}

// executeClaims executes those that are shown in some of the ways.
func executeClaims(t *testing.T, in func(claims.Shown) bool) {
	for _, s := range listed() {
		search := storedOrSearched(s)
		for _, c := range s.Claims {
			t.Run(c.ID, func(t *testing.T) {
				lintClaim(t, s, c)
				if in(claims.Of(c)) {
					enginetest.Claim(t, s, c, search)
				}
			})
		}
	}
}

// storedOrSearched returns a searcher that repeats none of the searches that TestLargeMatrix confirms.
func storedOrSearched(s *engine.Scenario) claims.Searcher {
	stored := results.Read(s)
	search := claims.Once()
	return func(ctx context.Context, setup engine.Setup) (explore.Result, error) {
		if r, ok := stored[setup]; ok && r.Ended == explore.Exhausted {
			return r, nil
		}
		return search(ctx, setup)
	}
}

// contextClaims has the numbers of the claims that no model can show. No test executes them,
// so a claim must not get that label unnoticed.
var contextClaims = map[string]string{
	"etcd-13766":    "14 15",
	"hdds-13086":    "09 10",
	"kafka-kip-101": "13 14",
	"hdds-16092":    "18 19",
	"hdds-17458":    "22 26 34 46 48 49",
	"hdds-17579":    "10 35 46 55 59 60 66 68 69 70 71",
	"hdds-16832":    "10 22 27 30 35 37 38",
	"hdds-16804":    "25 27 31 32 43 45 46 47 48",
	"hdds-16810":    "34 35 39 43 54 67 73 75 77 78",
}

// TestClaimsAreComplete checks that each finished report has claims, that their numbers have
// no gap, and that all but those of contextClaims are executed.
func TestClaimsAreComplete(t *testing.T) {
	for _, s := range listed() {
		if s.Draft {
			continue
		}
		var context []string
		prefix := claimPrefix(s)
		for i, c := range s.Claims {
			if want := fmt.Sprintf("%s%02d", prefix, i+1); c.ID != want {
				t.Errorf("claim %d of %s has the id %s, want %s", i+1, s.ID, c.ID, want)
			}
			if c.Context() {
				context = append(context, strings.TrimPrefix(c.ID, prefix))
			}
		}
		if len(context) == len(s.Claims) {
			t.Errorf("%s has no claim that is executed", s.ID)
		}
		got := strings.Join(context, " ")
		if want := contextClaims[s.ID]; got != want {
			t.Errorf("the claims %q of %s are context, but contextClaims in claims_test.go has %q", got, s.ID, want)
		}
	}
}

// claimPrefix returns how the IDs of a report's claims begin: with the last part of its own ID.
func claimPrefix(s *engine.Scenario) string { return s.ID[strings.LastIndex(s.ID, "-")+1:] + "-" }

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
	if claims.Of(c) != claims.ByPreset || c.Why != "" || strings.Contains(c.How, "by construction") {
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

// folder is where a scenario's code is, beside this package.
func folder(s *engine.Scenario) string { return strings.ReplaceAll(s.ID, "-", "") }

// Each claims.txt is formatted as claim.Format prints it. With -update, the test replaces each answer
// with the actual one and rewrites the file. Add -run TestClaimsText/ID to update only one scenario.
func TestClaimsText(t *testing.T) {
	for _, s := range listed() {
		t.Run(s.ID, func(t *testing.T) {
			file := filepath.Join(folder(s), "claims.txt")
			if enginetest.Update() {
				enginetest.Claims(t, s, file)
				return
			}
			if diff := cmp.Diff(strings.Split(claim.Format(s.Claims), "\n"), strings.Split(s.ClaimsText, "\n")); diff != "" {
				t.Errorf("%s is printed otherwise (- printed, + is): go test ./scenarios -run TestClaimsText/%s -update\n%s", file, s.ID, diff)
			}
		})
	}
}
