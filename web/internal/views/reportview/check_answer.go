package reportview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/web/internal/setupwords"
)

// patchAnswer returns the sentence that stands above the table.
func (v checkView) patchAnswer() (answer fix.Sign) {
	answer = fix.Sign{Tone: fix.Neutral, Says: "The model fails."}
	v.containFailure(func() {
		cell := v.Table.Judge(v.Table.Patched(), v.searchResultOf)
		j := v.Judgement
		switch {
		case j.Fixed == fix.No || j.Fixed == fix.Yes && j.Bug == fix.No:
			answer = firstSentence(v.Answer.Verdict)
		case cell.Failures != nil && j.Fixed == fix.Yes:
			says := "The patch removes the reported bug, but " + v.describeFailure(cell.Failures[0]) + "."
			answer = fix.Sign{Mark: "▲", Tone: fix.Warning, Says: says}
		case cell.IsUnsearched || cell.IsUnfinished || j.Fixed != fix.Yes || j.Bug != fix.Yes:
			answer.Says = "There is no answer yet: not all orders were searched."
		case cell.Doubt != nil:
			answer.Says = "The patch removes the reported bug. Beyond that: " + v.describeFinding(*cell.Doubt) + "."
		default:
			answer = v.passingAnswer()
		}
	})
	return answer
}

// passingAnswer returns the answer for a patch that passes the table's searches. It is not green if the patch
// fails in other settings.
func (v checkView) passingAnswer() fix.Sign {
	nodes := v.sufficientNodes()
	says := "With the model’s default settings, " + v.passingWords() + " if the patch is on " + sentences.JoinWithAnd(nodes) + "."
	if v.failsInOtherSettings() {
		return fix.Sign{Mark: "▲", Tone: fix.Warning, Says: says + " With other settings, some do."}
	}
	return fix.Sign{Mark: "✓", Tone: fix.Good, Says: says}
}

// sufficientNodes returns the nodes on which the patch passes, whichever version the others have. Those are all
// nodes, unless the searches show that fewer are enough.
func (v checkView) sufficientNodes() []string {
	patch := v.Table.Patch()
	if !hasAllCombinations(patch) {
		return patch.Nodes
	}
	needed, isKnown := v.Table.Needed(v.searchResultOf)
	if !isKnown || !v.isEnough(patch, needed) {
		return patch.Nodes
	}
	return needed
}

// failsInOtherSettings reports whether some run fails although all nodes have the patch. Failures that another bug
// causes do not count.
func (v checkView) failsInOtherSettings() bool {
	isFailure := func(p answerPoint) bool {
		countsAgainst := p.reservationLabel() != "" && p.Kind != fix.StatedCost && p.Kind != fix.OtherBug
		return countsAgainst && p.HasRun() && p.Run.Setup == withPatch(p.Run.Setup)
	}
	exception, ok := v.exceptionOf(v.Table.Shared(v.searchResultOf))
	return slices.ContainsFunc(v.Answer.Points(), isFailure) || ok && exception.IsFailure()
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
		cases = slices.DeleteFunc(slices.Clone(v.Table.Cases[1:]), func(words string) bool {
			return slices.ContainsFunc(shared, func(f fix.TableFinding) bool { return f.Settings == words })
		})
	})
	if len(cases) > 0 {
		says += " Each row was also searched with " + strings.Join(cases, ", and with ") + "."
	}
	if a := v.Answer; a.OwnSetup != "" && a.Searched != v.Table.Patched().Setups[0] {
		says += " In " + a.SetupName + ", " + a.OwnSetup + "."
	}
	return says + v.Answer.describeExclusions()
}

// describeCounts returns a sentence on the number of states in the patch's row, if that number is not the one for
// the default settings, which the Report and the terminal may give. Otherwise it returns "".
func (v checkView) describeCounts() (says string) {
	v.containFailure(func() {
		row := v.Table.Patched()
		if !v.searchedResults(row)[0].IsQuiet { // the row shows no number
			return
		}
		largest := v.largestSearch(row)
		if largest == 0 {
			return
		}
		most := explore.States(v.Search(row.Setups[largest]).Result.States)
		byDefault := explore.Number(v.Search(row.Setups[0]).Result.States)
		says = fmt.Sprintf("A row shows its largest search: the patch has %s with %s, and %s by default.",
			most, v.Table.Cases[largest], byDefault)
	})
	return says
}
