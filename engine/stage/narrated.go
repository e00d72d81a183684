package stage

import "interleave/engine/scene"

// The CSS classes of what a chapter does not discuss, and of what its lesson has not come to yet.
const (
	recededClass      = "is-receded"
	unintroducedClass = "is-unintroduced"
)

// isNarrated reports whether the stage is the picture of a lesson.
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
