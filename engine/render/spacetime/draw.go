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
	below  = 34 // under the last lane, if a label stands there
	little = 12 // under the last lane otherwise
	axis   = 24 // for the numbers of the steps
	turn   = 20 // for the arrow that leads back to the start of a loop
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
	p := pen{d: d, column: d.columnWidth()}
	p.foot = p.laneY(len(d.Lanes)-1) + little
	if slices.ContainsFunc(d.Steps, func(s Step) bool { return s.Lane == len(d.Lanes)-1 && s.hasLabelBelow() }) {
		p.foot += below - little
	}
	high := p.foot + axis
	if d.showsLoop() {
		p.foot += turn
		high += turn
	}
	names := pen{d: d, column: p.column, foot: p.foot}
	for i, name := range d.Lanes {
		names.drawText(0, p.laneY(i)+4, "name", name)
	}
	names.drawText(0, p.foot+16, "word", "step")
	p.drawBackground(high)
	p.drawLanes()
	for _, f := range d.Flights {
		p.drawFlight(f)
	}
	for i, s := range d.Steps {
		p.drawStep(i, s)
	}
	if d.showsLoop() {
		p.drawLoop()
	}
	for _, r := range d.Rows {
		high += 8
		for _, text := range wrapText(r.Title, titles) {
			high += line
			names.drawText(0, high-3, "title", text)
		}
		p.drawPropertyRow(r, high)
		high += bar
	}
	high += 4
	wide := 16
	for _, name := range append([]string{"step"}, d.Lanes...) {
		wide = max(wide, estimateTextWidth(name)+16)
	}
	return Picture{
		Names: names.wrapInSVG("names", wide, high),
		Steps: p.wrapInSVG("steps", len(d.Steps)*p.column, high),
		Wide:  wide,
		High:  high,
	}
}

func (p *pen) wrapInSVG(class string, wide, high int) string {
	return fmt.Sprintf(`<svg class="%s" width="%d" height="%d" viewBox="0 0 %[2]d %[3]d" aria-hidden="true" focusable="false">%s</svg>`, class, wide, high, p.String())
}

func (p *pen) laneY(i int) int { return above + i*pitch }

// columnMiddleX returns the x coordinate of the middle of column i.
func (p *pen) columnMiddleX(i int) int { return i*p.column + p.column/2 }

func (p *pen) drawText(x, y int, class, text string) {
	fmt.Fprintf(p, `<text class="%s" x="%d" y="%d">%s</text>`, class, x, y, html.EscapeString(text))
}

func (p *pen) drawPath(class, format string, args ...any) {
	fmt.Fprintf(p, `<path class="%s" d="%s"/>`, class, fmt.Sprintf(format, args...))
}

func (p *pen) drawRect(class string, x, y, wide, high int) {
	fmt.Fprintf(p, `<rect class="%s" x="%d" y="%d" width="%d" height="%d"/>`, class, x, y, wide, high)
}

// drawBackground highlights the step that is shown, and draws a line at each election, where a new
// term begins.
func (p *pen) drawBackground(high int) {
	for i, s := range p.d.Steps {
		if s.N == p.d.At {
			p.drawRect(addClassIf("now", s.Violating, "bad"), i*p.column, 0, p.column, high)
		}
		if s.Sign == engine.Election && !s.Missed {
			p.drawPath("term", "M%d 4V%d", i*p.column, p.foot)
		}
	}
}

// drawLanes draws the lanes, solid up to the step that is shown and dotted from there on.
func (p *pen) drawLanes() {
	all := len(p.d.Steps) * p.column
	done := 0
	for i, s := range p.d.Steps {
		if s.N <= p.d.At {
			done = (i + 1) * p.column
		}
	}
	for i := range p.d.Lanes {
		if done > 0 {
			p.drawPath("lane", "M0 %dH%d", p.laneY(i), done)
		}
		if done < all {
			p.drawPath("lane ahead", "M%d %dH%d", done, p.laneY(i), all)
		}
	}
}

