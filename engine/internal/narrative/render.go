package narrative

import (
	"slices"
	"strconv"

	"github.com/a-h/templ"

	"interleave/engine/internal/pseudocode"
)

// Controls are what a page adds to the story. Only Step is required.
type Controls struct {
	// Step returns the link or button that leads to a step, and renders its children.
	Step func(step int, class string, attributes templ.Attributes) templ.Component

	AllSteps   templ.Component // stands above the events
	OtherOrder templ.Component // follows the why
	Onward     templ.Component // follows the outlook or the ending
	Failing    templ.Component // leads to [Narrative.FailingOrder]
	Report     string          // the URL at which a limit of the patch is described

	HidesExplanation bool // the reader is to find the cause and the fix
}

// story is a [Narrative] with everything in its place.
type story struct {
	Narrative
	controls    Controls
	told, later []row // the later ones would push the explanation out of sight, so they follow it
	explanation *explanation
	hasEnding   bool
}

// Render returns the story as HTML. It needs the style sheets story.css and code.css.
func (n Narrative) Render(c Controls) templ.Component {
	rows := n.rows()
	s := story{Narrative: n, controls: c, told: rows}
	if !c.HidesExplanation {
		s.explanation = n.explain()
	}
	if next := slices.IndexFunc(rows, func(r row) bool { return r.step > max(n.Step, n.FailureStep()) }); next >= 0 && s.explanation != nil {
		s.told, s.later = rows[:next], rows[next:]
	}
	failsAfterLastRow := n.forecast().Marks.Harm > n.lastStep()
	endsArranged := n.Account.At.Look.Ending && n.Step >= n.forecast().Own
	s.hasEnding = failsAfterLastRow || endsArranged || n.Step >= n.lastStep() || n.isAtEnd() || !n.Guide.GivesEndings && !n.ownBox().IsPending || n.describeRisk() != ""
	s.hasEnding = s.hasEnding && n.describeFailingOrder() == "" // the story says more than that
	return s.render()
}

// RenderEvents returns only the key events up to the step. link is as [Controls.Step].
func (n Narrative) RenderEvents(link func(int, string, templ.Attributes) templ.Component) templ.Component {
	rows := slices.DeleteFunc(slices.Clone(n.rows()), func(r row) bool { return r.step > n.Step })
	for i := range rows {
		rows[i].isCurrent = false // a script would scroll to it
	}
	return story{Narrative: n, controls: Controls{Step: link}}.events(rows)
}

// Code returns the pseudocode at the step with its values, or nil if the model has none.
func (n Narrative) Code(c Controls) templ.Component {
	if code := n.code(c, n.FailureStep()); code != nil {
		return code.Render()
	}
	return nil
}

func (n Narrative) code(c Controls, failure int) *pseudocode.Code {
	return pseudocode.Explaining(n.forecast(), n.Step, failure, func(step int) templ.Component { return c.Step(step, "quietlink", nil) })
}

// endingTitle says what the full sentence of the run's outcome is about.
func (s story) endingTitle() string {
	if !s.Guide.GivesEndings {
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
