package narrative

import (
	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/sentences"
)

// maxVariantEvents is the longest run that is replayed with the patch on each node.
const maxVariantEvents = 150

// contrastWithPatch says what the patch would change about the failure of an unpatched run.
// remains means that the patched run has that failure too.
func (n Narrative) contrastWithPatch(remains bool, patched *analysis.Account) (scope, string, []string) {
	added := n.describeAdded(patched)
	switch ending := patched.RunEnding(); {
	case remains && added != "":
		return bothVersions, "This failure happens in both versions.", []string{added}
	case remains:
		return bothVersions, "This run fails in both versions.", nil
	case added != "":
		return failsAnyway, "With the patch, this run fails in another way.", []string{added}
	case ending.Sign == analysis.Bad || ending.Conclusion.Kind == analysis.TailFails:
		ending.Conclusion.IsRegression = false
		return failsAnyway, "With the patch, this run fails in another way.", []string{n.capitalize(ending.Conclusion.String()) + "."}
	}
	return fixedByPatch, "", nil
}

// contrastWithUnpatched says what the run's versions have to do with its failure. isEverywhere means that the
// unpatched and the patched run both have it.
func (n Narrative) contrastWithUnpatched(isEverywhere bool, patched *analysis.Account) (s scope, text string, more []string) {
	c, unpatched := n.Account.Contrast(), n.Account.UnderRole(engine.SetupShipped)
	switch {
	case c.Added != nil:
		if s, text = onlyMixed, n.describeAdded(n.Account); patched == n.Account {
			s = onlyPatched
		}
		if c.Shared == nil && !c.Added.IsPartial && c.Added.Step == n.FailureStep() { // the row above names it
			text = "This happens only " + n.nameVersions(n.Account) + "."
		}
		if c.Shared != nil {
			more = append(more, "In both versions: "+n.spell(c.Shared.Failure)+".")
		}
	case isEverywhere && patched == n.Account:
		return bothVersions, "This run fails in both versions.", nil
	case isEverywhere:
		return bothVersions, "This run also fails unpatched, and with the patch.", nil
	case patched == n.Account:
		s, text = failsAnyway, "The patch does not prevent this failure."
	}
	switch {
	case s == fixedByPatch:
	case c.Removed != nil:
		more = append(more, "Only unpatched: "+n.spell(c.Removed.Failure)+".")
	case unpatched != nil && unpatched.Forecast.Marks.Harm < 0 && c.Added != nil:
		more = append(more, describeHarmless(unpatched.Forecast))
	}
	if patched == n.Account {
		return s, text, more
	}
	switch remedy, remedyText := n.describeRemedy(patched); {
	case s == fixedByPatch:
		return remedy, remedyText, more
	case remedyText != "":
		more = append(more, remedyText)
	}
	return s, text, more
}

// describeAdded returns a sentence on a failure of a run that it lacks unpatched, or "".
func (n Narrative) describeAdded(of *analysis.Account) string {
	added := of.Contrast().Added
	if added == nil {
		return ""
	}
	words := added.Failure
	if added.IsPartial {
		words = added.Outcome + " on " + n.joinTitles(added.Nodes)
	}
	return "Only " + n.nameVersions(of) + ": " + n.spell(words) + "."
}

func (n Narrative) nameVersions(of *analysis.Account) string {
	if of == of.UnderRole(engine.SetupPatched) {
		return "with the patch"
	}
	return "with these versions"
}

// describeHarmless returns a sentence on an unpatched run without a failure.
func describeHarmless(f *analysis.Forecast) string {
	if f.Trace.ComparesReplicas() && !f.Trace.ReplicasDiffer(f.Trace.Len()) {
		return "Unpatched, this run has no failure, and the replicas agree."
	}
	return "Unpatched, this run has no failure."
}

// describeRemedy says so if the patch on all nodes would not save a run with mixed versions, or which nodes still need it.
func (n Narrative) describeRemedy(patched *analysis.Account) (scope, string) {
	if ending := patched.RunEnding(); ending.Sign == analysis.Bad {
		ending.Conclusion.IsRegression = false
		return failsAnyway, "With the patch on all nodes, this run fails too. " + n.capitalize(ending.Conclusion.String()) + "."
	}
	if n.forecast().Own > maxVariantEvents || n.hasOtherVersion() { // a third version may lack something else than the patch
		return fixedByPatch, ""
	}
	missing := n.Account.MissingPatches()
	if missing == nil {
		return fixedByPatch, ""
	}
	verb, end := " need", " the patch too."
	if len(missing) == 1 {
		verb = " needs"
	}
	if n.forecast().MayUpgrade() { // an upgrade during the run may have come too late
		end = " the patch too, from the start."
	}
	return lacksPatch, n.joinTitles(missing) + verb + end
}

func (n Narrative) joinTitles(components []string) string {
	titles := make([]string, len(components))
	for i, key := range components {
		titles[i] = n.scenario().TitleOf(key)
	}
	return sentences.JoinWithAnd(titles)
}

func (n Narrative) spell(clause string) string { return sentences.Spell(n.scenario(), clause) }

// describeRisk returns a sentence on the failure that can still follow a run that has halted, or "". The ending
// alone would hide it.
func (n Narrative) describeRisk() string {
	if n.saved != nil || n.ownBox().Conclusion.Caveat != analysis.HaltsInTheEnd || n.ownBox().Outlook != nil {
		return ""
	}
	if o := n.Account.Outlook(); o != nil && o.Harm == analysis.HarmPossible && !o.Conclusion.IsOtherProblem {
		return "From here, " + n.spell(o.Conclusion.Detail) + "."
	}
	return ""
}
