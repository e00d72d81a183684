package spacetime

import (
	"math"
	"slices"

	"interleave/engine"
)

// Flight is a message that is sent in one step and may arrive in a later one.
type Flight struct {
	From, To   int  // lanes; -1: not known
	Start, End int  // steps; End is 0 if the message stays in the network
	Received   bool // at End; otherwise it has vanished there
}

// flights returns the messages that are sent or arrive between two steps, or that pass both.
func flights(t engine.Trace, lanes []string, from, to int) []Flight {
	var all []Flight
	for _, f := range t.Flights() {
		if f.Start > to || max(f.Start, f.End) < from || f.From == "" || f.Start == 0 {
			continue
		}
		all = append(all, Flight{
			From: slices.Index(lanes, f.From), To: slices.Index(lanes, f.To), Start: f.Start, End: f.End,
			Received: f.Phase == engine.Received,
		})
	}
	return all
}

// flight draws a message as a line from the step that sends it to the step that receives it. One
// that nobody receives is dashed, and ends before it reaches a lane.
func (p *pen) flight(f Flight) {
	const eventRadius, stubHeight = 7, 18
	first, last := p.d.Steps[0].N, len(p.d.Steps)*p.column
	x1, y1 := float64(p.middle(f.Start-first)), float64(p.lane(f.From))
	x2, y2 := float64(p.middle(f.End-first)), float64(p.lane(f.To))
	class, gap := spaced("arrow", f.Start > p.d.At, "later"), float64(eventRadius)
	switch {
	case f.Received && f.From == f.To: // to itself, in an arc under its lane
		p.path(class, "M%.0f %.0fQ%.0f %.0f %.0f %.0f", max(0, x1), y1, (x1+x2)/2, y1+stubHeight, min(x2, float64(last)), y2)
		return
	case f.Received:
	case f.Start < first:
		return
	case f.To < 0 || f.To == f.From:
		class, x2, y2, gap = class+" pending", x1+float64(p.column)/2, y1+stubHeight, 0
	default:
		class, x2, y2, gap = class+" pending", x1+float64(p.column)/2, y2-math.Copysign(stubHeight, y2-y1), 0
	}
	length := math.Hypot(x2-x1, y2-y1)
	dx, dy := (x2-x1)/length, (y2-y1)/length
	x2, y2 = x2-gap*dx, y2-gap*dy
	if x1 < 0 {
		x1, y1 = 0, y1-x1*dy/dx
	}
	if x2 > float64(last) {
		p.path(class, "M%.0f %.0fL%d %.0f", x1, y1, last, y2-(x2-float64(last))*dy/dx)
		return
	}
	p.path(class, "M%.0f %.0fL%.0f %.0f", x1, y1, x2, y2)
	switch {
	case f.End > 0 && !f.Received:
		p.path("arrow", "M%.0f %.0fl8 8m0 -8l-8 8", x2-4, y2-4)
	case f.To >= 0:
		p.path("tip", "M%.1f %.1fl%.1f %.1fl%.1f %.1fz", x2, y2, -8*dx-4*dy, -8*dy+4*dx, 8*dy, -8*dx)
	default: // to nobody in particular
		p.path("arrow", "M%.0f %.0fa3 3 0 1 0 .1 0", x2+2, y2)
	}
}
