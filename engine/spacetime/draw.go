package spacetime

import (
	"fmt"
	"html"
	"slices"
	"strings"

	"interleave/engine"
)

// Measures of a drawing, in pixels.
const (
	above  = 34 // over the first lane, for a label in two lines
	pitch  = 46 // between two lanes
	below  = 34 // under the last lane, where a label stands there
	little = 12 // under it where none does
	axis   = 24 // for the numbers of the steps
	turn   = 20 // for the way back of a loop
	line   = 13 // of text
	bar    = 10 // of a property
	titles = 300
)

// Picture is a diagram as SVG. Colours and faces are left to a style sheet: every element
// has a class, and no two meanings differ by colour alone.
type Picture struct {
	Names string // lanes and properties: they keep their place at the left while the steps move
	Steps string // all columns have the same width
	Wide  int    // of Names, in pixels
	High  int    // of both
}

// pen draws one diagram.
type pen struct {
	strings.Builder
	d      Diagram
	column int // width of a column
	foot   int // y under the lanes
}

// Draw draws the diagram.
func (d Diagram) Draw() Picture {
	p := pen{d: d, column: d.column()}
	p.foot = p.lane(len(d.Lanes)-1) + little
	if slices.ContainsFunc(d.Steps, func(s Step) bool { return s.Lane == len(d.Lanes)-1 && s.under() }) {
		p.foot += below - little
	}
	high := p.foot + axis
	if d.loops() {
		p.foot, high = p.foot+turn, high+turn
	}
	names := pen{d: d, column: p.column, foot: p.foot}
	for i, name := range d.Lanes {
		names.text(0, p.lane(i)+4, "name", name)
	}
	names.text(0, p.foot+16, "word", "step")
	p.bands(high)
	p.lanes()
	for _, f := range d.Flights {
		p.flight(f)
	}
	for i, s := range d.Steps {
		p.step(i, s)
	}
	if d.loops() {
		p.loop()
	}
	for _, r := range d.Rows {
		high += 8
		for _, text := range wrap(r.Title, titles) {
			high += line
			names.text(0, high-3, "title", text)
		}
		p.row(r, high)
		high += bar
	}
	high += 4
	wide := 16
	for _, name := range append([]string{"step"}, d.Lanes...) {
		wide = max(wide, width(name)+16)
	}
	return Picture{Names: names.svg("names", wide, high), Steps: p.svg("steps", len(d.Steps)*p.column, high), Wide: wide, High: high}
}

func (p *pen) svg(class string, wide, high int) string {
	return fmt.Sprintf(`<svg class="%s" width="%d" height="%d" viewBox="0 0 %[2]d %[3]d" aria-hidden="true" focusable="false">%s</svg>`, class, wide, high, p.String())
}

func (p *pen) lane(i int) int { return above + i*pitch }

// middle is x in the middle of a column.
func (p *pen) middle(i int) int { return i*p.column + p.column/2 }

func (p *pen) text(x, y int, class, text string) {
	fmt.Fprintf(p, `<text class="%s" x="%d" y="%d">%s</text>`, class, x, y, html.EscapeString(text))
}

func (p *pen) path(class, format string, args ...any) {
	fmt.Fprintf(p, `<path class="%s" d="%s"/>`, class, fmt.Sprintf(format, args...))
}

func (p *pen) rect(class string, x, y, wide, high int) {
	fmt.Fprintf(p, `<rect class="%s" x="%d" y="%d" width="%d" height="%d"/>`, class, x, y, wide, high)
}

// bands are behind everything: the step that is shown, and elections, from which on
// another term begins.
func (p *pen) bands(high int) {
	for i, s := range p.d.Steps {
		if s.N == p.d.At {
			p.rect(spaced("now", s.Breaking, "bad"), i*p.column, 0, p.column, high)
		}
		if s.Sign == engine.Election && !s.Missed {
			p.path("term", "M%d 4V%d", i*p.column, p.foot)
		}
	}
}

// lanes are solid up to the step that is shown, and dotted from there on.
func (p *pen) lanes() {
	all, done := len(p.d.Steps)*p.column, 0
	for i, s := range p.d.Steps {
		if s.N <= p.d.At {
			done = (i + 1) * p.column
		}
	}
	for i := range p.d.Lanes {
		if done > 0 {
			p.path("lane", "M0 %dH%d", p.lane(i), done)
		}
		if done < all {
			p.path("lane ahead", "M%d %dH%d", done, p.lane(i), all)
		}
	}
}

