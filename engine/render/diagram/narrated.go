package diagram

import (
	"interleave/engine/render/textwidth"
	"interleave/engine/scene"
)

// The CSS classes of places that a chapter does not discuss, and of places that the walkthrough has not introduced yet.
const (
	recededClass      = "is-receded"
	unintroducedClass = "is-unintroduced"
)

// isNarrated reports whether the diagram belongs to a walkthrough's chapter.
func (r *renderer) isNarrated() bool { return r.Discussed != nil }

// narrationClass returns one CSS class for the given places of n. It is "" if the chapter discusses any of them,
// unintroducedClass if all are blank, and otherwise recededClass.
func (r *renderer) narrationClass(n scene.Node, places ...scene.Place) string {
	if !r.isNarrated() || len(places) == 0 {
		return ""
	}
	class := unintroducedClass
	for _, p := range places {
		if r.isBlankedByOptions(n, p) {
			continue
		}
		if r.Discussed(p) {
			return ""
		}
		class = recededClass
	}
	return class
}

// columnNarrationClass returns the CSS class that the places of a column have together.
func (r *renderer) columnNarrationClass(t *table, c *column) string {
	for _, row := range t.rowsIn([]*column{c}) {
		if class := r.narrationClass(t.replicas[row], *c.places[row]); class != unintroducedClass {
			return class
		}
	}
	return unintroducedClass
}

// maxNarrowRow is the planned width up to which a row would become a few wide slabs if it filled a chapter's pane.
const maxNarrowRow textwidth.Em = 22

// narratedShapeClass returns the CSS classes by which narrated.css places a chapter's table. t may be nil.
func (r *renderer) narratedShapeClass(t *shownTable) string {
	if !r.isNarrated() || t == nil {
		return ""
	}
	isNarrow := r.Large && widthOf(t.first) <= maxNarrowRow
	hasGutter := len(r.Scene.Nodes) > 1
	return joinClasses(textIf(hasGutter, "has-gutter"), textIf(isNarrow, "is-narrow"))
}
