package reportview

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine/claim"
	"interleave/engine/patchspec"
	"interleave/engine/report/claimcheck"
	"interleave/engine/sentences"
	"interleave/engine/verdict/patch"
)

// filterLabels lists the evidence labels of claims in the order of the filter.
var filterLabels = []claim.Label{claim.LabelRun, claim.LabelRead, claim.LabelArgued, claim.LabelModel, claim.LabelContext}

var labelWords = map[claim.Label]string{
	claim.LabelRun:     "run",
	claim.LabelRead:    "read from code",
	claim.LabelArgued:  "argued",
	claim.LabelModel:   "model alone",
	claim.LabelContext: "context",
}

func (v aboutView) hasLabel(label claim.Label) bool {
	return slices.ContainsFunc(v.Scenario.Claims, func(c claim.Claim) bool { return c.Label == label })
}

// claimsSummary says how many claims there are, and how many have each result in the table.
func (v aboutView) claimsSummary() string {
	if len(v.Scenario.Claims) == 0 {
		return "The claims of this ticket are not in the model yet"
	}
	says := countClaims(v.Scenario.Claims)
	if v.More { // some claims are still being tested
		return says
	}
	tested := claimcheck.Count(v.Rows)
	background := tested.Context
	tested.Context = 0 // so that String leaves these claims out: they get their own words below
	limited := v.countLimitedClaims()
	tested.Met -= limited
	says += ": " + tested.String()
	if limited > 0 {
		says += fmt.Sprintf(", %d not in every setup", limited)
	}
	if background > 0 {
		says += ", " + sentences.Count(background, "gives", "give") + " only background"
	}
	return says
}

// countClaims says how many claims the ticket makes, and how many only the model's authors make.
func countClaims(all []claim.Claim) string {
	own := 0
	for _, c := range all {
		if c.Label == claim.LabelModel {
			own++
		}
	}
	ofTicket := sentences.Count(len(all)-own, "claim of the ticket", "claims of the ticket")
	switch own {
	case 0:
		return ofTicket
	case len(all):
		return sentences.Count(own, "claim", "claims") + " about the model alone"
	}
	return fmt.Sprintf("%s, and %d about the model alone", ofTicket, own)
}

// countLimitedClaims returns the number of claims that are confirmed, but fail in another setup.
func (v aboutView) countLimitedClaims() (count int) {
	for i, c := range v.Scenario.Claims {
		if v.claimResult(c, v.claimRow(i)) == limitedClaim {
			count++
		}
	}
	return count
}

// claimNumber returns the part of a claim's ID that follows the report's.
func claimNumber(c claim.Claim) string {
	_, number, _ := strings.Cut(c.ID, "-")
	return number
}

// claimRow returns the result of a claim, which is empty until the claim is tested.
func (v aboutView) claimRow(i int) claimcheck.Row {
	if i < len(v.Rows) {
		return v.Rows[i]
	}
	return claimcheck.Row{}
}

// claimResult holds the symbol, the CSS class and the word for the result of a claim.
type claimResult struct{ mark, tone, word string }

var limitedClaim = claimResult{"▲", "w", "confirmed, but not in every setup"}

// claimResult returns how the table shows the result of a claim.
func (v aboutView) claimResult(c claim.Claim, r claimcheck.Row) claimResult {
	switch {
	case c.Context():
		return claimResult{"–", "q", "not in the model"}
	case r.Shown == "":
		return claimResult{"·", "q", "not checked yet"}
	case r.Err != nil:
		return claimResult{"?", "q", "no answer"}
	case r.Met && len(v.Answer.against(c)) > 0:
		return limitedClaim
	case r.Met:
		return claimResult{"✓", "o", "confirmed"}
	}
	return claimResult{"✕", "x", "not confirmed"}
}

// describeMethod says how a claim is tested, or why it has no result.
func describeMethod(c claim.Claim, r claimcheck.Row) string {
	switch {
	case r.Err != nil && !c.Context():
		return r.Err.Error()
	case c.Why != "":
		return c.How + " Without a search: " + c.Why
	}
	return c.How
}

// evidenceLinkLabel returns the label of the link to the run or search behind a claim's result.
func evidenceLinkLabel(r claimcheck.Row) string {
	switch {
	case r.Shown == claimcheck.BySearch && r.Seen.Every:
		return "search"
	case r.Shown == claimcheck.ByContext:
		return "see"
	}
	return "open"
}

// evidenceURL returns the URL of the run or search behind one of a row's two results, or "".
func (v aboutView) evidenceURL(r claimcheck.Row, seen claimcheck.Sight) string {
	switch {
	case !seen.Is():
		return ""
	case seen.Every:
		return v.URLs.Path(seen.At.Check())
	}
	return v.URLs.Href(markedClaimRun(r.Shown, seen.At))
}

// contradictionPrefix returns the words that introduce p, a finding about the report, where it
// contradicts one of the ticket's claims.
func contradictionPrefix(p patch.Point) string {
	if p.Topic == patchspec.Leaves {
		return "Not fixed by the patch"
	}
	return "But"
}
