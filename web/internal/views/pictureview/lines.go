package pictureview

import (
	"fmt"
	"slices"
	"sort"
	"strings"
)

// A file may have text of any length, in any script. This file fits it into lines, so that different texts
// never look equal.

// maxLineLetters is more than any line has room for, so no more letters are measured.
const maxLineLetters = 400

// standInNote explains what [pen.drawable] writes.
const standInNote = "A number in ‹ › stands for letters that this picture cannot draw."

// signFallbacks replaces our own signs that no font has.
var signFallbacks = strings.NewReplacer("‖", "||", "⋯", "…", "⟨", "<", "⟩", ">", "\n", " ", "\t", " ", "\r", " ")

// drawable replaces each run of letters that no font has by a number, such as ‹1›. Equal runs get equal numbers.
func (p *pen) drawable(text string) string {
	text = signFallbacks.Replace(text)
	var b strings.Builder
	for {
		start := strings.IndexFunc(text, func(r rune) bool { return !p.canDraw(r) })
		if start < 0 {
			return b.String() + text
		}
		end := len(text)
		if n := strings.IndexFunc(text[start:], p.canDraw); n >= 0 {
			end = start + n
		}
		missing := text[start:end]
		if p.standIns[missing] == 0 {
			p.standIns[missing] = len(p.standIns) + 1
		}
		fmt.Fprintf(&b, "%s‹%d›", text[:start], p.standIns[missing])
		text = text[end:]
	}
}

func (p *pen) canDraw(r rune) bool {
	has := func(t typeface) bool {
		_, ok := p.face(faceKey{t, smallest}).GlyphAdvance(r)
		return ok
	}
	isPrintableASCII := ' ' <= r && r <= '~'
	return isPrintableASCII || r == '✕' || has(regular) || has(otherScripts)
}

// firstLetters returns the first maxLineLetters letters of a text.
func firstLetters(text string) string { return fmt.Sprintf("%.*s", maxLineLetters, text) }

func (p *pen) measure(s style, text string) int {
	return p.setLine(0, 0, s, p.drawable(firstLetters(text)), false)
}

// shorten returns a text that fits the width, with an ellipsis if it has to be cut. If another text was cut to the
// same letters, this one gets a number.
func (p *pen) shorten(width int, s style, text string) string {
	whole := p.drawable(text)
	if p.measure(s, whole) <= width {
		return whole
	}
	short := p.cut(width, s, whole, "…")
	if !slices.Contains(p.cutTexts[short], whole) {
		p.cutTexts[short] = append(p.cutTexts[short], whole)
	}
	if i := slices.Index(p.cutTexts[short], whole); i > 0 {
		return p.cut(width, s, whole, fmt.Sprint("… #", i+1))
	}
	return short
}

// cut returns the longest beginning of a text that fits the width together with a suffix.
func (p *pen) cut(width int, s style, text, suffix string) string {
	letters := []rune(firstLetters(text))
	fitting := sort.Search(len(letters), func(n int) bool { return p.measure(s, string(letters[:n+1])+suffix) > width })
	return strings.TrimSpace(string(letters[:fitting])) + suffix
}

// drawLine draws one line with its top left corner at x, y, and returns its width.
func (p *pen) drawLine(x, y, width int, s style, text string) int {
	return p.setLine(x, y+s.size, s, p.shorten(width, s, text), true)
}

// drawCentred draws one line in the middle of the width that begins at x.
func (p *pen) drawCentred(x, y, width int, s style, text string) {
	text = p.shorten(width, s, text)
	p.setLine(x+(width-p.measure(s, text))/2, y+s.size, s, text, true)
}

// drawParagraph draws a text in at most mostLines lines, and returns the y below it.
func (p *pen) drawParagraph(x, y, width, mostLines int, s style, text string) int {
	for _, line := range p.wrap(width, mostLines, s, text) {
		p.drawLine(x, y, width, s, line)
		y += s.lineHeight()
	}
	return y
}

// wrap breaks a text between its words. The last line has all that is left.
func (p *pen) wrap(width, mostLines int, s style, text string) (lines []string) {
	words := strings.Fields(text)
	for i, word := range words {
		switch last := len(lines) - 1; {
		case last >= 0 && p.measure(s, lines[last]+" "+word) <= width:
			lines[last] += " " + word
		case len(lines) == mostLines:
			lines[last] += " " + strings.Join(words[i:], " ")
			return lines
		default:
			lines = append(lines, word)
		}
	}
	return lines
}

// twoLineWidth returns the least width in which a text takes two lines, with no word cut.
func (p *pen) twoLineWidth(s style, text string) int {
	words := strings.Fields(firstLetters(text))
	least := p.measure(s, text)
	for i := 1; i < len(words); i++ {
		if !strings.Contains("▲✕✓↺+", words[i-1]) { // a sign stays with its word
			least = min(least, max(p.measure(s, strings.Join(words[:i], " ")), p.measure(s, strings.Join(words[i:], " "))))
		}
	}
	return least
}
