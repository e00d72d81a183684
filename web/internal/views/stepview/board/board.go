package board

import (
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/render/diagram"
	"interleave/engine/report/assess"
	"interleave/engine/scene"
	"interleave/engine/traceinfo"
	"interleave/web/internal/controls"
	"interleave/web/internal/steprun"
	"interleave/web/internal/urls"
	"interleave/web/internal/views/stepview/question"
)

// Board is the drawing of one run, or of two side by side.
type Board struct {
	sides  []diagramSide
	legend templ.Component

	// Only for two runs:
	isFromFile    bool
	hasTables     bool // they have replicas, and not only cards
	hasDifference bool // a cell is marked, so the equal cells are pale
}

// diagramSide is the drawing of one run. In a comparison it also has a title.
type diagramSide struct {
	drawing  templ.Component
	signs    diagram.Signs
	rowWidth string          // see [diagram.Diagram.RowWidth]; both runs have the same columns
	caption  controls.Button // leads to this run alone
	outcome  runOutcome      // the zero value in a vote and for an opened file
	event    string          // of the step, in the words of the story
	status   string
	tone     assess.Tone // of the status
}

// nameClass returns the CSS class that gives a long name, as of mixed versions, smaller type.
func (s diagramSide) nameClass() string {
	const longestInLargeType = 22
	if len(s.caption.Label) > longestInLargeType {
		return "long-name"
	}
	return ""
}

// A runOutcome says how the whole of a compared run ends.
type runOutcome struct {
	label    string // a few words, after the sign
	sentence string
	tone     assess.Tone
}

// singleDiagram returns the diagram of a run that is shown alone.
func singleDiagram(drawing, legend templ.Component) Board {
	return Board{sides: []diagramSide{{drawing: drawing}}, legend: legend}
}

// diagramCopyAndOptions returns a copy of the diagram that the caller may change, and render options
// that add the version controls to its nodes.
func diagramCopyAndOptions(r *steprun.Run) (diagram.Diagram, diagram.Options) {
	o := diagram.Options{ID: strings.ReplaceAll(r.FormCommandPrefix(), ".", "-")}
	o.Head = func(n scene.Node) templ.Component { return nodeControls(newVersionControls(r, n.Key), nil) }
	o.Attrs = func(item scene.Item) templ.Attributes { return itemConditionAttributes(r, item) }
	if r.Addr().Display.Key != "" {
		o.Focus = func(key string) bool {
			cell, _ := r.CellAfter(key)
			return r.IsCellFollowed(cell)
		}
	}
	if !r.Offers(steprun.FeatureFuture) {
		o.Hide = func(key string) bool {
			cell, _ := r.CellAfter(key)
			return r.IsSpoiler(cell)
		}
	}
	return *r.Diagram(), o
}

// itemConditionAttributes returns the attributes that let a reader add the value of an item to a
// question.
func itemConditionAttributes(r *steprun.Run, item scene.Item) templ.Attributes {
	if len(item.Cells) == 0 {
		return nil
	}
	cell, ok := r.CellAfter(item.Cells[0])
	if !ok {
		return nil
	}
	return question.ConditionAttributes(question.EqualsCondition(r, item.Cells[0], cell))
}

// newLegend returns the page's legend. It explains the given symbols, which the diagram uses, and also
// the colours of the timeline and the labels on the next events.
func newLegend(runs []*steprun.Run, at steprun.Position, events []Event, drawn diagram.Signs) templ.Component {
	signs := drawn
	for _, r := range runs {
		band := r.Timeline().Band(at.LastDrawn())
		if !r.Offers(steprun.FeatureFuture) {
			band = band.Blind()
		}
		signs |= diagram.BandSigns(band)
	}
	var used []labelStyle
	for _, next := range events {
		for _, e := range []*Event{&next, next.Second} {
			if e == nil {
				continue
			}
			if style, ok := e.labelStyle(runs[0].Offers(steprun.FeatureVariables)); ok && !slices.Contains(used, style) {
				used = append(used, style)
			}
		}
	}
	if len(used) == 0 {
		return signs.Legend()
	}
	return templ.Join(signs.Legend(), labelLegend(used))
}

// shelfTitles returns the titles of the queues that a scene puts on shelves.
func shelfTitles(drawing scene.Scene) (titles []string) {
	for _, n := range drawing.Nodes {
		for _, p := range n.Places {
			if p.Shelf != nil && !slices.Contains(titles, p.Title) {
				titles = append(titles, p.Title)
			}
		}
	}
	return titles
}

// renderWithLegend renders the diagram of one run of a model.
func renderWithLegend(r *steprun.Run, at steprun.Position, next []Event, drawn *diagram.Diagram, o diagram.Options) Board {
	legend := newLegend([]*steprun.Run{r}, at, next, drawn.UsedSigns(o))
	return singleDiagram(drawn.Render(o), templ.Join(legend, shelfLegend(shelfTitles(drawn.Scene))))
}

// OfModel draws one run of a model.
func OfModel(r *steprun.Run, at steprun.Position, next []Event) Board {
	drawn, o := diagramCopyAndOptions(r)
	addEventButtons(r, next, &drawn, &o)
	return renderWithLegend(r, at, next, &drawn, o)
}

// OfChallenge draws the run of a player, who chooses either events or versions.
func OfChallenge(r *steprun.Run, at steprun.Position, next []Event) Board {
	drawn, o := diagramCopyAndOptions(r)
	if !r.Challenge().Mends() {
		o.Head = nil
		addEventButtons(r, next, &drawn, &o)
	}
	if urls.IsTask(r.Challenge()) {
		head := o.Head
		o.Head = func(n scene.Node) templ.Component { return templ.Join(patchedTag(isPatched(r, n.Key)), head(n)) }
	}
	return renderWithLegend(r, at, next, &drawn, o)
}

// OfFile draws one run of an opened file.
func OfFile(r *steprun.Run, next []Event, filter VariableFilter) Board {
	drawn, o := diagramCopyAndOptions(r)
	o.OmitsEdits = true
	o.Since = func(n int) templ.Component { return lastChangeLink(r.Addr().Step, n) }
	if traceinfo.Of(r.Addr().Scenario).Origin == traceinfo.OriginGraph {
		addEventButtons(r, next, &drawn, &o)
	}
	o.Tools = filter(r, &drawn)
	return singleDiagram(drawn.Render(o), diagram.TreeLegend(true))
}

// isPatched reports whether a component runs another version than in the task to cause the bug.
func isPatched(r *steprun.Run, component string) bool {
	bug, ok := urls.BugChallenge(r.Addr().Scenario)
	return ok && slices.ContainsFunc(r.Addr().Scenario.Switches, func(sw engine.Switch) bool {
		return sw.Component == component && !bug.Setup.Is(sw.Key, r.Setup().Get(sw.Key))
	})
}

// lastChangeClass returns the CSS classes of the link to step n, which last changed a value:
// "last", or from step 1000 on "last distant", which has more room.
func lastChangeClass(n int) string {
	if n >= 1000 {
		return "last distant"
	}
	return "last"
}

// Legend explains the signs that the page uses.
func (b Board) Legend() templ.Component { return b.legend }
