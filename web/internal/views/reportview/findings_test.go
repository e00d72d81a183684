package reportview

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// TestExportedFindingsAgreeWithCheck guards the findings that exports take from answer.txt without a search: Check
// must confirm the same ones, with the same label and evidence.
func TestExportedFindingsAgreeWithCheck(t *testing.T) {
	for _, s := range reports() {
		var exported, checked []string
		for _, f := range findings.Of(s) {
			exported = append(exported, f.Label+" | "+f.Headline+" | "+f.Build)
		}
		for _, p := range answerOf(t, s).points() {
			if label := p.reservationLabel(); label != "" {
				checked = append(checked, label+" | "+p.Brief+" | "+p.Real.Build)
			}
		}
		slices.Sort(exported)
		slices.Sort(checked)
		if diff := cmp.Diff(checked, exported); diff != "" {
			t.Errorf("%s: exports differ from Check:\n%s", s.ID, diff)
		}
	}
}
