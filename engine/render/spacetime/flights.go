package spacetime

import (
	"cmp"
	"fmt"
	"html"
	"math"
	"slices"

	"interleave/engine"
)

// Flight is a message that is sent in one step and may arrive in a later one.
type Flight struct {
	From, To   int  // lanes; -1: not known
	Start, End int  // steps; Start is 0 if the run lacks it, and End if the message stays in the network
	Received   bool // at End; otherwise it has vanished there
	Says       string
}

// flightsBetween returns the messages that are sent, end or are in flight between the steps from and to.
func flightsBetween(t engine.Trace, lanes []string, from, to int) []Flight {
	var all []Flight
	for _, f := range t.Flights() {
		if f.Phase == engine.Delivered || cmp.Or(f.Start, f.End) > to || max(f.Start, f.End) < max(1, from) || f.From == "" {
			continue
		}
		all = append(all, Flight{
			From: slices.Index(lanes, f.From), To: slices.Index(lanes, f.To), Start: f.Start, End: f.End,
			Received: f.Phase == engine.Received, Says: describeFlight(f),
		})
	}
	return all
}

// describeFlight returns a flight in words: "a to b: ping, sent in step 1, lost in step 3".
func describeFlight(f engine.Flight) string {
	text := fmt.Sprintf("%s to %s: %s", f.From, f.Named().To, f.Label)
	if f.Start > 0 {
		text += fmt.Sprintf(", sent in step %d", f.Start)
	}
	if f.End == 0 {
		return text + ", still in flight"
	}
	return text + fmt.Sprintf(", %s in step %d", f.Phase, f.End)
}

// Measures of a flight, in pixels.
const (
	eventRadius = 7
	stubHeight  = 18 // the distance from a lane at which a message ends that does not arrive
)

// flightEndpoints returns where the line of a flight begins and ends. It stops short of the
// receiver's lane if the message does not arrive.
func (p *pen) flightEndpoints(f Flight) (x1, y1, x2, y2 float64) {
	first := p.d.Steps[0].N
	half := float64(p.column) / 2
	x1, y1 = float64(p.columnMiddleX(f.Start-first)), float64(p.laneY(f.From))
	x2, y2 = float64(p.columnMiddleX(f.End-first)), float64(p.laneY(f.To))
	switch {
	case f.Start == 0:
		x1 = x2 - half
	case f.End <= f.Start:
		x2 = x1 + half
	}
	switch {
	case f.To < 0 || f.To == f.From && !f.Received:
		y2 = y1 + stubHeight
	case !f.Received:
		y2 -= math.Copysign(stubHeight, y2-y1)
	}
	return x1, y1, x2, y2
}

// drawFlight draws a message as a line from the step that sends it to the step that receives it.
// One that nobody receives is dashed, and has a cross at the step in which it vanishes.
func (p *pen) drawFlight(f Flight) {
	fmt.Fprintf(p, "<g><title>%s</title>", html.EscapeString(f.Says))
	defer p.WriteString("</g>")
	x1, y1, x2, y2 := p.flightEndpoints(f)
	last := float64(len(p.d.Steps) * p.column)
	class := addClassIf(addClassIf("arrow", cmp.Or(f.Start, f.End) > p.d.At, "later"), !f.Received, "pending")
	if f.Received && f.From == f.To { // to itself, in an arc under its lane
		p.drawPath(class, "M%.0f %.0fQ%.0f %.0f %.0f %.0f", max(0, x1), y1, (x1+x2)/2, y1+stubHeight, min(x2, last), y2)
		return
	}
	length := math.Hypot(x2-x1, y2-y1)
	dx, dy := (x2-x1)/length, (y2-y1)/length
	if f.Received {
		x2 -= eventRadius * dx
		y2 -= eventRadius * dy
	}
	if x1 < 0 {
		x1, y1 = 0, y1-x1*dy/dx
	}
	if x2 > last {
		p.drawPath(class, "M%.0f %.0fL%.0f %.0f", x1, y1, last, y2-(x2-last)*dy/dx)
		return
	}
	p.drawPath(class, "M%.0f %.0fL%.0f %.0f", x1, y1, x2, y2)
	switch {
	case f.End > 0 && !f.Received:
		p.drawPath("arrow lost", "M%.0f %.0fl8 8m0 -8l-8 8", x2-4, y2-4)
	case f.To >= 0:
		p.drawPath("tip", "M%.1f %.1fl%.1f %.1fl%.1f %.1fz", x2, y2, -8*dx-4*dy, -8*dy+4*dx, 8*dy, -8*dx)
	default: // to nobody in particular
		p.drawPath("arrow", "M%.0f %.0fa3 3 0 1 0 .1 0", x2+2, y2)
	}
}
