// Package judge gives the boxes of a page their final signs. Package analysis judges each version by one run and its
// searches. This package also knows Check's table, so it can tell when a ✓ for mixed versions would mislead.
//
// Begin with [Boxes]. failingorder.go and partial.go each have one of its two rules.
package judge

import "interleave/engine/analysis"

// These are the places of two boxes in an [analysis.Guide]. Only a run with mixed versions has a box of its own.
const (
	unpatchedBox = 0
	ownBox       = 2
)

// Boxes returns the box of each version of a run. They say how the run ends if givesEndings is set, and otherwise what
// can still happen. If the run's own versions pass only by luck, other is a run in which they fail. Otherwise it is nil.
func Boxes(account *analysis.Account, givesEndings bool) (guide *analysis.Guide, other *FailingOrder) {
	guide = account.Judge(givesEndings)
	if !IsMixed(guide) {
		return guide, nil
	}
	if looksLikeCure(guide) {
		other = findFailingOrder(account)
	}
	if other == nil { // otherwise a warning replaces the ✓
		withholdPartialTick(account, guide)
	}
	return guide, other
}

// IsMixed reports whether the versions of a guide's run are neither all unpatched nor all patched.
func IsMixed(guide *analysis.Guide) bool { return len(guide.Boxes) > ownBox }
