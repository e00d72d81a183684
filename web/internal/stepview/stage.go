package stepview

import (
	"strings"

	"github.com/a-h/templ"

	"interleave/engine/fix"
	"interleave/engine/scene"
	"interleave/engine/stage"
)

// Stage is the drawing of one run, or of two side by side.
type Stage struct {
	sides  []stageSide
	legend templ.Component
}

// stageSide is the drawing of one run. Of two, each has a head.
type stageSide struct {
	drawing templ.Component
	signs   stage.Signs
	caption button // leads to this run alone
	status  string
	tone    fix.Tone
}

// singleStage returns the stage of a run that is shown alone.
func singleStage(drawing, legend templ.Component) Stage {
	return Stage{sides: []stageSide{{drawing: drawing}}, legend: legend}
}

// Stage returns the drawing of the step that is shown.
func (u *Run) Stage() *stage.Stage {
	if u.drawn == nil {
		u.drawn = stage.New(u.a.Scenario, u.trace, u.a.Step, u.from)
	}
	return u.drawn
}

// controlledStage returns a copy of the stage that a builder may change, and its options.
func controlledStage(u *Run) (stage.Stage, stage.Options) {
	o := stage.Options{ID: strings.ReplaceAll(u.button(), ".", "-")}
	o.Head = func(n scene.Node) templ.Component { return newVersionControls(u, n.Key).render() }
	o.Attrs = func(item scene.Item) templ.Attributes { return askAttrs(u, item) }
	if u.a.Look.Key != "" {
		o.Focus = func(key string) bool {
			cell, _ := u.cellAfter(key)
			return u.follows(cell)
		}
	}
	return *u.Stage(), o
}

// askAttrs lets a reader put the value of an item into a question.
func askAttrs(u *Run, item scene.Item) templ.Attributes {
	if len(item.Cells) == 0 {
		return nil
	}
	cell, ok := u.cellAfter(item.Cells[0])
	if !ok {
		return nil
	}
	return asking(u.isCondition(item.Cells[0], cell))
}
