package checkview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/fix"
	"interleave/engine/sentences"
	"interleave/internal/abstraction"
)

// abstractProof returns the proof on a setup's abstraction. It returns false if the model itself has
// a complete search, or has contradicted the proof.
func (v View) abstractProof(setup engine.Setup) (abstraction.Proof, bool) {
	isBroken := func(a explore.Answer) bool { return a.Verdict == engine.Broken }
	for _, r := range []explore.Result{v.Searches[setup].Result, v.Simulations[setup].Result} {
		if r.Complete || r.Failure != nil || slices.ContainsFunc(r.Answers, isBroken) {
			return abstraction.Proof{}, false
		}
	}
	return abstraction.Find(setup)
}

// abstractAnswer returns the headline of a setup that is proved on an abstraction, unless the reader
// is waiting for a search or for random runs.
func (v View) abstractAnswer() (answer fix.Sign, because string, ok bool) {
	proof, ok := v.abstractProof(v.Setup)
	if !ok || isQueuedOrRunning(v.ownSearch()) || isQueuedOrRunning(v.ownSimulation()) {
		return answer, "", false
	}
	return fix.Sign{Mark: "✓", Tone: fix.Good, Says: "Every invariant and liveness property holds, proved on an abstraction."},
		"This case is too large to search. " + sentences.Capitalize(proof.Evidence()) + " found no violation. " +
			"The abstraction is a smaller model that can follow every run of this one. That it can is argued and tested, not machine-proved.", true
}

// findAbstractCell returns the table cell of the property with a title, if an abstraction proves it.
func (v View) findAbstractCell(setup engine.Setup, title string) (cell, bool) {
	proof, ok := v.abstractProof(setup)
	if !ok {
		return cell{}, false
	}
	m := setup.Machine()
	return cell{mark: "✓", tone: "o", word: "holds in an abstraction", more: "of " + explore.States(proof.States)},
		slices.ContainsFunc(m.Check(m.Start()), func(p engine.Verdict) bool {
			return p.Title == title && p.Inapplicable == "" && proof.Proves(p.Property)
		})
}
