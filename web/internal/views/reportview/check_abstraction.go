package reportview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/explore/results"
	"interleave/engine/report/assess"
)

// abstractProof returns the proof on a setup's abstraction. It returns false if the model itself has
// a complete search, or has contradicted the proof.
func (v checkView) abstractProof(setup engine.Setup) (results.Proof, bool) {
	if v.Search(setup).Progress.Violated != "" {
		return results.Proof{}, false
	}
	isViolated := func(a explore.PropertyResult) bool { return a.Verdict == engine.Violated }
	for _, r := range []explore.Result{v.Search(setup).Result, v.simulationOf(setup).Result} {
		if r.Complete || r.Panic != nil || slices.ContainsFunc(r.Answers, isViolated) {
			return results.Proof{}, false
		}
	}
	return results.FindProof(setup)
}

// abstractAnswer returns the headline of a setup that is proved on an abstraction.
func (v checkView) abstractAnswer() (answer assess.Sign, because string, ok bool) {
	_, ok = v.abstractProof(v.Setup)
	if !ok {
		return answer, "", false
	}
	return v.allHolds("Every invariant and liveness property holds, proved on an abstraction."),
		"This case is too large to search. The abstraction is a smaller model that can follow each of its runs.", true
}

// findAbstractCell returns the table cell of the property with a title, if an abstraction proves it.
func (v checkView) findAbstractCell(setup engine.Setup, title string) (cell, bool) {
	proof, ok := v.abstractProof(setup)
	if !ok {
		return cell{}, false
	}
	isProved := func(p engine.PropertyStatus) bool { return p.Title == title && proof.Proves(p.Property) }
	return cell{mark: "✓", tone: "o", word: "holds in an abstraction"}, slices.ContainsFunc(applicableProperties(setup), isProved)
}

func applicableProperties(setup engine.Setup) []engine.PropertyStatus {
	m := setup.Machine()
	return slices.DeleteFunc(slices.Clone(m.Check(m.Start())), func(p engine.PropertyStatus) bool { return p.Inapplicable != "" })
}
