package reportview

import (
	"strings"
	"testing"

	"interleave/engine/claim"
	"interleave/engine/verdict/patch"
	"interleave/scenarios/hdds17579"
	"interleave/web/internal/searches"
)

func TestEachPropertyHasOneColumn(t *testing.T) {
	const title = "Two of three OMs can commit a write"
	count := 0
	for _, column := range checkOf(t, "hdds-16832").Columns {
		if strings.HasPrefix(column, title) {
			count++
		}
	}
	if count != 1 {
		t.Errorf("%q has %d columns, want 1", title, count)
	}
}

func TestOwnClaimsDoNotCountAsTheTickets(t *testing.T) {
	stated, own := claim.Claim{Label: claim.LabelRun}, claim.Claim{Label: claim.LabelModel}
	for want, claims := range map[string][]claim.Claim{
		"2 claims of the ticket":                             {stated, stated},
		"1 claim of the ticket, and 2 about the model alone": {stated, own, own},
		"1 claim about the model alone":                      {own},
	} {
		if got := countClaims(claims); got != want {
			t.Errorf("the claims are counted as %q, want %q", got, want)
		}
	}
}

// With plain keys, an early write of HDDS-17579 does no damage. The first row is the control.
func TestRowOfALatentDefectSaysSoOnCheckAndOnRun(t *testing.T) {
	s := hdds17579.Scenario()
	s.AnswerText = "fixes: reads\n  row stale reads\n  preset patched\nfixes: writes\n  row early writes\n  search patched\n  rule write-admission\n"
	s.VerdictsAreCurrent = true
	v := checkViewOf(t, s, "")
	results := searches.NewResults(nil)
	t.Cleanup(results.Close)
	results.KeepStored()
	for i, wantLatent := range []bool{false, true} {
		cell := v.gridView.rows[i].cells[0]
		if cell.Sign != patch.Fails {
			t.Fatalf("%s has the sign %q unpatched, want %q", cell.row, cell.Sign, patch.Fails)
		}
		words := plainWords(markupOf(t, cell.words()))
		if got := strings.Contains(words, latentDefect); got != wantLatent {
			t.Errorf("Check says %q, want a latent defect in it: %t", words, wantLatent)
		}
		if got := citedCells(cell.Run, results.Snapshot(s))[0].IsLatent; got != wantLatent {
			t.Errorf("the run of %s is cited for a latent defect: %t, want %t", cell.row, got, wantLatent)
		}
	}
}