// step draws a column: arrows, the event on top of them, its label where no arrow is.
func (p *pen) step(i int, s Step) {
	ahead := s.N > p.d.At
	x, y := p.middle(i), p.lane(s.Lane)
	for k, a := range s.Arrows {
		p.arrow(x+(2*k-len(s.Arrows)+1)*4, a, s.Lane, ahead)
	}
	class := spaced("e", ahead, "ahead")
	switch {
	case s.Missed:
		p.path(class+" missed", "M%d %dh10v10h-10z", x-5, y-5)
	case s.Breaking:
		p.path(class+" bad", "M%d %dl7 7l-7 7l-7 -7z", x, y-7)
	case s.Sign == engine.Election:
		p.path(class+" election", "M%d %dl2.4 5.5 5.9 .5-4.5 3.9 1.4 5.8-5.2-3.1-5.2 3.1 1.4-5.8-4.5-3.9 5.9-.5z", x, y-9)
	case s.Sign == engine.Fault:
		p.path(class+" fault", "M%d %dl-7 9h5l-2 7l8 -10h-5l3 -6z", x+1, y-8)
	default:
		fmt.Fprintf(p, `<circle class="%s" cx="%d" cy="%d" r="5"/>`, class, x, y)
	}
	p.label(x, y, s, spaced(spaced("label", s.Missed, "missed"), s.Breaking, "bad"))
	number := spaced(spaced("n", s.N == p.d.At, "cur"), s.Breaking, "bad")
	if s.N == p.d.At {
		p.rect(spaced("mark", s.Breaking, "bad"), i*p.column+2, p.foot, p.column-4, axis-2)
	}
	text := fmt.Sprint(s.N)
	if s.Breaking {
		text += "✕"
	}
	if s.Forks > 0 {
		text += " ↳"
	}
	p.text(x, p.foot+16, number, text)
}

// under reports whether the label stands under the event: an arrow comes from above, and
// none from below.
func (s Step) under() bool {
	up, down := false, false
	for _, a := range s.Arrows {
		if a.From != s.Lane && a.To != s.Lane {
			continue
		}
		other := a.From + a.To - s.Lane
		up, down = up || other < s.Lane, down || other > s.Lane
	}
	return up && !down
}

func (p *pen) label(x, y int, s Step, class string) {
	lines := wrap(s.Brief, p.column-6)
	first := y - 11 - line*(len(lines)-1)
	if s.under() {
		first = y + 18
	}
	for i, text := range lines {
		p.text(x, first+i*line, class, text)
	}
}

// arrow goes from lane to lane; it leaves room for the event, which is on one of them.
func (p *pen) arrow(x int, a Arrow, event int, ahead bool) {
	if a.From == a.To {
		return
	}
	way := 1
	if a.To < a.From {
		way = -1
	}
	from, to := p.lane(a.From), p.lane(a.To)
	if a.To == event {
		to -= 7 * way
	}
	p.path(spaced("arrow", ahead, "ahead"), "M%d %dV%d", x, from, to-5*way)
	p.path(spaced("tip", ahead, "ahead"), "M%d %dl-4 %dh8z", x, to, -7*way)
}

// loops reports whether the diagram shows the end of a run that has come back to an
// earlier state.
func (d Diagram) loops() bool {
	return d.Loop >= 0 && len(d.Steps) > 0 && d.Steps[len(d.Steps)-1].N == d.Last
}

// loop is the way back from the last step to the state that it equals.
func (p *pen) loop() {
	from, to := len(p.d.Steps)*p.column-p.column/2, 2
	if first := p.d.Steps[0].N; p.d.Loop >= first {
		to = p.middle(p.d.Loop - first)
	}
	y := p.foot - 6
	p.path("loop", "M%d %dv6H%dv-6", from, y-6, to)
	p.path("tip", "M%d %dl-4 7h8z", to, y-13)
	text := fmt.Sprintf("the state of step %d again", p.d.Loop)
	p.text((from+to)/2, y-5, "back", text)
}

// row is a property: a thin line where all is well, a block where it is broken.
func (p *pen) row(r Row, y int) {
	for _, s := range r.Spans {
		x, end := (s.From-p.d.Steps[0].N)*p.column, (s.To-p.d.Steps[0].N+1)*p.column
		switch {
		case s.Outcome == engine.Broken && s.Unpromised:
			p.rect("unpromised", x+1, y+1, end-x-2, bar-2)
		case s.Outcome == engine.Broken:
			p.rect("broken", x+1, y, end-x-2, bar)
			p.text(x+p.column/2, y+bar-1, "sign", "✕")
		case s.Outcome == engine.NotReached || s.Outcome == engine.Unknown:
			p.path("open", "M%d %dH%d", x+1, y+bar/2, end-1)
		default:
			p.path("holds", "M%d %dH%d", x+1, y+bar/2, end-1)
		}
	}
}

// spaced adds a class where it applies.
func spaced(class string, is bool, more string) string {
	if is {
		return class + " " + more
	}
	return class
}
