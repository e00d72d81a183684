package timeline

import (
	"slices"
	"strings"

	"interleave/engine/render/textwidth"
)

// Strip is a bar that shows how the run would end if the event of [Drawing.Step] were moved to each other moment.
// Strips take the place of the band and of the race window.
type Strip struct {
	Title     string
	Stretches []Stretch
	Shown     int // the moment whose run the page shows, or 0

	// Result is the run of that moment, in which the event is the step ResultStep. It may be nil.
	Result     *Run
	ResultStep int
}

// Stretch is a range of moments with one result. A moment is the step whose place the event takes.
type Stretch struct {
	First, Last int
	Tone        string // "bad", "ok" or ""
	Sign, Text  string
	Links       []string // for each moment; nil if the event cannot happen
	// Instead is the link to follow if a reader drops the event on a moment at which it cannot happen, or "".
	Instead string
}

// gapBefore returns the step after which the moved event lands at a given moment. An event that moves back lands
// before the step whose place it takes. An event that moves forward lands after that step.
func (d Drawing) gapBefore(moment int) int {
	if moment <= d.Step {
		return moment - 1
	}
	return moment
}

// nearestMoment returns the moment of a stretch that is nearest to the event's own.
func (d Drawing) nearestMoment(part Stretch) int { return max(part.First, min(d.Step, part.Last)) }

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

// addMovedLane adds a lane for the moved event above the strips, so that it covers no other event. It returns the
// names on that lane. The other events get their step numbers in the new run, or are marked as traces if that run
// lacks them. Call it after the axis is computed, so that moving the event does not change the axis.
func (l *layout) addMovedLane(names []*name) []*name {
	shown := slices.IndexFunc(l.Strips, func(s Strip) bool { return s.Result != nil })
	if shown < 0 {
		return nil
	}
	s := l.Strips[shown]
	e := Event{Name: shorten(s.Result.briefName(s.ResultStep), maxNameLength)}
	if i := slices.IndexFunc(s.Result.Events, func(e Event) bool { return slices.Contains(e.Steps(), s.ResultStep) }); i >= 0 {
		e = s.Result.Events[i]
	}
	e.Step = s.ResultStep
	e.repeats = nil
	at := len(l.rows) - len(l.Strips)
	moved := newName(e, at, at)
	moved.x = l.cursorX()
	moved.isMoved = true
	isNumbered := map[int]bool{s.ResultStep: true}
	for _, n := range names {
		remains := func(e Event) bool { return e.Node == n.Node && e.look == n.look && strings.HasSuffix(n.Name, e.Name) }
		n.isTrace = n.Step == l.Step || n.text != "" && !slices.ContainsFunc(s.Result.Events, remains)
		i := slices.IndexFunc(s.Result.Events, func(e Event) bool { return remains(e) && !isNumbered[e.Step] })
		n.number = -1
		if i >= 0 && !n.isTrace {
			n.number = s.Result.Events[i].Step
			isNumbered[n.number] = true
		}
	}
	original := l.Tracks[0].Run
	lane := &row{
		title:    original.scenario.TitleOf(original.nodes[l.Step]) + " ↔",
		run:      original,
		names:    []*name{moved},
		hasShelf: true,
		isMoved:  true,
	}
	l.rows = slices.Insert(l.rows, at, lane)
	return lane.names
}

// lastPassed returns the last step that comes before the cursor, or at it.
func (l *layout) lastPassed() int {
	for _, s := range l.Strips {
		if s.Shown > 0 {
			return l.gapBefore(s.Shown)
		}
	}
	return l.Step
}

// axisWithoutStrips returns the axis that the drawing has before its strips open. They open when a drag begins, so
// another axis would take the dots away from under the pointer. A growing run is drawn without its tail until then,
// so the tail gets the room that was kept for new events.
func (d Drawing) axisWithoutStrips() axis {
	before := d
	before.Strips = nil
	if !d.Grows || d.Tail == 0 {
		return before.layOut().axis
	}
	before.Last -= d.Tail
	return append(before.layOut().axis, knot{d.Last + 1, 1})
}

func (s Stretch) words() string { return strings.TrimSpace(s.Sign + " " + s.Text) }

// shownWords returns the labels of a stretch of the given width, each as a CSS class and a text. The classes show
// the stretch's words where they fit, and only its sign otherwise.
func (s Stretch) shownWords(width float64) [][2]string {
	const widestLanes, twoLetters = 108, 0.04
	short := s.Sign
	if short == "" && s.Links != nil && width >= twoLetters {
		short = "ok"
	}
	need := 0.92 * textwidth.Of(s.words()) / textwidth.Em(width)
	if need > widestLanes {
		return [][2]string{{"", short}}
	}
	return [][2]string{{need.From(), s.words()}, {need.Below(), short}}
}
