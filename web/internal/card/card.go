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

	"interleave/engine/fix"
	"interleave/web/internal/stepview"
)

// The size of a picture in pixels is the one that chats and trackers expect for a link preview.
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
	line  = color.RGBA{195, 202, 212, 255}
	fill  = color.RGBA{224, 233, 250, 255}
	red   = color.RGBA{179, 41, 30, 255}
	blush = color.RGBA{253, 236, 234, 255}

	strongFill = color.RGBA{191, 209, 244, 255}
	violet     = color.RGBA{100, 50, 173, 255}
	amber      = color.RGBA{133, 80, 0, 255}
	plainFill  = color.RGBA{233, 236, 241, 255}
	waitFill   = color.RGBA{236, 229, 250, 255}
	green      = color.RGBA{10, 100, 64, 255}
)

// verdictColours maps the tone of a verdict to its text colour and its background.
var verdictColours = map[fix.Tone][2]color.RGBA{
	"":           {ink, fill},
	fix.Bad:      {red, blush},
	fix.Warning:  {{125, 81, 0, 255}, {255, 245, 223, 255}},
	fix.Good:     {green, {232, 246, 240, 255}},
	fix.Question: {{43, 85, 207, 255}, {233, 239, 254, 255}},
}

// Draw renders the state of a step page as a PNG.
func Draw(s *stepview.Page) ([]byte, error) {
	p := &pen{image.NewRGBA(image.Rect(0, 0, Width, Height)), map[[2]int]font.Face{}}
	p.fillRect(0, 0, Width, Height, paper)
	p.fillRect(0, 0, Width, 76, white)
	x := margin + p.drawText(margin, 50, Width, bold, 30, ink, s.Run.Setup().Scenario().Issue) + 14
	if s.Heading != s.Run.Setup().Scenario().Issue {
		p.drawText(x, 50, Width-margin-x, regular, 28, dim, s.Heading)
	}
	y := p.drawHeadline(76, s.Headline)
	if replicas, columns := s.Run.Stage().Table(); len(columns) > 0 {
		p.drawTable(y+16, s.Run.Setup().Scenario(), replicas, columns)
	} else {
		p.drawScene(y+16, s.Run.Setup().Scenario(), s.Run.Stage().Scene)
	}
	var b bytes.Buffer
	err := png.Encode(&b, p.img)
	return b.Bytes(), err
}

// drawHeadline draws the headline in at most three lines, and returns the y below it.
func (p *pen) drawHeadline(y int, h stepview.Headline) int {
	const most, high, size = 3, 36, 28
	c := verdictColours[h.Verdict.Tone]
	lines := p.wrapText(h.String(), Width-2*margin, bold, size)
	if len(lines) > most {
		lines = append(lines[:most-1], strings.Join(lines[most-1:], " "))
	}
	p.fillRect(0, y, Width, len(lines)*high+22, c[1])
	for i, text := range lines {
		p.drawText(margin, y+38+i*high, Width-2*margin, bold, size, c[0], text)
	}
	return y + len(lines)*high + 22
}
