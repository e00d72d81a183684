package compare

import "interleave/engine"

// Patch returns the setup and the label of [Counterpart]. The label is empty if there is none.
//
// Deprecated: Use [Counterpart], which says by a type which setup it is.
func Patch(of engine.Setup) (other engine.Setup, label string) {
	a := Counterpart(of)
	return a.Setup, a.Label
}
