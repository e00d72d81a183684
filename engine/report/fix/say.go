package fix

import (
	"fmt"
	"slices"

	"interleave/engine/explore"
	"interleave/engine/sentences"
)

// Sign is a short statement with a mark.
type Sign struct {
	Mark string // empty: none
	Tone Tone
	Says string
}

// Signs returns the answers in a line: "✕ bug reproduced", "✓ our model of the patch fixes the
// reported case", "2 known limits".
func (j Judgement) Signs() []Sign {
	signs := []Sign{map[Answer]Sign{
		Yes: {"✕", Bad, "bug reproduced"}, No: {"", Neutral, "bug not reproduced"}, Unknown: {"", Neutral, "bug not checked yet"},
	}[j.Bug]}
	if patch := j.patchName(); j.HasPatch {
		sign := map[Answer]Sign{
			Yes: j.fixedSign(), No: {"✕", Bad, patch + " does not fix it"}, Unknown: {"", Neutral, patch + " not checked yet"},
		}[j.Fixed]
		switch isFixed := j.Fixed == Yes; {
		case isFixed && len(j.Regressions) > 0:
			sign = Sign{Warning.Mark(), Warning, patch + " satisfies the ticket's property, but violates " + QuoteProperties(j.Regressions)}
		case isFixed && j.Bug != Yes:
			sign = Sign{"", Neutral, patch + " satisfies the property"}
		}
		signs = append(signs, sign)
	}
	if len(j.Open) > 0 {
		signs = append(signs, Sign{"", Neutral, j.countLimitations()})
	}
	if j.Unsure > 0 {
		signs = append(signs, Sign{"", Neutral, fmt.Sprintf("%d not checked yet", j.Unsure)})
	}
	return signs
}

func (j Judgement) patchName() string {
	if j.Merged {
		return "patch"
	}
	return "proposed patch"
}

// countLimitations returns a phrase that says how many known limits the patch has, and how many of them
// it adds.
func (j Judgement) countLimitations() string {
	added := 0
	for _, o := range j.Open {
		if o.Origin.IsAdded() {
			added++
		}
	}
	switch all := formatLimitCount(len(j.Open)); {
	case added == 0:
		return all
	case added == len(j.Open):
		return fmt.Sprintf("%s (%s)", all, NewWithPatch)
	default:
		return fmt.Sprintf("%s (%d %s)", all, added, NewWithPatch)
	}
}

func formatLimitCount(n int) string { return sentences.Count(n, "known limit", "known limits") }

// Patch answers "does the patch fix it?", and gives the evidence with its scope.
func (j Judgement) Patch() (answer Sign, because string) {
	proofs := j.Proofs
	if proofs == nil {
		proofs = []Proof{{Title: j.Title, Kept: j.Fixed, States: j.States}}
	}
	switch patch := j.patchName(); j.Fixed {
	case Yes:
		// The scope is that of the setup "patched", so the proofs with other settings follow it.
		because = describeProofs(slices.DeleteFunc(slices.Clone(proofs), func(p Proof) bool { return p.Settings != "" }))
		if j.Scope != "" {
			because += " Scope: " + j.Scope + "."
		}
		if others := describeProofs(slices.DeleteFunc(slices.Clone(proofs), func(p Proof) bool { return p.Settings == "" })); others != "" {
			because += " " + others
		}
		if len(j.Regressions) > 0 {
			return Sign{Warning.Mark(), Warning, "The " + patch + " satisfies the ticket's property, but violates " + QuoteProperties(j.Regressions) + "."}, because
		}
		if j.Bug != Yes {
			return Sign{"", Neutral, "The " + patch + " satisfies the ticket's property, but no search shows that the unpatched version violates it."}, because
		}
		answer = j.fixedSign()
		answer.Says = sentences.Sentence(answer.Says)
		return answer, because
	case No:
		because = fmt.Sprintf("The patched version still violates this property: “%s”.", j.Title)
		if i := slices.IndexFunc(proofs, func(p Proof) bool { return p.Kept == No }); i > 0 {
			because = sentences.Capitalize(fmt.Sprintf("%sthe patch violates another property: “%s”.", proofs[i].settingsPrefix(), proofs[i].Title))
		}
		return Sign{"✕", Bad, "The " + patch + " does not fix it."}, because
	}
	because = "No search of the patched version has finished."
	if i := slices.IndexFunc(proofs, func(p Proof) bool { return p.Kept == Unknown }); i > 0 {
		p := proofs[i]
		because = sentences.Capitalize(p.settingsPrefix() + "no search has a result for this property yet: “" + p.Title + "”.")
	}
	return Sign{"", Neutral, "Nobody knows yet whether the patch fixes it."}, because
}

// Unpatched answers "does the model reproduce the bug?", and gives the evidence.
func (j Judgement) Unpatched() (answer Sign, because string) {
	switch j.Bug {
	case Yes:
		because = fmt.Sprintf("A counterexample of %s violates “%s”.", explore.Steps(j.Steps), j.Title)
		return Sign{"✕", Bad, "The model reproduces the bug."}, because
	case No:
		because = fmt.Sprintf("The unpatched version satisfies this property in every interleaving: “%s”.", j.Title)
		return Sign{"", Neutral, "The bug does not appear."}, because
	}
	return Sign{"", Neutral, "Nobody knows yet whether the model reproduces the bug."}, "No search of the unpatched version has finished."
}
