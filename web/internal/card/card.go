// Package card draws the picture that a chat or a tracker shows of a link: the state of a
// step page, without a browser.
package card

import (
	"bytes"
	"image"
	"image/color"
	"image/png"
	"strings"

	"golang.org/x/image/font"

	"interleave/engine"
	"interleave/web/internal/stepview"
)

// The size that those who show such pictures ask for, in pixels.
const (
	Width  = 1200
	Height = 630

	margin = 40
)

var (
	white = color.RGBA{255, 255, 255, 255}
	paper = color.RGBA{245, 246, 248, 255}
	ink   = color.RGBA{23, 28, 35, 255}
	dim   = color.RGBA{84, 93, 107, 255}
	line  = color.RGBA{130, 140, 154, 255}
	fill  = color.RGBA{211, 218, 230, 255}
	red   = color.RGBA{163, 36, 26, 255}
	blush = color.RGBA{253, 236, 234, 255}
)

// tones are the colours of a verdict: of the text, and behind it.
var tones = map[string][2]color.RGBA{
	"":     {ink, fill},
	"bad":  {red, blush},
	"warn": {{125, 81, 0, 255}, {255, 245, 223, 255}},
	"ok":   {{10, 100, 71, 255}, {232, 246, 240, 255}},
	"asks": {{43, 85, 207, 255}, {233, 239, 254, 255}},
}

// Draw renders the state of a step page as a PNG.
func Draw(s stepview.Page) ([]byte, error) {
	p := &pen{image.NewRGBA(image.Rect(0, 0, Width, Height)), map[[2]int]font.Face{}}
	p.fillRect(0, 0, Width, Height, paper)
	p.fillRect(0, 0, Width, 76, white)
	x := margin + p.drawText(margin, 50, Width, bold, 30, ink, s.Setup().Scenario().Issue) + 14
	p.drawText(x, 50, Width-margin-x, regular, 28, dim, s.Heading())
	y := p.drawVerdict(76, s.Verdict)
	if len(s.Matrices) > 0 {
		y = p.drawMatrix(y+18, s.Matrices[0])
	}
	for _, b := range s.Boards {
		if len(b.Panels) > 1 {
			y = p.drawBoard(y+18, b)
		}
	}
	var b bytes.Buffer
	err := png.Encode(&b, p.img)
	return b.Bytes(), err
}

// drawVerdict draws the headline in at most three lines, and returns the y below it.
func (p *pen) drawVerdict(y int, v stepview.Verdict) int {
	const most, high, size = 3, 36, 28
	c := tones[v.Tone]
	lines := p.wrapText(v.Mark+" "+v.Key+" "+v.More, Width-2*margin, bold, size)
	if len(lines) > most {
		lines = append(lines[:most-1], strings.Join(lines[most-1:], " "))
	}
	p.fillRect(0, y, Width, len(lines)*high+22, c[1])
	for i, text := range lines {
		p.drawText(margin, y+38+i*high, Width-2*margin, bold, size, c[0], text)
	}
	return y + len(lines)*high + 22
}

// drawMatrix draws values by position, with a row for each replica.
func (p *pen) drawMatrix(y int, m stepview.Matrix) int {
	const names, high, gap = 130, 40, 8
	if len(m.Heads) == 0 {
		return y
	}
	wide := (Width - 2*margin - names) / len(m.Heads)
	at := func(i int) int { return margin + names + i*wide }
	for i, h := range m.Heads {
		p.drawText(at(i), y+20, wide-gap, regular, 18, dim, strings.TrimSpace(h.Key+" "+h.Tail))
	}
	y += 30
	for _, r := range m.Rows {
		p.drawText(margin, y+28, names-gap, bold, 22, ink, r.Name)
		for i, s := range r.Slots {
			edgeColour, inside, letters := line, color.RGBA(white), ink
			switch {
			case s.Broken || s.Bad():
				edgeColour, inside, letters = red, blush, red
			case s.Slot == engine.SlotDone:
				inside = fill
			case s.Slot == engine.SlotAbsent:
				inside, letters = paper, dim
			}
			p.drawFrame(at(i), y, wide-gap, high, 2, edgeColour, inside)
			p.drawText(at(i)+10, y+27, wide-gap-20, regular, 20, letters, strings.TrimSpace(s.Sign()+" "+s.Text))
		}
		y += high + gap
		for _, b := range r.Brackets {
			y = p.drawBracket(at(0), y, b, wide, gap)
		}
	}
	return y
}

// drawBracket draws a claim under the first slots of a row.
func (p *pen) drawBracket(x, y int, b stepview.Bracket, wide, gap int) int {
	if b.Through == 0 {
		return y
	}
	colour, label := tones["asks"][0], b.Label
	if b.Broken {
		colour, label = red, "✕ "+label
	}
	end := x + b.Through*wide - gap
	p.fillRect(x, y-2, 2, 10, colour)
	p.fillRect(end-2, y-2, 2, 10, colour)
	p.fillRect(x, y+8, end-x, 2, colour)
	p.drawText(x+14, y+28, Width-margin-x, bold, 18, colour, label)
	return y + 34
}

// drawBoard draws as many broken and differing rows as fit, the broken ones first.
func (p *pen) drawBoard(y int, b stepview.Board) int {
	const names, high = 330, 40
	if len(b.Panels) == 0 {
		return y
	}
	wide := (Width - 2*margin - names) / len(b.Panels)
	for i, h := range b.Panels {
		p.drawText(margin+names+i*wide, y+22, wide-16, bold, 22, ink, h.Title)
	}
	y += 34
	for _, broken := range []bool{true, false} {
		for _, r := range b.Rows {
			if r.Broken() != broken || !r.Differs && !broken || y+high > Height {
				continue
			}
			p.fillRect(margin, y, Width-2*margin, 1, fill)
			p.drawText(margin, y+28, names-16, regular, 20, dim, r.Label())
			for i, c := range r.Shown {
				colour, text := ink, cellText(c)
				if c.Broken {
					colour, text = red, "✕ "+text
				}
				p.drawText(margin+names+i*wide, y+28, wide-16, mono, 20, colour, text)
			}
			y += high
		}
	}
	return y
}

// cellText returns a cell's value without the parts that were removed.
func cellText(c stepview.Cell) string {
	var all []string
	for _, piece := range c.Parts {
		switch {
		case piece.Gap:
			all = append(all, "/")
		case piece.Mark != engine.Removed:
			all = append(all, piece.Text)
		}
	}
	return strings.Join(all, " ")
}
