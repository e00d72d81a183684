package card

import (
	"image"
	"image/color"
	"image/draw"
	"strings"
	"sync"

	"golang.org/x/image/font"
	"golang.org/x/image/font/gofont/gobold"
	"golang.org/x/image/font/gofont/goregular"
	"golang.org/x/image/font/opentype"
	"golang.org/x/image/math/fixed"
)

// face is one of the embedded typefaces.
type face int

const (
	regular face = iota
	bold
)

// parsedFonts holds the fonts. With sync.OnceValue, they would be linked into a static site's
// engine, too.
var parsedFonts struct {
	once  sync.Once
	fonts []*opentype.Font
}

func loadFonts() []*opentype.Font {
	parsedFonts.once.Do(func() {
		for _, ttf := range [][]byte{goregular.TTF, gobold.TTF} {
			f, err := opentype.Parse(ttf)
			if err != nil {
				panic(err) // the fonts are embedded, so they are valid
			}
			parsedFonts.fonts = append(parsedFonts.fonts, f)
		}
	})
	return parsedFonts.fonts
}

// pen draws on a picture.
type pen struct {
	img   *image.RGBA
	faces map[[2]int]font.Face // by typeface and size; a face is not safe for concurrent use
}

func (p *pen) fontFace(f face, size int) font.Face {
	key := [2]int{int(f), size}
	if p.faces[key] == nil {
		made, err := opentype.NewFace(loadFonts()[f], &opentype.FaceOptions{Size: float64(size), DPI: 72, Hinting: font.HintingFull})
		if err != nil {
			panic(err) // all sizes are constants of this package
		}
		p.faces[key] = made
	}
	return p.faces[key]
}

// glyphFallbacks replaces the signs that the fonts lack.
var glyphFallbacks = strings.NewReplacer("✕", "×", "✓", "√", "▲", "!", "‖", "||", "⋯", "…")

// drawText draws a line that begins at x with its baseline at y, and returns its width. It cuts a
// line that is wider than room, and adds an ellipsis.
func (p *pen) drawText(x, y, room int, f face, size int, c color.Color, text string) int {
	d := font.Drawer{Dst: p.img, Src: image.NewUniform(c), Face: p.fontFace(f, size), Dot: fixed.P(x, y)}
	text = glyphFallbacks.Replace(text)
	if d.MeasureString(text).Ceil() > room {
		runes := []rune(text)
		for len(runes) > 0 && d.MeasureString(string(runes)+"…").Ceil() > room {
			runes = runes[:len(runes)-1]
		}
		text = strings.TrimSpace(string(runes)) + "…"
	}
	d.DrawString(text)
	return d.Dot.X.Ceil() - x
}

// drawFitted is like drawText, but uses smaller type before it cuts a line.
func (p *pen) drawFitted(x, y, room int, f face, size int, c color.Color, text string) int {
	const smallest = 13
	for size > smallest && font.MeasureString(p.fontFace(f, size), glyphFallbacks.Replace(text)).Ceil() > room {
		size--
	}
	return p.drawText(x, y, room, f, size, c, text)
}

// wrapText breaks a text between its words.
func (p *pen) wrapText(text string, room int, f face, size int) []string {
	var all []string
	for _, word := range strings.Fields(glyphFallbacks.Replace(text)) {
		n := len(all) - 1
		if n >= 0 && font.MeasureString(p.fontFace(f, size), all[n]+" "+word).Ceil() <= room {
			all[n] += " " + word
			continue
		}
		all = append(all, word)
	}
	return all
}

func (p *pen) fillRect(x, y, wide, high int, c color.Color) {
	draw.Draw(p.img, image.Rect(x, y, x+wide, y+high), image.NewUniform(c), image.Point{}, draw.Src)
}

// drawFrame draws a rectangle with a border.
func (p *pen) drawFrame(x, y, wide, high, edge int, line, fill color.Color) {
	p.fillRect(x, y, wide, high, line)
	p.fillRect(x+edge, y+edge, wide-2*edge, high-2*edge, fill)
}
