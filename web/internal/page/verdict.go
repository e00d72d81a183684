package page

import (
	"slices"
	"strings"

	"interleave/engine/fix"
	"interleave/engine/sentences"
)

// PatchVerdict returns [fix.Judgement.Patch] in the wording of pages. statements are those of the report's answer.
func PatchVerdict(j fix.Judgement, statements []fix.Statement) fix.Sign {
	answer, _ := j.Patch()
	noGap := ". No new gap found" // Check calls a stated limit a known gap
	if slices.ContainsFunc(statements, func(s fix.Statement) bool { return s.Kind() == fix.OtherBug }) {
		noGap = "" // to a reader, a failure that remains is a gap, whichever bug causes it
	}
	answer.Says = strings.Replace(answer.Says, ". No gap found", noGap, 1)
	if doubt := describeDoubtfulFix(j); doubt != "" {
		answer.Says = sentences.Sentence(doubt)
	}
	return answer
}

// describeDoubtfulFix returns a clause for a patch that satisfies the report's property but is not
// shown to be a fix, and otherwise "".
func describeDoubtfulFix(j fix.Judgement) string {
	const satisfies = "the patch satisfies the ticket's property, but "
	switch {
	case j.Fixed == fix.Yes && len(j.Regressions) > 0:
		return satisfies + "violates " + fix.QuoteRules(j.Regressions)
	case j.Fixed == fix.Yes && j.Bug != fix.Yes:
		return satisfies + "no search shows that the unpatched version violates it"
	}
	return ""
}
