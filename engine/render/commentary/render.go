package commentary

import (
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine/analysis"
	"interleave/engine/render/pseudocode"
	"interleave/engine/verdict"
)

// Controls are what a page adds to the story. Only Step is required.
type Controls struct {
	// Step returns the link or button that leads to a step, and renders its children.
	Step func(step int, class string, attributes templ.Attributes) templ.Component

	AllSteps   templ.Component // stands above the events
	OtherOrder templ.Component // stands after the explanation of the cause
	Onward     templ.Component // follows the outlook or the ending
	Failing    templ.Component // leads to [Commentary.FailingOrder]
	TicketRun  templ.Component // stands above the events of a short run, and leads to the ticket's run
	Report     string          // the URL at which a limit of the patch is described

	HidesExplanation bool // the reader should find the cause and the fix without help
}

// story is a [Commentary] that is ready to render, with its rows, its explanation and the page's controls.
type story struct {
	Commentary
	controls    Controls
	told, later []row // the rows above and below the explanation; too many above would push it out of sight
	explanation *explanation
	convergence *convergence // nil if the story has no curve
}

// Render returns the story as HTML. It needs the style sheets story.css and code.css.
func (com Commentary) Render(c Controls) templ.Component { return com.newStory(c).render() }

func (com Commentary) newStory(c Controls) story {
	if com.IsOwn && com.saved == nil { // whoever reads a saved page has not clicked its events
		com.recentFrom = com.firstRecentStep()
	}
	s := story{Commentary: com, controls: c}
	if !c.HidesExplanation {
		s.explanation = com.explain()
		s.convergence = com.convergence()
	}
	if s.convergence != nil {
		s.foldOf = com.folds(s.convergence)
		s.told = s.rows()
		return s
	}
	rows := s.rows()
	s.told = rows
	lastTold := max(com.Step, com.FailureStep())
	isLater := func(r row) bool { return r.step > lastTold }
	if next := slices.IndexFunc(rows, isLater); next >= 0 && s.explanation != nil {
		s.told = rows[:next]
		s.later = rows[next:]
	}
	return s
}

// hasEnding reports whether the story closes with the full sentence of the run's own box.
func (s story) hasEnding() bool {
	box := s.ownBox()
	switch {
	case s.describeFailingOrder() != "": // the warning that another run fails replaces the sentence
		return false
	case !s.Verdict.GivesEndings:
		return !box.IsPending || s.isOver()
	}
	return s.Outcome().needsReason() || s.isOver() && !s.repeatsItself(box)
}

// needsReason reports whether a reader cannot tell from the label why the box has no ✓.
func (o Outcome) needsReason() bool {
	isTickWithheld := o.Kind == verdict.Passes && o.Withheld != ""
	return o.Kind == verdict.Inconclusive || o.Kind == verdict.Stalled || isTickWithheld
}

// SpelledOut returns the text that takes the place of a box's label where there is room. The sentence of an
// inconclusive box gives only the reason, so it gets that word too.
func (o Outcome) SpelledOut() string {
	const word = string(verdict.Inconclusive)
	if o.Label != word || strings.Contains(strings.ToLower(o.Sentence), word) {
		return o.Sentence
	}
	return "Inconclusive. " + o.Sentence
}

// isOver reports whether the step counts as the end of the run, where a reader wants to know how it ends.
func (s story) isOver() bool {
	failsAfterLastRow := s.extended().Landmarks.Failure > s.lastStep()
	endsArranged := s.Result.Address.Display.Ending && s.Step >= s.extended().StepsBeforeTail
	return failsAfterLastRow || endsArranged || s.Step >= s.lastStep() || s.isAtEnd()
}

// repeatsItself reports whether the sentence of an ending would only repeat the box's label, or a row with ✕.
func (s story) repeatsItself(box verdict.Box) bool {
	switch c := box.Conclusion; c.Kind {
	case analysis.RunFails:
		isItsRow := func(r row) bool { return r.look == "failure" && r.step == box.Step }
		return slices.ContainsFunc(s.told, isItsRow) || slices.ContainsFunc(s.later, isItsRow)
	case analysis.RunPasses:
		return c.Caveat == 0 && c.Detail == ""
	}
	return box.Conclusion.Kind == analysis.RunAvoidsBug
}

// RenderEvents returns only the key events up to the step, as HTML. link has the same role as [Controls.Step].
func (com Commentary) RenderEvents(link func(int, string, templ.Attributes) templ.Component) templ.Component {
	rows := slices.DeleteFunc(slices.Clone(com.rows()), func(r row) bool { return r.step > com.Step })
	for i := range rows {
		rows[i].isCurrent = false // the page's script would scroll to a current row
	}
	return story{Commentary: com, controls: Controls{Step: link}}.events(rows)
}

// Code returns the pseudocode at the step with its values, or nil if the model has none.
func (com Commentary) Code(c Controls) templ.Component {
	if code := com.code(c, com.FailureStep()); code != nil {
		return code.Render()
	}
	return nil
}

// diff returns the pseudocode that follows the explanation, or nil.
func (s story) diff() *pseudocode.Code {
	e := s.explanation
	if e == nil || !e.hasDiff {
		return nil
	}
	return s.code(s.controls, e.failure).Brief(e.patch != "")
}

func (com Commentary) code(c Controls, failure int) *pseudocode.Code {
	return pseudocode.Explaining(com.extended(), com.Step, failure, func(step int) templ.Component { return c.Step(step, "quietlink", nil) })
}

// endingTitle says what the full sentence of the run's outcome is about.
func (s story) endingTitle() string {
	if !s.Verdict.GivesEndings {
		return "What can happen:"
	}
	return "This run ends:"
}

func (r row) attributes() templ.Attributes {
	a := templ.Attributes{"data-step": strconv.Itoa(r.step)}
	if r.isCurrent {
		a["aria-current"] = "true"
	}
	return a
}
