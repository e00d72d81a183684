package reportview

import (
	"interleave/engine/explore"
	"interleave/engine/report/assess"
)

// This file tells a latent defect from a failure, as the step page does.

const latentDefect = "latent defect"

// onlyLatentDefect is the headline of a case in which all violated properties are about causes.
var onlyLatentDefect = assess.Sign{Mark: "▲", Tone: assess.Warning, Says: "Only a latent defect was found in this case."}

// failuresIn returns the answers for the required properties that a result of the page's setup violates, except for
// those about a cause.
func (v checkView) failuresIn(r explore.Result) (all []explore.PropertyResult) {
	for _, a := range r.Answers {
		if a.Failed() && !a.Optional && !v.judgeAnswer(v.Setup, a).IsLatent {
			all = append(all, a)
		}
	}
	return all
}

// hasOnlyLatentDefect reports whether a result violates a required property, and all such properties are about causes.
func (v checkView) hasOnlyLatentDefect(r explore.Result) bool {
	failed, _ := assess.CountFailures(r)
	return failed > 0 && v.failuresIn(r) == nil
}

// describeLatentDefect returns the sentences under the headline [onlyLatentDefect].
func (v checkView) describeLatentDefect(r explore.Result) string {
	var titles []string
	for _, a := range r.Answers {
		if a.Failed() && !a.Optional {
			titles = append(titles, a.Title)
		}
	}
	says := "It violates " + assess.QuoteProperties(titles) + "."
	if r.Unknown() {
		says += " The search was stopped after " + explore.FormatStates(r.States) + ", so it may have missed a failure."
	}
	return says + v.describeKnownLimit() + v.describeAssumption(v.Setup)
}