// drawStep draws a column: its arrows, the event on top of them, its label and its number.
func (p *pen) drawStep(i int, s Step) {
	ahead := s.N > p.d.At
	x, y := p.columnMiddleX(i), p.laneY(s.Lane)
	for k, a := range s.Arrows {
		p.drawArrow(x+(2*k-len(s.Arrows)+1)*4, a, s.Lane, ahead)
	}
	class := addClassIf("e", ahead, "ahead")
	switch {
	case s.Missed:
		p.drawPath(class+" missed", "M%d %dh10v10h-10z", x-5, y-5)
	case s.Violating:
		p.drawPath(class+" bad", "M%d %dl7 7l-7 7l-7 -7z", x, y-7)
	case s.Sign == engine.Election:
		p.drawPath(class+" election", "M%d %dl2.4 5.5 5.9 .5-4.5 3.9 1.4 5.8-5.2-3.1-5.2 3.1 1.4-5.8-4.5-3.9 5.9-.5z", x, y-9)
	case s.Sign == engine.Fault:
		p.drawPath(class+" fault", "M%d %dl-7 9h5l-2 7l8 -10h-5l3 -6z", x+1, y-8)
	default:
		fmt.Fprintf(p, `<circle class="%s" cx="%d" cy="%d" r="5"/>`, class, x, y)
	}
	p.drawLabel(x, y, s, addClassIf(addClassIf("label", s.Missed, "missed"), s.Violating, "bad"))
	number := addClassIf(addClassIf("n", s.N == p.d.At, "cur"), s.Violating, "bad")
	if s.N == p.d.At {
		p.drawRect(addClassIf("mark", s.Violating, "bad"), i*p.column+2, p.foot, p.column-4, axis-2)
	}
	text := fmt.Sprint(s.N)
	if s.Violating {
		text += "✕"
	}
	if s.Forks > 0 {
		text += " ↳"
	}
	p.drawText(x, p.foot+16, number, text)
}

// hasLabelBelow reports whether the label stands under the event: an arrow comes from above, and
// none from below.
func (s Step) hasLabelBelow() bool {
	up, down := false, false
	for _, a := range s.Arrows {
		if a.From != s.Lane && a.To != s.Lane {
			continue
		}
		other := a.From + a.To - s.Lane
		up = up || other < s.Lane
		down = down || other > s.Lane
	}
	return up && !down
}

func (p *pen) drawLabel(x, y int, s Step, class string) {
	lines := wrapText(s.label(), p.column-6)
	first := y - 11 - line*(len(lines)-1)
	if s.hasLabelBelow() {
		first = y + 18
	}
	for i, text := range lines {
		p.drawText(x, first+i*line, class, text)
	}
}

// drawArrow draws an arrow between two lanes. It stops short of the event if that is on the target
// lane.
func (p *pen) drawArrow(x int, a Arrow, event int, ahead bool) {
	if a.From == a.To {
		return
	}
	way := 1
	if a.To < a.From {
		way = -1
	}
	from, to := p.laneY(a.From), p.laneY(a.To)
	if a.To == event {
		to -= 7 * way
	}
	p.drawPath(addClassIf("arrow", ahead, "ahead"), "M%d %dV%d", x, from, to-5*way)
	p.drawPath(addClassIf("tip", ahead, "ahead"), "M%d %dl-4 %dh8z", x, to, -7*way)
}

// showsLoop reports whether the diagram shows the end of a run that has come back to an earlier
// state.
func (d Diagram) showsLoop() bool {
	return d.Loop >= 0 && len(d.Steps) > 0 && d.Steps[len(d.Steps)-1].N == d.Last
}

// drawLoop draws an arrow from the last step back to the earlier step with the same state.
func (p *pen) drawLoop() {
	from := len(p.d.Steps)*p.column - p.column/2
	to := 2
	if first := p.d.Steps[0].N; p.d.Loop >= first {
		to = p.columnMiddleX(p.d.Loop - first)
	}
	y := p.foot - 6
	p.drawPath("loop", "M%d %dv6H%dv-6", from, y-6, to)
	p.drawPath("tip", "M%d %dl-4 7h8z", to, y-13)
	text := fmt.Sprintf("the state of step %d again", p.d.Loop)
	p.drawText((from+to)/2, y-5, "back", text)
}

// drawPropertyRow draws a property as a thin line where all is well, and as a block where it is
// violated.
func (p *pen) drawPropertyRow(r Row, y int) {
	for _, s := range r.Spans {
		x := (s.From - p.d.Steps[0].N) * p.column
		end := (s.To - p.d.Steps[0].N + 1) * p.column
		switch {
		case s.Outcome == engine.Violated && s.Optional:
			p.drawRect("unpromised", x+1, y+1, end-x-2, bar-2)
		case s.Outcome == engine.Violated:
			p.drawRect("broken", x+1, y, end-x-2, bar)
			p.drawText(x+p.column/2, y+bar-1, "sign", "✕")
		case s.Outcome == engine.NotReached || s.Outcome == engine.Unknown:
			p.drawPath("open", "M%d %dH%d", x+1, y+bar/2, end-1)
		default:
			p.drawPath("holds", "M%d %dH%d", x+1, y+bar/2, end-1)
		}
	}
}

// addClassIf returns class followed by more if the condition is true, and otherwise class alone.
func addClassIf(class string, is bool, more string) string {
	if is {
		return class + " " + more
	}
	return class
}
