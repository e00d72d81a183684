package spacetime

import (
	"strings"
)

// fontSize is the size of the smallest text, in pixels.
const fontSize = 11

// estimateTextWidth returns the width in pixels of a text of fontSize in the widest of the usual
// sans-serif faces. It errs on the wide side, so that labels do not collide.
func estimateTextWidth(text string) int {
	w := 0 // thousandths of the size
	for _, r := range text {
		switch {
		case strings.ContainsRune("ijl.,:;'|! ", r):
			w += 330
		case strings.ContainsRune("frt()-/I", r):
			w += 420
		case strings.ContainsRune("mwMW@%→", r):
			w += 960
		case r >= 'A' && r <= 'Z':
			w += 720
		default:
			w += 620
		}
	}
	return (w*fontSize + 999) / 1000
}

// label returns the text beside the step's dot. It is cut, because a log may have a whole stack trace there.
func (s Step) label() string {
	const maxLetters = 100
	letters := 0
	for i := range s.Brief {
		letters++
		if letters > maxLetters {
			return s.Brief[:i] + "…"
		}
	}
	return s.Brief
}

// wrapText breaks a text between its words into lines of at most width pixels. A word that is wider
// has a line of its own.
func wrapText(text string, width int) []string {
	var lines []string
	for _, word := range strings.Fields(text) {
		if n := len(lines); n > 0 && estimateTextWidth(lines[n-1]+" "+word) <= width {
			lines[n-1] += " " + word
			continue
		}
		lines = append(lines, word)
	}
	return lines
}

// columnWidth returns the width that a column needs so that every label fits into two lines.
func (d Diagram) columnWidth() int {
	const narrow, gap = 40, 6
	w := narrow
	for _, s := range d.Steps {
		label := s.label()
		for len(wrapText(label, w-gap)) > 2 {
			w += 4
		}
		for _, word := range strings.Fields(label) {
			w = max(w, estimateTextWidth(word)+gap)
		}
	}
	return w
}
