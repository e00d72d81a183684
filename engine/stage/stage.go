// Package stage renders the drawing of a state as HTML, for pages, lessons and exports.
//
// Begin with [New], which takes the [scene.Scene] that a model declares for one step of a run, and
// [Stage.Render], which turns it into markup. An [Annotator] adds the marks that need the whole run,
// and a [Band] is the coloured strip of a timeline.
//
// The markup goes with stage.css of package static. It has no inline styles and needs no script.
package stage

import (
	"cmp"
	"slices"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/engine/systems"
)

// Stage is one step of a run, ready to be rendered.
type Stage struct {
	Scene scene.Scene

	scenario *engine.Scenario
	before   scene.Scene // against which changes are marked
	initial  scene.Scene // the scene at the start, whose texts decide the widths at every step
	actor    string      // the component of the step's event
	routes   []route

	// Set by an Annotator:
	patchEffects []patchEffect // the most telling one first
	agreeing     []placeKey
	initialFocus
}

// Options says how a stage is rendered. The zero value gives the whole drawing without controls.
type Options struct {
	ID      string // the prefix of element IDs; each stage of a page needs its own
	Label   string // its name for a screen reader; empty: "the system"
	Compact bool   // only the essential places, without messages, as for a card

	// Focus selects cells, or whole nodes by their keys. Places that show none of them recede.
	Focus func(key string) bool
	// Beside selects cells that stay in front for comparison, where there is room for them.
	Beside func(key string) bool
	// Hide selects the cells whose values must not be given away.
	Hide func(key string) bool
	// Blank and BlankMark select what is not drawn, but keeps its room.
	Blank     func(scene.Node, scene.Place) bool
	BlankMark func(scene.Mark) bool
	// First is the key of the node that a small screen shows before the others. Without one, that
	// is the node with the harm. See [Annotator].
	First string
	// Apart selects the cells that have another value in a second run.
	Apart func(key string) bool
	// Twin is the drawing of that run. A place that it has is apart only if it looks different there.
	Twin scene.Scene

	// Head and Foot return the controls at the top and the bottom of a node. They may return nil.
	Head, Foot func(scene.Node) templ.Component
	// Attrs returns more attributes for the element of an item.
	Attrs func(scene.Item) templ.Attributes

	// Tools returns the controls of a place with a tree, and Since the link to the step that last
	// changed a value in it.
	Tools func(scene.Place) templ.Component
	Since func(step int) templ.Component
	// OmitsEdits is for a page that lists the changes of the step itself. See [Edits].
	OmitsEdits bool
}

// New returns the stage of a step of a run, with what has changed since an earlier step marked. The
// trace should be that of [interleave/engine/analysis], so that the harm is marked where the
// verdict says so.
func New(s *engine.Scenario, t engine.Trace, step, since int) *Stage {
	st := &Stage{Scene: flaggedSceneAt(t, step), scenario: s}
	st.before = st.Scene
	if since != step {
		st.before = sceneAt(t, since)
	}
	if st.initial = st.before; since > 0 && !hasTrees(st.Scene) {
		st.initial = sceneAt(t, 0)
	}
	if now := t.Steps[step]; step > since && step > 0 && now.Happened() {
		st.actor, st.routes = t.Event(step).Component, groupMessagesByRoute(t.Passages(step))
	}
	st.addSceneArrows()
	return st
}

// Sample returns a stage that belongs to no run, on which a node has just acted.
func Sample(before, after scene.Scene, actor string) *Stage {
	return &Stage{Scene: after, before: before, initial: before, actor: actor, scenario: &engine.Scenario{}}
}

// sceneAt returns the scene that the model declares, or else one derived from its panels.
func sceneAt(t engine.Trace, step int) scene.Scene {
	if declared, ok := t.Scene(step); ok {
		return declared
	}
	return sceneFromView(t.View(step))
}

// flaggedSceneAt is like sceneAt, but flags the harm if the model does not.
func flaggedSceneAt(t engine.Trace, step int) scene.Scene {
	drawing := sceneAt(t, step)
	if !drawing.HasFlag(scene.Harm) {
		flagBrokenCells(drawing, t.Steps[step].Verdicts)
	}
	return drawing
}

// flagBrokenCells marks as the harm whatever shows a cell of a broken rule.
func flagBrokenCells(drawing scene.Scene, verdicts []engine.Verdict) {
	var cells []string
	for _, v := range verdicts {
		if v.Defect() {
			cells = append(cells, v.Cells...)
		}
	}
	if len(cells) == 0 {
		return
	}
	isHarmed := func(key string) bool { return slices.Contains(cells, key) }
	for _, node := range drawing.Nodes {
		for _, place := range node.Places {
			for i, item := range place.Items {
				place.Items[i].Flag = cmp.Or(item.Flag, scene.Harm.If(selectsAny(isHarmed, place.Cells) || selectsAny(isHarmed, item.Cells)))
			}
			for i, mark := range place.Marks {
				place.Marks[i].Flag = cmp.Or(mark.Flag, scene.Harm.If(selectsAny(isHarmed, mark.Cells)))
			}
		}
	}
}

// selectsAny reports whether a selector, which may be nil, selects one of the keys.
func selectsAny(selector func(string) bool, keys []string) bool {
	return selector != nil && slices.ContainsFunc(keys, selector)
}

// Cut returns a stage with a part of the drawing. If the stage marks changes, cut must choose the
// same places in every state.
func (s *Stage) Cut(cut func(scene.Scene) scene.Scene) *Stage {
	part := *s
	part.Scene, part.before = cut(s.Scene), cut(s.before)
	return &part
}

// Render returns the drawing.
func (s *Stage) Render(o Options) templ.Component {
	return newRenderer(s, o).stage(newLayout(s.Scene.Nodes))
}

// Define returns the glossary's sentence for a term of a scenario, or "".
func Define(s *engine.Scenario, term string) string {
	if term == "" {
		return ""
	}
	found, _ := systems.Of(s).Term(term)
	return found.Means
}
