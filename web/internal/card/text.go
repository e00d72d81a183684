package card

import (
	_ "embed"
	"image"
	"image/color"
	"strings"
	"sync"

	"golang.org/x/image/font"
	"golang.org/x/image/font/gofont/goregular"
	"golang.org/x/image/font/opentype"
	"golang.org/x/image/math/fixed"
)

// Two weights of the pages' typeface. static/LICENSES.md says how they were made.
var (
	//go:embed inter-regular.ttf
	interRegular []byte
	//go:embed inter-semibold.ttf
	interSemibold []byte
)

// typeface is one of the embedded fonts.
type typeface int

const (
	regular typeface = iota
	bold
	otherScripts // has the Greek and Cyrillic letters that a file may use
)

// smallest is the size that is still readable when a tracker shows the picture 800 pixels wide.
const smallest = 17

// A style says how a text looks.
type style struct {
	typeface typeface
	size     int
	colour   color.RGBA
}

func (s style) lineHeight() int { return s.size * 13 / 10 }

type faceKey struct {
	typeface typeface
	size     int
}

// parsedFonts holds the fonts. With sync.OnceValue, they would be linked into a static site's
// engine, too.
var parsedFonts struct {
	once  sync.Once
	fonts []*opentype.Font
}

func loadFonts() []*opentype.Font {
	parsedFonts.once.Do(func() {
		for _, ttf := range [][]byte{interRegular, interSemibold, goregular.TTF} {
			f, err := opentype.Parse(ttf)
			if err != nil {
				panic(err) // the fonts are embedded, so they are valid
			}
			parsedFonts.fonts = append(parsedFonts.fonts, f)
		}
	})
	return parsedFonts.fonts
}

func (p *pen) face(key faceKey) font.Face {
	if p.faces[key] == nil {
		made, err := opentype.NewFace(loadFonts()[key.typeface], &opentype.FaceOptions{Size: float64(key.size * density), DPI: 72})
		if err != nil {
			panic(err) // all sizes are constants of this package
		}
		p.faces[key] = made
	}
	return p.faces[key]
}

// glyphFallbacks replaces the signs that no font has.
var glyphFallbacks = strings.NewReplacer("‖", "||", "⋯", "…")

// setLine returns the width of a line that begins at x, y on its baseline, and draws it if draws is set.
func (p *pen) setLine(x, y int, s style, text string, draws bool) int {
	d := font.Drawer{Dst: p.img, Src: image.NewUniform(s.colour), Dot: fixed.P(x*density, y*density)}
	draws = draws && p.img != nil
	for _, r := range glyphFallbacks.Replace(text) {
		if r == '✕' {
			side := s.size * density * 2 / 3
			if left, base := d.Dot.X.Round()+side/12, d.Dot.Y.Round(); draws {
				p.fillCross(image.Rect(left, base-side, left+side, base), s.colour)
			}
			d.Dot.X += fixed.I(side + side/6)
			continue
		}
		d.Face = p.face(faceKey{s.typeface, s.size})
		advance, hasGlyph := d.Face.GlyphAdvance(r)
		if !hasGlyph {
			d.Face = p.face(faceKey{otherScripts, s.size})
			advance, _ = d.Face.GlyphAdvance(r)
		}
		if draws {
			d.DrawString(string(r))
		} else {
			d.Dot.X += advance
		}
	}
	return d.Dot.X.Ceil()/density - x
}

func (p *pen) measure(s style, text string) int { return p.setLine(0, 0, s, text, false) }

// shorten returns a text that fits the room, with an ellipsis if it has to be cut.
func (p *pen) shorten(room int, s style, text string) string {
	if p.measure(s, text) <= room {
		return text
	}
	runes := []rune(text)
	runes = runes[:min(len(runes), max(0, room)/3)] // no letter is narrower
	for len(runes) > 0 && p.measure(s, string(runes)+"…") > room {
		runes = runes[:len(runes)-1]
	}
	return strings.TrimSpace(string(runes)) + "…"
}

// drawLine draws one line with its top left corner at x, y, and returns its width.
func (p *pen) drawLine(x, y, room int, s style, text string) int {
	return p.setLine(x, y+s.size, s, p.shorten(room, s, text), true)
}

// drawCentred draws one line in the middle of the room that begins at x.
func (p *pen) drawCentred(x, y, room int, s style, text string) {
	text = p.shorten(room, s, text)
	p.drawLine(x+(room-p.measure(s, text))/2, y, room, s, text)
}

// drawParagraph draws a text in at most so many lines, and returns the y below it.
func (p *pen) drawParagraph(x, y, room, mostLines int, s style, text string) int {
	for _, line := range p.wrap(room, mostLines, s, text) {
		p.drawLine(x, y, room, s, line)
		y += s.lineHeight()
	}
	return y
}

// wrap breaks a text between its words. The last line has all that is left.
func (p *pen) wrap(room, mostLines int, s style, text string) (lines []string) {
	for word := range strings.FieldsSeq(text) {
		if n := len(lines) - 1; n >= 0 && (n+1 == mostLines || p.measure(s, lines[n]+" "+word) <= room) {
			lines[n] += " " + word
		} else {
			lines = append(lines, word)
		}
	}
	return lines
}

// twoLineWidth returns the least room in which a text takes two lines, with no word cut.
func (p *pen) twoLineWidth(s style, text string) int {
	words, least := strings.Fields(text), p.measure(s, text)
	for i := 1; i < len(words); i++ {
		if words[i-1] != "▲" { // a sign stays with its word
			least = min(least, max(p.measure(s, strings.Join(words[:i], " ")), p.measure(s, strings.Join(words[i:], " "))))
		}
	}
	return least
}
