package reportview

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/report/checktable"
	"interleave/engine/report/fix"
	"interleave/engine/sentences"
	"interleave/engine/systems"
	"interleave/engine/verdict/grid"
	"interleave/web/internal/setupwords"
)

// patchAnswer returns the sentences that stand above the grid.
func (v checkView) patchAnswer() (answer fix.Sign) {
	if v.Summary.Standing == grid.NoPatch { // the page has a patch, so the model has panicked
		return fix.Sign{Tone: fix.Neutral, Says: "The model fails."}
	}
	answer = headlineOf(v.Setup.Scenario(), v.Summary)
	if answer.Tone != fix.Good {
		return answer
	}
	isOtherBug := func(p answerPoint) bool {
		return p.Kind == fix.OtherBug && p.reservationLabel() != "" && p.hasRun() && p.Run.Setup == withPatch(p.Run.Setup)
	}
	if v.Summary.Standing == grid.Fixed && slices.ContainsFunc(v.Answer.points(), isOtherBug) {
		answer.Says += " Another bug remains."
	}
	// The grid has no row for a latent defect, or for a liveness property whose search is inconclusive.
	v.containFailure(func() {
		if doubt := v.Table.Judge(v.Table.Patched(), v.searchResultOf).Doubt; doubt != nil {
			answer = fix.Sign{Tone: fix.Neutral, Says: answer.Says + " Beyond that: " + v.describeFinding(*doubt) + "."}
		}
	})
	return answer
}

// failsInOtherSettings reports whether some run fails although all nodes have the patch. Failures that another bug
// causes do not count.
func (v checkView) failsInOtherSettings() bool {
	isFailure := func(p answerPoint) bool {
		countsAgainst := p.reservationLabel() != "" && p.Kind != fix.StatedCost && p.Kind != fix.OtherBug
		return countsAgainst && p.hasRun() && p.Run.Setup == withPatch(p.Run.Setup)
	}
	exception, ok := v.exceptionOf(v.Table.Shared(v.searchResultOf))
	return slices.ContainsFunc(v.Answer.points(), isFailure) || ok && exception.IsFailure()
}

// firstSentence returns a verdict without the findings and the counts that follow it.
func firstSentence(verdict fix.Sign) fix.Sign {
	if first, _, isCut := strings.Cut(verdict.Says, ". "); isCut {
		verdict.Says = first + "."
	}
	return verdict
}

// describeScope says what a search of a setup covers, in the author's words or else by the values of its settings.
// It returns "" for a model that has neither.
func describeScope(setup engine.Setup) string {
	return cmp.Or(fix.Scope(setup), setupwords.Line(setupwords.AllSettings(setup)))
}

func (v checkView) defaultBounds() string {
	return cmp.Or(describeScope(v.Table.Patched().Setups[0]), "the default settings")
}

// describeBounds returns sentences on what the table's searches cover.
func (v checkView) describeBounds() string {
	says := sentences.Sentence(v.defaultBounds())
	var cases []string
	v.containFailure(func() {
		shared := v.Table.Shared(v.searchResultOf)
		for i, words := range v.Table.Cases {
			isShared := slices.ContainsFunc(shared, func(f checktable.Finding) bool { return f.Settings == words })
			if i > 0 && !isShared && v.Table.Assumptions[i] == "" {
				cases = append(cases, words)
			}
		}
	})
	if len(cases) > 0 {
		says += " Each row was also searched with " + strings.Join(cases, ", and with ") + "."
	}
	if a := v.Answer; a.OwnSetup != "" && a.Searched != v.Table.Patched().Setups[0] {
		says += " In " + a.SetupName + ", " + cmp.Or(a.ownSetupInBrief, a.OwnSetup) + "."
	}
	return says + v.Answer.describeExclusions()
}

// canTryOwnPatch reports whether the drivers of real Ozone have recorded this report, and so can run a reader's patch.
func (v checkView) canTryOwnPatch() bool {
	return systems.IsOzone(v.Setup.Scenario()) && slices.ContainsFunc(v.Answer.points(), func(p answerPoint) bool { return p.Real.Citation != "" })
}
