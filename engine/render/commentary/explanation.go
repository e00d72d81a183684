package commentary

import (
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/patchspec"
)

// An explanation is the part of the story below the events. It appears once the run has failed, or has come to a good
// end.
type explanation struct {
	why string

	scope     scope
	scopeText string // a sentence on scope; empty if the boxes already say it
	limit     string // "known limitation" or notInTicket if the patched run fails too, or "": see limitLabel

	patchTitle, patch string
	hasDiff           bool
	failure           int // the step of the failure, or -1
}

// A scope says what a failure has to do with the patch.
type scope string

const (
	fixedByPatch scope = ""
	otherProblem scope = "other-problem"
	bothVersions scope = "both-versions"
	onlyPatched  scope = "only-patched"
	lacksPatch   scope = "lacks-patch"  // some nodes still lack the patch
	failsAnyway  scope = "fails-anyway" // the run fails with the patch too, but in another way
)

const (
	notThisBug  = "Not this bug."
	notInTicket = "this failure is not in the ticket"
)

// isPatchOfHelp reports whether the run has no failure once all nodes have the patch.
func (e *explanation) isPatchOfHelp() bool { return e.scope == fixedByPatch || e.scope == lacksPatch }

// explain returns the explanation to show at the step, or nil if the run has neither failed nor shown a fix yet.
func (com Commentary) explain() *explanation {
	f := com.extended()
	switch isOver := com.Step == f.Trace.Len() || f.HasConverged(com.Step); {
	case com.FailureStep() >= 0:
		return com.explainFailure()
	case isOver && com.showsFix() && !com.hasOtherVersion():
		return &explanation{patchTitle: "What the patch did", patch: com.Result.Summarize(com.Step).Patch, hasDiff: true, failure: -1}
	}
	return com.explainFollowUp()
}

// FailureStep returns the step of the failure that the story explains, or -1. That is the latest failure that the
// timeline names up to the step shown. A preset may end just before its failure. From the preset's end on, that later
// failure counts too if it is inevitable.
func (com Commentary) FailureStep() int {
	f := com.extended()
	isDue := !com.IsOwn && com.Step >= com.presetEnd() && f.OutcomeAt(com.Step) == analysis.Inevitable
	if f.Landmarks.Failure > com.Step && !isDue {
		return -1
	}
	failure := f.Landmarks.Failure
	for _, e := range com.Timeline.Events {
		if e.Look() == "failure" && e.Step <= com.Step {
			failure = e.Step
		}
	}
	return failure
}

func (com Commentary) explainFailure() *explanation {
	s := com.Result.Summarize(com.FailureStep())
	e := &explanation{why: s.Why, failure: s.Step, limit: limitLabel(com.scenario(), s.Limit)}
	patched := com.Result.WithRole(engine.SetupPatched)
	if patched == nil || len(com.Verdict.Boxes) == 1 {
		if s.IsOtherProblem {
			e.scope = otherProblem
			e.scopeText = notThisBug
		}
		return e
	}
	if !s.IsOtherProblem && !com.hasOtherVersion() { // another fix may already do what the sentence says the patch adds
		e.patchTitle = "The patch"
		e.patch = s.Patch
	}
	e.scope, e.scopeText = com.contrastVersions(s.FailsUnpatched && s.FailsPatched, patched)
	if s.IsOtherProblem && e.scope != onlyPatched {
		e.scope = otherProblem
		e.scopeText = notThisBug
	}
	e.hasDiff = !s.IsOtherProblem && e.scope != bothVersions
	return e
}

// hasOtherVersion reports whether a component runs neither the patch nor the unpatched code.
func (com Commentary) hasOtherVersion() bool {
	setup := com.extended().Setup
	unpatched, _ := compare.PlainRole(setup, engine.SetupUnpatched)
	patched, _ := compare.PlainRole(setup, engine.SetupPatched)
	return slices.ContainsFunc(setup.Against(unpatched), func(a engine.Assignment) bool { return !patched.Is(a.Key, a.Choice) })
}

// limitLabel returns the label for a preset that fails with the patch, or "" if preset is empty. The label is "known
// limitation", unless the model's authors found the run and the ticket does not state its failure. That other label
// says "this failure", because it stands below the text on the patch and could seem to refer to the patch.
func limitLabel(s *engine.Scenario, preset string) string {
	if preset == "" {
		return ""
	}
	isOurs := slices.ContainsFunc(s.Presets, func(p engine.Preset) bool { return p.Name == preset && p.Tag() != "" })
	if kind := patchspec.KindOfPreset(s.AnswerText, preset); isOurs && kind != patchspec.Limit {
		return notInTicket
	}
	return "known limitation"
}

// origin says where the run comes from. It gives the title of the run's preset, and says if the preset is not in the
// ticket. It omits the title for the report's own run, and in any setup but the preset's own, where the title may be
// false.
func (com Commentary) origin() string { return com.originBy("ours") }

// originBy is like origin, but says whose instead of "ours". In a text that a reader passes on, "ours" would seem
// to mean that reader.
func (com Commentary) originBy(whose string) (text string) {
	s := com.scenario()
	f := com.extended()
	name, _ := com.Result.Preset()
	i := slices.IndexFunc(s.Presets, func(p engine.Preset) bool { return p.Name == name })
	if i < 0 || com.IsOwn {
		return ""
	}
	preset := s.Presets[i]
	if setup, _, _ := s.Preset(preset.Name); setup == f.Setup && !preset.IsReport() && preset.Title != "" {
		text = com.capitalize(preset.Title) + ". "
	}
	if com.Result.IsReordered() {
		text += "Some steps have changed places for these versions. "
	}
	if preset.Ours {
		text += "This run is " + whose + ", and not a schedule of the ticket."
	}
	return strings.TrimSpace(text)
}
