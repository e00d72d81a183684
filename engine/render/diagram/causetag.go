package diagram

import (
	"interleave/engine/render/textwidth"
	"interleave/engine/scene"
)

// causeTagWidth is the width of "▲ cause:", with the gap after it.
const causeTagWidth textwidth.Em = 4.6

// A causeTag has the CSS classes of the sign in the cell of the cause, and of the word after that sign.
type causeTag struct{ class, wordClass string }

func (item shownItem) isTheCause() bool { return item.isBadge && item.Flag == scene.Cause }

// causeTags returns the variants of the tag of an item. The cells of two compared runs are low, but never lose the
// word "cause": if it has room neither beside the text nor above it, the tag stands on the cell's upper edge.
func (r *renderer) causeTags(item shownItem, shape scene.Shape) []causeTag {
	if !item.isTheCause() || !r.isCompared() || shape == scene.Queue || shape == scene.BigValue {
		return item.causeTags(shape)
	}
	need := causeTagWidth + textwidth.Of(item.Text)
	if item.Sub == "" { // the text may take the second line
		need = max(causeTagWidth, textwidth.Of(item.Text))
	}
	return []causeTag{{"cause-tag " + need.From(), ""}, {"cause-tag or-on-edge " + need.Below(), ""}}
}

// causeTags returns the variants of the "▲ cause:" tag for an item in a place of the given shape. The browser shows
// the variant that fits. It returns nil unless the item is the cause.
func (item shownItem) causeTags(shape scene.Shape) []causeTag {
	const shortText textwidth.Em = 2.5
	text := textwidth.Of(item.Text)
	switch {
	case !item.isTheCause():
		return nil
	case shape == scene.Queue:
		return []causeTag{{"cause-tag", (causeTagWidth + text + restWidth).From()}}
	case shape == scene.BigValue:
		return []causeTag{{"cause-tag", (causeTagWidth + shortText + textwidth.Wrapped(laterSectionLines, item.Sub) + 2*cellPadding).From()}}
	case item.Sub == "" && item.hasRoomAbove:
		return []causeTag{{"cause-tag above", ""}, {"cause-tag in-low-cell", causeTagWidth.From()}}
	case item.Sub == "": // the text may take the second line
		return []causeTag{{"cause-tag", max(causeTagWidth, text).From()}}
	}
	word := (causeTagWidth + 0.9*text).From()
	if text <= shortText {
		return []causeTag{{"cause-tag", word}}
	}
	stacked := 0.9 * max(text, textwidth.Of(item.Sub))
	return []causeTag{{"cause-tag above " + stacked.From(), ""}, {"cause-tag " + stacked.Below(), word}}
}
