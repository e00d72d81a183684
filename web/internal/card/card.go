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
	Wide = 1200
	High = 630

	edge = 40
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

// Draw is the state of a step page as a PNG.
func Draw(s stepview.Page) ([]byte, error) {
	p := &pen{image.NewRGBA(image.Rect(0, 0, Wide, High)), map[[2]int]font.Face{}}
	p.box(0, 0, Wide, High, paper)
	p.box(0, 0, Wide, 76, white)
	x := edge + p.text(edge, 50, Wide, bold, 30, ink, s.Setup().Scenario().Issue) + 14
	p.text(x, 50, Wide-edge-x, regular, 28, dim, s.Heading())
	y := p.verdict(76, s.Verdict)
	if len(s.Matrices) > 0 {
		y = p.matrix(y+18, s.Matrices[0])
	}
	for _, b := range s.Boards {
		if len(b.Panels) > 1 {
			y = p.board(y+18, b)
		}
	}
	var b bytes.Buffer
	err := png.Encode(&b, p.to)
	return b.Bytes(), err
}

// verdict is the sentence across the top, in three lines at most.
func (p *pen) verdict(y int, v stepview.Verdict) int {
	const most, high, size = 3, 36, 28
	c := tones[v.Tone]
	lines := p.lines(v.Mark+" "+v.Key+" "+v.More, Wide-2*edge, bold, size)
	if len(lines) > most {
		lines = append(lines[:most-1], strings.Join(lines[most-1:], " "))
	}
	p.box(0, y, Wide, len(lines)*high+22, c[1])
	for i, text := range lines {
		p.text(edge, y+38+i*high, Wide-2*edge, bold, size, c[0], text)
	}
	return y + len(lines)*high + 22
}

// matrix has values by position, a row for each replica.
func (p *pen) matrix(y int, m stepview.Matrix) int {
	const names, high, gap = 130, 40, 8
	if len(m.Heads) == 0 {
		return y
	}
	wide := (Wide - 2*edge - names) / len(m.Heads)
	at := func(i int) int { return edge + names + i*wide }
	for i, h := range m.Heads {
		p.text(at(i), y+20, wide-gap, regular, 18, dim, strings.TrimSpace(h.Key+" "+h.Tail))
	}
	y += 30
	for _, r := range m.Rows {
		p.text(edge, y+28, names-gap, bold, 22, ink, r.Name)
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
			p.frame(at(i), y, wide-gap, high, 2, edgeColour, inside)
			p.text(at(i)+10, y+27, wide-gap-20, regular, 20, letters, strings.TrimSpace(s.Sign()+" "+s.Text))
		}
		y += high + gap
		for _, b := range r.Brackets {
			y = p.bracket(at(0), y, b, wide, gap)
		}
	}
	return y
}

// bracket is a claim under the first slots of a row.
func (p *pen) bracket(x, y int, b stepview.Bracket, wide, gap int) int {
	if b.Through == 0 {
		return y
	}
	colour, label := tones["asks"][0], b.Label
	if b.Broken {
		colour, label = red, "✕ "+label
	}
	end := x + b.Through*wide - gap
	p.box(x, y-2, 2, 10, colour)
	p.box(end-2, y-2, 2, 10, colour)
	p.box(x, y+8, end-x, 2, colour)
	p.text(x+14, y+28, Wide-edge-x, bold, 18, colour, label)
	return y + 34
}

// board has the rows in which replicas differ or something is broken, as many as there is
// room for, what is broken first.
func (p *pen) board(y int, b stepview.Board) int {
	const names, high = 330, 40
	if len(b.Panels) == 0 {
		return y
	}
	wide := (Wide - 2*edge - names) / len(b.Panels)
	for i, h := range b.Panels {
		p.text(edge+names+i*wide, y+22, wide-16, bold, 22, ink, h.Title)
	}
	y += 34
	for _, broken := range []bool{true, false} {
		for _, r := range b.Rows {
			if r.Broken() != broken || !r.Differs && !broken || y+high > High {
				continue
			}
			p.box(edge, y, Wide-2*edge, 1, fill)
			p.text(edge, y+28, names-16, regular, 20, dim, r.Label())
			for i, c := range r.Shown {
				colour, text := ink, said(c)
				if c.Broken {
					colour, text = red, "✕ "+text
				}
				p.text(edge+names+i*wide, y+28, wide-16, mono, 20, colour, text)
			}
			y += high
		}
	}
	return y
}

// said is a cell's value, without what was removed from it.
func said(c stepview.Cell) string {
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
