package timeline

import (
	"strings"

	"interleave/engine/stage"
)

// Strip says how a run would end with the event of [Drawing.Step] at each moment. Strips take the place of
// the band and of the race window.
type Strip struct {
	Title     string
	Stretches []Stretch
	Shown     int // the moment whose run the page shows, or 0
}

// Stretch is a range of moments with one result. A moment is the step whose place the event takes.
type Stretch struct {
	First, Last int
	Tone        string // "bad", "ok" or ""
	Sign, Text  string
	Links       []string // for each moment; nil if the event cannot happen
}

// gapBefore returns the step after which a moment begins. An event that moves back comes before the step
// whose place it takes, and one that moves on comes after it.
func (d Drawing) gapBefore(moment int) int {
	if moment <= d.Step {
		return moment - 1
	}
	return moment
}

// momentSpan returns where some moments begin, and their width, from 0 to 1.
func (l *layout) momentSpan(first, last int) (left, width float64) {
	left = l.axis.x(l.gapBefore(first))
	return left, l.axis.x(l.gapBefore(last+1)) - left
}

// cursorX returns the position of the step that is shown, or of the moment to which its event has moved.
func (l *layout) cursorX() float64 {
	for _, s := range l.Strips {
		if s.Shown > 0 && s.Shown != l.Step {
			left, width := l.momentSpan(s.Shown, s.Shown)
			return left + width/2
		}
	}
	return l.axis.x(l.Step)
}

// stripSlots returns the room for the words of a strip's stretches.
func (d Drawing) stripSlots(s *Strip, lane int) (slots []slot) {
	const padding, widest = 0.8, 14
	for _, part := range s.Stretches {
		room := slot{step: d.gapBefore(part.First), lane: lane, isOnBand: true}
		if part.Links != nil {
			room.right = min(float64(stage.TextWidth(part.words()))+padding, widest)
		}
		slots = append(slots, room)
	}
	return slots
}

func (s Stretch) words() string { return strings.TrimSpace(s.Sign + " " + s.Text) }

// shownWords returns the CSS class and the text of each label of a stretch with some width: its words if they have room,
// and otherwise its sign.
func (s Stretch) shownWords(width float64) [][2]string {
	const widestLanes = 108
	need := 0.92 * stage.TextWidth(s.words()) / stage.Em(width)
	if need > widestLanes {
		return [][2]string{{"", s.Sign}}
	}
	return [][2]string{{need.From(), s.words()}, {need.Below(), s.Sign}}
}
