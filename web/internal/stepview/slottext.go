package stepview

import (
	"strings"

	"interleave/engine/stage"
)

// slotText is one of the alternative texts of a button. Its CSS class shows it only at the slot
// widths that it fits.
type slotText struct{ text, class string }

// slotTexts returns the wordings of an event's button, each with CSS classes for the widths at
// which it is shown: sentence, then its first clause and brief, where those are shorter. If
// hasThirdLine, the button has room to wrap further, so brief is used only at a smaller width.
func slotTexts(sentence, brief string, hasThirdLine bool) []slotText {
	clause := sentence
	for _, mark := range []string{": ", ", ", " ("} {
		if at := strings.Index(clause, mark); at > 0 && strings.Count(clause[:at], "(") == strings.Count(clause[:at], ")") {
			clause = clause[:at]
		}
	}
	texts, width := []slotText{{text: sentence}}, twoLineWidth(sentence)
	shorten := func(text string, below stage.Em) {
		if w := twoLineWidth(text); text != "" && below > narrowestSlot && w < below {
			last := &texts[len(texts)-1]
			last.class = strings.TrimSpace(last.class + " " + below.From())
			texts, width = append(texts, slotText{text, below.Below()}), w
		}
	}
	shorten(clause, width)
	if hasThirdLine {
		width *= clauseMinShare
	}
	shorten(brief, width)
	return texts
}

const (
	// narrowestSlot is the width below which controls.css lets slots wrap.
	narrowestSlot stage.Em = 6
	// twoRowSlots is the number of slots that controls.css lays out in two low rows on a laptop.
	twoRowSlots = 6
	// clauseMinShare is the share of its two-line width down to which a clause is still shown. The
	// brief text says much less, so wrapping to a third line is better.
	clauseMinShare = 0.78
)

// twoLineWidth estimates how wide an event's button must be to show text in at most two lines.
func twoLineWidth(text string) stage.Em {
	const (
		padding   = 0.7
		arrow     = 1.6 // with more padding, in a slot of at least arrowFrom
		arrowFrom = 11
		tightness = 0.86 // TextWidth errs on the wide side, and a slot has room for a third line
	)
	width := stage.TextWidth(text)
	for at, r := range text {
		if r == ' ' {
			width = min(width, max(stage.TextWidth(text[:at]), stage.TextWidth(text[at+1:])))
		}
	}
	if width = tightness*width + padding; width+arrow > arrowFrom {
		width += arrow
	}
	return width
}
