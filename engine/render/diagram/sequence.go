package diagram

import (
	"reflect"
	"slices"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/scene"
)

// A Sequence makes the diagrams of many steps of one run. A step of an opened file changes few of its values, so the
// sequence reuses the scene and the markup of the step before. It is not safe for concurrent use.
type Sequence struct {
	scenario *engine.Scenario
	trace    engine.Trace
	last     *Diagram
	lastStep int
	render   func(templ.Component) string
	trees    map[placeKey]renderedTree
}

// A renderedTree is a place with a tree, and its markup.
type renderedTree struct {
	place  scene.Place
	markup templ.Component
}

// NewSequence returns the sequence for a run. render returns the markup of a component.
func NewSequence(s *engine.Scenario, t engine.Trace, render func(templ.Component) string) *Sequence {
	return &Sequence{scenario: s, trace: t, render: render, trees: map[placeKey]renderedTree{}}
}

// At returns the same as [New] does for a step and the step before it.
func (s *Sequence) At(step int) *Diagram {
	since := max(0, step-1)
	// The scene of a model is flagged in place, so it cannot serve as an earlier scene.
	if !s.scenario.FromFile() {
		return New(s.scenario, s.trace, step, since)
	}
	if s.last != nil && s.lastStep == step-1 {
		s.last = newSince(s.scenario, s.trace, step, since, s.last.Scene)
	} else {
		s.last = New(s.scenario, s.trace, step, since)
	}
	s.lastStep = step
	s.last.sequence = s
	return s.last
}

// reusedTreePlace is like treePlace, but reuses the markup of a [Sequence] if the place has not changed.
func (r *renderer) reusedTreePlace(n scene.Node, p scene.Place) templ.Component {
	dependsOnOptions := r.Tools != nil || r.Since != nil || r.Attrs != nil || r.Apart != nil || r.Focus != nil
	if r.sequence == nil || dependsOnOptions {
		return r.treePlace(p)
	}
	key := placeKeyOf(n, p)
	known, isKnown := r.sequence.trees[key]
	if !isKnown || !rendersAlike(known.place, p) {
		known = renderedTree{p, templ.Raw(r.sequence.render(r.treePlace(p)))}
		r.sequence.trees[key] = known
	}
	return known.markup
}

// rendersAlike reports whether treePlace renders two places with the same key alike.
func rendersAlike(a, b scene.Place) bool {
	hasSameCaption := a.Title == b.Title && a.Hint == b.Hint
	return hasSameCaption && a.Essential == b.Essential && slices.Equal(a.Cells, b.Cells) && reflect.DeepEqual(a.Tree, b.Tree)
}
