package stepview

import (
	"interleave/engine/address"
	"interleave/web/internal/resolve"
)

// A kind of page decides what that page offers. The parts of a page ask for a feature, and never for the kind.
type kind int

const (
	bareReplay kind = iota // no step page: a chapter, a short link or a question needs only the states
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
	withAccount   feature = 1 << iota // outcomes and a tail, which only a model has
	withFuture                        // all that tells what lies ahead: later steps, Play, histories, results of searches
	withEffects                       // what each next event would do
	withGuide                         // a box for each version, and the event that Next takes
	withOutlooks                      // those boxes say what can still happen, until the run has failed
	withFaults                        // faults that change a setting
	withStrips                        // moving an event
	withQuestions                     // "Can this happen?"
	withPatch                         // which version is the patch, and which ones are rejected
	withNotes                         // a reader's notes, and a preview of the link
	withVariables                     // the variables of a file, as trees with filters
	withSecondRun                     // another run, side by side
	withWayToPair                     // a link back to both compared runs
	withExercise                      // a lesson may send its reader here to find the cause

	ofOpenPage = withFuture | withEffects | withPatch | withNotes

	// hiddenByVote is what an open vote takes from any kind of page.
	hiddenByVote = withFuture | withEffects | withGuide | withOutlooks | withFaults | withStrips
)

var featuresOf = [...]feature{
	modelRun:     ofOpenPage | withAccount | withGuide | withOutlooks | withFaults | withStrips | withQuestions,
	movedRun:     ofOpenPage | withAccount | withGuide | withFaults | withQuestions | withExercise,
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
