package band

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine/render/textwidth"
)

// halfStepX returns the horizontal position of step halves/2, from 0 to [Width]. It counts
// half steps because the colour changes midway between two steps.
func (b *Band) halfStepX(halves int) int {
	return min(max(0, halves*Width/max(1, 2*b.lastStep)), Width)
}

// edges returns where a stretch begins and ends, from 0 to [Width].
func (b *Band) edges(s stretch) (left, right int) {
	left, right = b.halfStepX(2*s.first-1), b.halfStepX(2*s.last+1)
	if b.startOf != nil {
		left, right = b.startOf(s.first), b.startOf(s.last+1)
	}
	if s.mood == moodFailed {
		left = min(left, right-2) // one step of a long run must stay visible
	}
	return left, right
}

// svgPath returns the SVG path data, such as "M0 5H250M750 5H1000", for all steps that have a
// mood, or "" if none has. One path for each mood keeps a long run small.
func (b *Band) svgPath(m mood) string {
	var path []byte
	for i, s := range b.stretches {
		left, right := b.edges(s)
		if i > 0 && b.stretches[i-1].mood == m && right-left > Width/20 {
			left++ // a gap shows where the label changes
		}
		if s.mood == m && right > left {
			path = fmt.Appendf(path, "M%d 5H%d", left, right)
		}
	}
	return string(path)
}

// A bandWord is a label on the band, such as "✓ converged". It is drawn at the left end of its stretch.
type bandWord struct {
	text, class string
	x           float64 // in percent
}

// endLabelWidth is the room for the label at the right end of a band.
const endLabelWidth = Width / 3

// words returns the labels to draw on the band. A stretch shows its word if the band is wide enough, and otherwise
// only its sign, if that fits. If several stretches have the same word, only the widest is labelled. "agree" is
// written only on a stretch that reaches the last step.
func (b *Band) words() (all []bandWord) {
	width := func(s stretch) int {
		left, right := b.edges(s)
		return right - left
	}
	lastX := Width
	if b.endLabel != "" {
		// Its own stretch may be one step wide. Without the label, an earlier one would seem to say how the run ends.
		lastX -= endLabelWidth
		need := (textwidth.Of(b.endLabel) + 0.4) * Width / endLabelWidth
		all = append(all, bandWord{b.endLabel, string(moodLag) + " at-end " + need.From(), 100})
	}
	worded := map[string]stretch{}
	for _, s := range b.stretches {
		if s.mood == moodAgree && s.last != b.lastStep {
			continue
		}
		if other, ok := worded[s.word()]; !ok || width(s) > width(other) {
			worded[s.word()] = s
		}
	}
	for _, s := range b.stretches {
		if worded[s.word()] != s {
			continue
		}
		left, right := b.edges(s)
		right = min(right, lastX)
		longer := textwidth.Widest + 1 // the band's width from which the word replaces the sign
		for _, text := range []string{s.word(), lookOf(s.mood).sign} {
			need := (textwidth.Of(text) + 0.4) * Width / textwidth.Em(max(1, right-left))
			if text != "" && need <= textwidth.Widest {
				class := strings.TrimSpace(string(s.mood) + " " + need.From())
				if longer <= textwidth.Widest {
					class += " " + longer.Below()
				}
				all = append(all, bandWord{text, class, float64(left) * 100 / Width})
				longer = need
			}
		}
	}
	return all
}

// screenReaderText returns the first few stretches of the band as sentences, such as "From step
// 0 the replicas agree. From step 4 the run has failed.".
func (b *Band) screenReaderText() string {
	const maxStretches = 8
	var sentences []string
	for _, s := range slices.CompactFunc(slices.Clone(b.stretches), func(a, b stretch) bool { return a.mood == b.mood }) {
		if len(sentences) == maxStretches {
			sentences = append(sentences, "And so on.")
			break
		}
		if s.mood != moodUnknown {
			sentences = append(sentences, fmt.Sprintf("From step %d %s.", s.first, lookOf(s.mood).means))
		}
	}
	if sentences != nil {
		return strings.Join(sentences, " ")
	}
	if b.isChecked {
		return "No step shows a failure."
	}
	return "Nothing is checked."
}
