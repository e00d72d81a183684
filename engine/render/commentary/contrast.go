package commentary

import (
	"interleave/engine/analysis"
	"interleave/engine/sentences"
)

// The boxes already say how the run ends in each version. The story adds only what they cannot show: a failure that
// the patch causes, and the nodes that still need the patch.

// maxVariantEvents is the longest run that is replayed with the patch on each node.
const maxVariantEvents = 150

// contrastVersions classifies what the patch has to do with a failure of the run. It also returns a sentence on that,
// or "". isEverywhere means that the unpatched and the patched run both have the failure.
func (com Commentary) contrastVersions(isEverywhere bool, patched *analysis.Result) (scope, string) {
	if added, text := com.describeAddedFailure(patched); text != "" && !com.Verdict.IsMixed() {
		return added, text
	}
	ending := patched.RunEnding()
	switch {
	case isEverywhere:
		return bothVersions, ""
	case patched == com.Result || ending.Conclusion.Kind == analysis.RunFails || ending.Conclusion.Kind == analysis.TailFails:
		return failsAnyway, ""
	}
	if missing := com.describeMissingPatches(); missing != "" {
		return lacksPatch, missing
	}
	return fixedByPatch, ""
}

// describeAddedFailure returns a sentence on a property that the patched run violates and the unpatched run does not,
// or "". If both violate it on different nodes, it says nothing: a model may name only the first node that does.
//
// Such a failure is a regression, unless the model calls it another problem. These events may reach that problem only
// with the patch, but the patch is not its cause.
func (com Commentary) describeAddedFailure(patched *analysis.Result) (scope, string) {
	added := patched.Contrast().Added
	if added == nil || added.IsPartial {
		return "", ""
	}
	if isOtherProblem(patched, added.Property, added.Step) {
		return failsAnyway, "The patched run’s failure is not this bug: " + com.spell(added.Failure) + "."
	}
	if patched == com.Result && added.Step == com.FailureStep() && patched.Contrast().Shared == nil {
		// The story's row has named the failure.
		return onlyPatched, "This happens only with the patch."
	}
	return onlyPatched, "Only with the patch: " + com.spell(added.Failure) + "."
}

// isOtherProblem reports whether the violation of a property at a step has nothing to do with the report's bug.
func isOtherProblem(run *analysis.Result, property string, step int) bool {
	if s := run.Summarize(step); s.Step >= 0 && s.Property == property {
		return s.IsOtherProblem
	}
	// The summary is about another property. An ending names another problem only if all failures of the run are such.
	return run.RunEnding().Conclusion.IsOtherProblem
}

// describeMissingPatches says which nodes of a partial upgrade still need the patch for this run to pass, or returns "".
func (com Commentary) describeMissingPatches() string {
	if com.extended().StepsBeforeTail > maxVariantEvents || com.hasOtherVersion() {
		// With another fix on some node, the patch may not be what is missing.
		return ""
	}
	missing := com.Result.MissingPatches()
	if missing == nil {
		return ""
	}
	verb := " need"
	end := " the patch too."
	if len(missing) == 1 {
		verb = " needs"
	}
	if com.extended().MayUpgrade() { // an upgrade during the run may have come too late
		end = " the patch too, from the start."
	}
	return com.joinTitles(missing) + verb + end
}

func (com Commentary) joinTitles(components []string) string {
	titles := make([]string, len(components))
	for i, key := range components {
		titles[i] = com.scenario().TitleOf(key)
	}
	return sentences.JoinWithAnd(titles)
}

func (com Commentary) spell(clause string) string {
	return sentences.HumanizeSettings(com.scenario(), clause)
}
