package stepview

import (
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
)

// The list beside the stage has so many steps, and moves on by a part of them.
const (
	listedSteps  = 60
	listedStride = 20
)

// listedRange returns the first and the last step of the list.
func (u *Run) listedRange() (from, to int) {
	last := u.trace.Len()
	from = max(0, min(u.a.Step/listedStride*listedStride-listedStride, last-listedSteps))
	return from, min(last, from+listedSteps)
}

// listedStep is a line of the list of steps.
type listedStep struct {
	action string
	actor  string // empty if it is no process, or if the action names it
	class  string
	note   string // for a screen reader
}

func (u *Run) listedStep(n int) listedStep {
	s := listedStep{action: "the start", class: u.class(n)}
	if n > 0 {
		s.action = u.trace.Words(n).Sentence
		if actor := u.trace.Event(n).Component; actor != "shared" && !namesArgument(s.action, actor) {
			s.actor = actor
		}
	}
	switch {
	case !u.trace.Steps[n].Happened():
		s.note = "did not happen"
	case u.breaksRule(n):
		s.note = "violation"
	}
	return s
}

// namesArgument reports whether a name is the first argument of an action, as in "Vote(n1)".
func namesArgument(action, name string) bool {
	_, args, _ := strings.Cut(action, "(")
	return strings.HasPrefix(args, name+")") || strings.HasPrefix(args, name+",")
}

// listedAttributes mark a step of the list. Only the one that is shown is a tab stop, since Back and
// Next reach the others.
func (u *Run) listedAttributes(n int) templ.Attributes {
	a := step(n)
	if a["tabindex"] = "-1"; n == u.a.Step {
		a["tabindex"], a["aria-current"] = "0", "step"
	}
	return a
}

// sheets returns the style sheets of the page.
func (u *Run) sheets() []string {
	if u.a.Scenario.FromFile() {
		return append(slices.Clip(steppingSheets), "tree.css", "file.css")
	}
	return steppingSheets
}

// lastChangesOnStage returns, by cell, the step that last changed it. The stage of a file knows
// that without comparing the views of all steps.
func (u *Run) lastChangesOnStage() map[string]int {
	last := map[string]int{}
	for _, node := range u.Stage().Scene.Nodes {
		for _, place := range node.Places {
			if len(place.Cells) == 1 {
				last[place.Cells[0]] = max(last[place.Cells[0]], place.Tree.Since)
			}
		}
	}
	return last
}

// menuChoices returns what the menu of settings offers. A file has its own above the stage.
func (u *Run) menuChoices() []engine.Switch {
	if s := u.a.Scenario; s.FromFile() && u.other == nil {
		return s.Switches
	}
	return u.a.Scenario.Choosable()
}

// isAlwaysDiagram reports whether the tab of steps has only the diagram. A short trace needs no
// table beside its list of steps.
func (u *Run) isAlwaysDiagram() bool {
	return !u.a.Scenario.Origin.CanBranch() && u.other == nil && u.trace.Len() > 0 && u.trace.Len() <= drawnSteps
}
