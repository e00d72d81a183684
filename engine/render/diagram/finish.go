package diagram

import (
	"math"
	"slices"
	"strings"

	"interleave/engine/render/textwidth"
)

// finishRow uses spare room to make a row easier to read: it adds tiles, shortens heads, and gives signs a
// line of their own. It runs after the columns and the fold are chosen, so it never drops a column or closes the fold.
func (r *renderer) finishRow(t *shownTable) {
	if r.isNarrated() {
		r.chooseTiles(t.first)
		return
	}
	if !r.layout.hasButtons {
		return
	}
	isSlim := r.layout.is(slimLayout)
	if isSlim {
		r.chooseTiles(t.first)
	}
	hasSpareLine := isSlim || r.heightWithFold(t)+lineHeight <= lowWindowHeight // a slim box can give up a line
	for _, c := range t.first {
		c.hasShortNames = sharesSubject(c.slotNames)
		if hasSpareLine && c.isCompared && c.hasHeads() {
			c.hasSignLine = true
		}
	}
}

// widenConstants widens the columns of a chapter's row until their longest words, such as LEADER_AND_NOT_READY, fit
// on one line, as far as the row has room. It returns the width that it has added.
func (r *renderer) widenConstants(row []*column) (added textwidth.Em) {
	if !r.isNarrated() {
		return 0
	}
	spare := r.layout.width - widthOf(row)
	for _, c := range slices.Backward(row) {
		more := textwidth.Em(math.Ceil(float64(c.extent.longestWord+cellPadding+columnGap))) - c.width
		if c.isSingleValue() && 0 < more && more <= spare-added {
			c.width += more
			added += more
		}
	}
	return added
}

// sharesSubject reports whether all names end in the same short identifier, as "snapshot of b" and "bucket b" do, and
// their first words alone tell them apart.
func sharesSubject(names []string) bool {
	const longestIdentifier = 2
	var firsts, lasts []string
	for _, name := range names {
		words := strings.Fields(name)
		if len(words) < 2 || slices.Contains(firsts, words[0]) {
			return false
		}
		firsts = append(firsts, words[0])
		lasts = append(lasts, words[len(words)-1])
	}
	return len(names) > 1 && len(slices.Compact(lasts)) == 1 && len(lasts[0]) <= longestIdentifier
}

// mayListButtons reports whether a window of the usual height has room to show each node's buttons as a list.
// list.css then checks the height of the actual window.
func (r *renderer) mayListButtons(t *shownTable) bool {
	if !r.layout.is(slimLayout) || len(t.replicas) != 2 || len(r.cards()) > 0 {
		return false
	}
	if r.layout.variant == gridLayout.variant {
		return false
	}
	hasSentences := slices.ContainsFunc(t.first, func(c *column) bool { return c.hasSentences })
	isOpen := t.fold.startsOpen && t.fold.hasLinkOnLaptop()
	return !isOpen && !r.hasOtherVersions && !hasSentences
}
