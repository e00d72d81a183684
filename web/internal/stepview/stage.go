package stepview

import (
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/fix"
	"interleave/engine/scene"
	"interleave/engine/stage"
	"interleave/engine/walk"
	"interleave/web/internal/places"
)

// Stage is the drawing of one run, or of two side by side.
type Stage struct {
	sides  []stageSide
	legend templ.Component

	// Only for two runs:
	isFromFile    bool
	hasTables     bool // they have replicas, and not only cards
	hasDifference bool // a cell is marked, so the equal cells are pale
}

// stageSide is the drawing of one run. In a comparison it also has a title.
type stageSide struct {
	drawing templ.Component
	signs   stage.Signs
	caption button     // leads to this run alone
	outcome runOutcome // the zero value in a vote and for an opened file
	event   string     // of the step, in the words of the story
	status  string
	tone    fix.Tone // of the status
}

// nameClass returns the CSS class that gives a long name, as of mixed versions, smaller type.
func (s stageSide) nameClass() string {
	const longestInLargeType = 22
	if len(s.caption.label) > longestInLargeType {
		return "long-name"
	}
	return ""
}

// A runOutcome says how the whole of a compared run ends.
type runOutcome struct {
	label    string // a few words, after the sign
	sentence string
	tone     fix.Tone
}

// singleStage returns the stage of a run that is shown alone.
func singleStage(drawing, legend templ.Component) Stage {
	return Stage{sides: []stageSide{{drawing: drawing}}, legend: legend}
}

// Stage returns the drawing of the step that is shown, with its outcome.
func (r *Run) Stage() *stage.Stage {
	if r.cachedStage != nil {
		return r.cachedStage
	}
	drawn := stage.New(r.addr.Scenario, r.trace, r.addr.Step, r.beforeStep)
	switch {
	case r.offers(withAccount|withFuture) || places.IsPatchTask(r.challenge):
		r.tryModelCall(func() { stage.NewAnnotator(r.account).Annotate(drawn, r.addr.Step) })
	case r.offers(withAccount):
		drawn.Judge(r.forecast.At(r.addr.Step))
	}
	if r.challenge.IsTask() && r.challenge.Name != engine.FirstTaskName { // a walkthrough's task omits what its chapters omit
		drawn = drawn.Cut(walk.WithoutOmitted(r.addr.Scenario))
	}
	r.cachedStage = drawn
	return drawn
}

// stageCopyAndOptions returns a copy of the stage that the caller may change, and render options
// that add the version controls to its nodes.
func stageCopyAndOptions(r *Run) (stage.Stage, stage.Options) {
	o := stage.Options{ID: strings.ReplaceAll(r.formCommandPrefix(), ".", "-")}
	o.Head = func(n scene.Node) templ.Component { return nodeControls(newVersionControls(r, n.Key), nil) }
	o.Attrs = func(item scene.Item) templ.Attributes { return itemConditionAttributes(r, item) }
	if r.addr.Look.Key != "" {
		o.Focus = func(key string) bool {
			cell, _ := r.cellAfter(key)
			return r.isCellFollowed(cell)
		}
	}
	if !r.offers(withFuture) {
		o.Hide = func(key string) bool {
			cell, _ := r.cellAfter(key)
			return r.isSpoiler(cell)
		}
	}
	return *r.Stage(), o
}

// itemConditionAttributes returns the attributes that let a reader add the value of an item to a
// question.
func itemConditionAttributes(r *Run, item scene.Item) templ.Attributes {
	if len(item.Cells) == 0 {
		return nil
	}
	cell, ok := r.cellAfter(item.Cells[0])
	if !ok {
		return nil
	}
	return conditionAttributes(r.equalsCondition(item.Cells[0], cell))
}

// legend returns the page's legend. It explains the given symbols, which the stage uses, and also
// the colours of the timeline and the labels on the next events.
func (p *Page) legend(drawn stage.Signs) templ.Component {
	signs := drawn
	for _, r := range p.Runs {
		band := r.timeline().Band(p.position.lastDrawn())
		if !r.offers(withFuture) {
			band = band.Blind()
		}
		signs |= band.Signs()
	}
	var used []labelStyle
	for _, next := range p.Next {
		for _, e := range []*Event{&next, next.Second} {
			if e == nil {
				continue
			}
			if style, ok := e.labelStyle(p.Run.offers(withVariables)); ok && !slices.Contains(used, style) {
				used = append(used, style)
			}
		}
	}
	if len(used) == 0 {
		return signs.Legend()
	}
	return templ.Join(signs.Legend(), labelLegend(used))
}
