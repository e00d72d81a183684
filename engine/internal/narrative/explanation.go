package narrative

import (
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/fix"
	"interleave/engine/sentences"
)

// maxVariantEvents is the longest run that is replayed with the patch on each node.
const maxVariantEvents = 150

// An explanation follows the events once the run has failed, or has come to a good end.
type explanation struct {
	why string

	scope     scope
	scopeText string
	limit     string // who knows of the failure with the patch, or ""

	patchTitle, patch string
	hasDiff           bool
	failure           int // its step, or -1
}

// A scope says what a failure has to do with the patch.
type scope string

const (
	fixedByPatch scope = ""
	otherProblem scope = "other-problem"
	bothVersions scope = "both-versions"
	onlyPatched  scope = "only-patched"
	lacksPatch   scope = "lacks-patch"  // on some nodes
	failsAnyway  scope = "fails-anyway" // with the patch, but in another way
)

// explain returns the explanation that is due at the step, or nil.
func (n Narrative) explain() *explanation {
	f := n.forecast()
	switch isOver := n.Step == f.Trace.Len() || f.HasConverged(n.Step); {
	case n.FailureStep() >= 0:
		return n.explainFailure()
	case isOver && n.showsFix() && !n.hasOtherVersion():
		return &explanation{patchTitle: "What the patch did:", patch: n.Account.Summarize(n.Step).Patch, hasDiff: true, failure: -1}
	}
	return nil
}

// FailureStep returns the step of the failure that the story explains, or -1: the latest that the timeline
// names up to the step shown. A preset may end just before its failure, which then counts if it is inevitable.
func (n Narrative) FailureStep() int {
	f := n.forecast()
	isDue := !n.IsOwn && n.Step >= n.presetEnd() && f.At(n.Step) == analysis.Decided
	if f.Marks.Harm > n.Step && !isDue {
		return -1
	}
	failure := f.Marks.Harm
	for _, e := range n.Timeline.Events {
		if e.Look() == "failure" && e.Step <= n.Step {
			failure = e.Step
		}
	}
	return failure
}

func (n Narrative) explainFailure() *explanation {
	s := n.Account.Summarize(n.FailureStep())
	e := &explanation{why: s.Why, failure: s.Step, limit: limitLabel(n.scenario(), s.Limit)}
	patched := n.Account.UnderRole(engine.SetupPatched)
	switch {
	case s.IsOtherProblem && s.FailsPatched && s.FailsUnpatched:
		e.scope, e.scopeText = bothVersions, "Not this bug: this run fails in both versions."
		return e
	case s.IsOtherProblem:
		e.scope, e.scopeText = otherProblem, "Not this bug: the patch is not about it."
		return e
	case patched == nil || len(n.Guide.Boxes) == 1:
		return e
	case s.FailsPatched && s.FailsUnpatched:
		e.scope, e.scopeText = bothVersions, "This run fails in both versions."
		return e
	case patched == n.Account:
		e.scope, e.scopeText = onlyPatched, "This happens only with the patch."
	default:
		e.scope, e.scopeText = n.describeRemedy(patched)
	}
	e.patchTitle, e.patch, e.hasDiff = "The patch:", s.Patch, true
	return e
}

// describeRemedy says so if the patch would not save a run that lacks it, or which nodes still need it.
func (n Narrative) describeRemedy(patched *analysis.Account) (scope, string) {
	if ending := patched.RunEnding(); ending.Sign == analysis.Bad {
		ending.Conclusion.IsRegression = false // the sentence says that
		return failsAnyway, "With the patch, this run fails in another way. " + n.capitalize(ending.Conclusion.String()) + "."
	}
	if n.forecast().Own > maxVariantEvents || n.hasOtherVersion() { // a third version may lack something else than the patch
		return fixedByPatch, ""
	}
	names := n.Account.MissingPatches()
	if names == nil {
		return fixedByPatch, ""
	}
	for i, component := range names {
		names[i] = n.scenario().TitleOf(component)
	}
	verb, end := " need", " the patch too."
	if len(names) == 1 {
		verb = " needs"
	}
	if n.forecast().MayUpgrade() { // an upgrade during the run may have come too late
		end = " the patch too, from the start."
	}
	return lacksPatch, sentences.JoinWithAnd(names) + verb + end
}

// hasOtherVersion reports whether a component runs neither the patch nor the unpatched code.
func (n Narrative) hasOtherVersion() bool {
	setup := n.forecast().Setup
	unpatched, _ := compare.WithRole(setup, engine.SetupShipped)
	patched, _ := compare.WithRole(setup, engine.SetupPatched)
	return slices.ContainsFunc(setup.Against(unpatched), func(a engine.Assignment) bool { return !patched.Is(a.Key, a.Choice) })
}

// limitLabel says who knows of the failure that a preset shows with the patch.
func limitLabel(s *engine.Scenario, preset string) string {
	if preset == "" {
		return ""
	}
	isOurs := slices.ContainsFunc(s.Presets, func(p engine.Preset) bool { return p.Name == preset && p.Ours })
	if kind := fix.KindOfPreset(s.Answer, preset); isOurs && kind != fix.StatedLimit {
		return "not in the ticket"
	}
	return "known limitation"
}

// origin says so if the run is a preset that the ticket does not have, and gives the title of one that does not fail.
func (n Narrative) origin() (text string) {
	s, f := n.scenario(), n.forecast()
	i := slices.IndexFunc(s.Presets, func(p engine.Preset) bool { return p.Name == n.Account.At.Preset })
	if i < 0 || n.IsOwn {
		return ""
	}
	preset := s.Presets[i]
	if setup, _, _ := s.Preset(preset.Name); setup == f.Setup && f.Marks.Harm < 0 && f.Marks.Acts < 0 && preset.Title != "" {
		text = n.capitalize(preset.Title) + ". "
	}
	if preset.Ours {
		text += "This run is ours, and not a schedule of the ticket."
	}
	return strings.TrimSpace(text)
}
