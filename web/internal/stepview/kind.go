package stepview

import (
	"interleave/engine/address"
	"interleave/web/internal/resolve"
)

// A kind is a type of step page, such as a challenge or a comparison. It decides which features the page has. Code
// that builds a part of a page should call [Run.offers] rather than test the kind.
type kind int

const (
	bareReplay kind = iota // no page is built; a chapter, a short link or a question needs only the states
	modelRun
	movedRun  // the run that results from moving an event
	modelSide // one of two compared runs, alone
	modelPair
	challengeRun
	fileRun
	fileSide
	filePair
)

// A feature is something that only some kinds of page offer. Features combine as bits.
type feature uint

const (
	withAccount   feature = 1 << iota // the run's outcome and its tail are analysed, which needs a model
	withFuture                        // the page may show what lies ahead: later steps, Play, histories, search results
	withEffects                       // what each next event would do
	withGuide                         // boxes say how the run ends with each version, and Next is guided to that end
	withOutlooks                      // those boxes say what can still happen, until the run has failed
	withFaults                        // the reader may inject a fault that the settings do not allow yet
	withRefit                         // a change of settings may replace the run by one that shows the bug
	withStrips                        // the reader may move an event to another step
	withQuestions                     // "Can this happen?"
	withPatch                         // the page may say which version is the patch, and which ones are rejected
	withNotes                         // a reader's notes, and a preview of the link
	withVariables                     // the variables of a file, as trees with filters
	withSecondRun                     // another run, side by side
	withWayToPair                     // a link back to both compared runs
	withExercise                      // a lesson may send its reader here to find the cause

	ofOpenPage = withFuture | withEffects | withPatch | withNotes

	// hiddenByVote lists the features that a page loses while a class votes on the next event.
	hiddenByVote = withFuture | withEffects | withGuide | withOutlooks | withFaults | withRefit | withStrips
)

var featuresOf = [...]feature{
	modelRun:     ofOpenPage | withAccount | withGuide | withOutlooks | withFaults | withRefit | withStrips | withQuestions,
	movedRun:     ofOpenPage | withAccount | withGuide | withFaults | withRefit | withQuestions | withExercise,
	modelSide:    ofOpenPage | withAccount | withGuide | withOutlooks | withWayToPair,
	modelPair:    ofOpenPage | withAccount | withSecondRun,
	challengeRun: withEffects | withAccount,
	fileRun:      ofOpenPage | withVariables | withQuestions,
	fileSide:     ofOpenPage | withVariables | withWayToPair,
	filePair:     ofOpenPage | withVariables | withSecondRun,
}

// kindOf returns the kind of page that an address without a move has.
func kindOf(a address.Address) kind {
	alone, side, pair := modelRun, modelSide, modelPair
	if a.Scenario.FromFile() {
		alone, side, pair = fileRun, fileSide, filePair
	}
	switch {
	case a.Play.Name != "":
		return challengeRun
	case resolve.ShowsPair(a):
		return pair
	case a.Compares():
		return side
	}
	return alone
}

// offers reports whether pages of this kind have all the given features.
func (k kind) offers(f feature) bool { return featuresOf[k]&f == f }

// offers reports whether r's page has all the given features.
func (r *Run) offers(f feature) bool {
	return r.kind.offers(f) && (r.votedRun == nil || f&hiddenByVote == 0)
}
