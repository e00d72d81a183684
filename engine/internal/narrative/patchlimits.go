package narrative

import (
	"slices"

	"interleave/engine/fix"
	"interleave/engine/internal/answertext"
	"interleave/engine/internal/rollout"
	"interleave/engine/sentences"
)

// patchWarning says in a few words that the patch has gaps or regressions, or returns "". A single run cannot show
// them, so they come from the report's answer.txt. The Check page has the evidence.
func (n Narrative) patchWarning() string {
	s := n.scenario()
	var gaps, regressions int
	for _, statement := range fix.ParseAnswer(s.Answer) {
		if _, isOtherFix := rollout.CandidateOf(s, answertext.Statement(statement)); isOtherFix || slices.Contains(statement.Lines, "short -") {
			continue
		}
		kind := statement.Kind()
		isGap := kind == fix.Gap || kind == ""
		switch statement.Topic {
		case "worsens":
			regressions += countIf(isGap || kind == fix.StatedLimit)
		case "leaves", "finds":
			gaps += countIf(isGap)
		}
	}
	flaws := slices.DeleteFunc([]string{nameSome(gaps, "gap"), nameSome(regressions, "regression")}, func(flaw string) bool { return flaw == "" })
	if len(flaws) == 0 {
		return ""
	}
	return "The patch has " + sentences.JoinWithAnd(flaws) + ": see Check."
}

func countIf(condition bool) int {
	if condition {
		return 1
	}
	return 0
}

// nameSome returns "a gap" or "gaps", or "" for none.
func nameSome(count int, noun string) string {
	return []string{"", "a " + noun, noun + "s"}[min(count, 2)]
}
