package enginetest

import (
	"os"
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/claim"
	"interleave/engine/report/claimcheck"
)

// Claims checks each claim of a scenario with [Claim]. With -update it instead writes the answers
// of the model into file, which is the scenario's claims.txt.
func Claims(t *testing.T, s *engine.Scenario, file string) {
	t.Helper()
	updated := slices.Clone(s.Claims)
	search := claimcheck.Once()
	for i, c := range updated {
		if !*update {
			t.Run(c.ID, func(t *testing.T) { Claim(t, s, c, search) })
		} else if !c.Context() {
			updated[i].Expected = executeClaim(t, s, c, search).Seen.Got
		}
	}
	if *update && len(updated) > 0 {
		if err := os.WriteFile(file, []byte(claim.Format(updated)), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// Claim checks that a claim gets the answer that it expects, and that its control run gets another one.
func Claim(t *testing.T, s *engine.Scenario, c claim.Claim, search claimcheck.Searcher) {
	t.Helper()
	r := executeClaim(t, s, c, search)
	if c.Context() {
		return // background has no answer to check
	}
	switch {
	case !r.Met:
		advice := "if that is right, run go test -update in the scenario's folder, " +
			"or for a built-in report, go test ./scenarios -run TestClaimsText/" + s.ID + " -update"
		t.Errorf("%s\nexpected %s\ngot      %s\n%s", c.Text, c.Expected, r.Seen.Got, advice)
	case !r.Differs():
		t.Errorf("%s\nthe control run, %s, comes out as the claim does: %s", c.Text, c.Control, r.Control.Got)
	}
}

func executeClaim(t *testing.T, s *engine.Scenario, c claim.Claim, search claimcheck.Searcher) claimcheck.Row {
	t.Helper()
	r, err := claimcheck.Execute(t.Context(), s, c, search)
	if err != nil {
		t.Fatal(err)
	}
	return r
}
