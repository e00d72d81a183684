package timeline

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine/render/band"
	"interleave/engine/render/textwidth"
)

// maxLanes is the number of nodes that can have a lane each. More nodes share a single lane.
const maxLanes = 5

// Drawing is the timeline of one run, or of two on one axis.
type Drawing struct {
	Tracks []Track
	Step   int     // the one that is shown; -1 for a picture without a cursor
	Last   int     // the one at the right end
	Tail   int     // how many steps at the end are not the run's own; they are drawn like the others
	Grows  bool    // it keeps room after Last, for the events that a reader adds
	Forks  []int   // the steps after which another run branches off
	Strips []Strip // only with one track
	// IsOwn says that a reader has made the run. Every node then has its lane, and every step a small dot.
	IsOwn bool
	// Conceals leaves out what would give a question away: the window, causes, and all names after Step.
	Conceals bool
	// HasAllArrows adds the arrows of the other steps, hidden, for a script that steps without a server.
	HasAllArrows bool
	// ID, if it is set, is the prefix of the element IDs of the first failure, cause and so on: "mark-" gives
	// "mark-failure".
	ID string

	// Control returns the link or button that leads to a step, and renders its children. If it is
	// nil, names lead nowhere.
	Control func(step int, class string, attributes templ.Attributes) templ.Component
	Tools   templ.Component // stands beside the caption; it may be nil
	Handle  templ.Component // stands beside the name at Step; it may be nil
	Slider  templ.Component // lies over the lanes; it may be nil

	// ShareAxis sets these.
	isOneOfSeveral bool
	sharedAxis     *axis
}

// Track is one run of a [Drawing].
type Track struct {
	Run     *Run
	Caption string   // tells two runs apart: "patched"
	History *History // if it is set, it takes the place of the names and the window
}

// A row is a lane, a band, a strip or a curve.
type row struct {
	title string
	band  *band.Band
	strip *Strip
	curve *curveRow

	run      *Run
	node     string // "" for a lane that all components share
	from     int    // the first step that it shows
	spans    []span
	names    []*name
	segments []segment
	hasShelf bool // texts stand above it
	isMoved  bool // it has only the moved event

	beginsSecondRun bool // a line stands above it
}

// layout is a Drawing with everything in its place.
type layout struct {
	Drawing
	rows    []*row
	slots   []slot
	axis    axis
	history *History // of the first track
	// isStacked is true if there are too many lanes for each to have a line of texts (a shelf) above it. The lanes of
	// a run then share one shelf, so that a low window can move them closer together.
	isStacked bool
}

// Render returns the timeline as HTML. It needs the style sheet of the diagram.
func (d Drawing) Render() templ.Component { return d.layOut().render() }

// ShareAxis changes the drawings so that a step has the same position in all of them.
func ShareAxis(drawings []Drawing) {
	var slots []slot
	rows := 0
	last := 0
	for i := range drawings {
		drawings[i].isOneOfSeveral = true
		l := drawings[i].layOut()
		for _, s := range l.slots {
			s.lane += rows
			slots = append(slots, s)
		}
		rows += len(l.rows)
		last = max(last, l.Last)
	}
	shared := newAxis(slots, last)
	for i := range drawings {
		drawings[i].sharedAxis = &shared
	}
}

func (d Drawing) layOut() *layout {
	l := &layout{Drawing: d, history: d.Tracks[0].History}
	const maxShelves = 2
	if l.history == nil {
		sharesWindow := len(d.Tracks) > 1 || d.isOneOfSeveral || d.Strips != nil
		l.isStacked = sharesWindow || len(d.lanesOf(d.Tracks[0].Run)) > maxShelves
	}
	for i, t := range d.Tracks {
		first := len(l.rows)
		if l.history != nil {
			l.addWaves(t, i > 0)
		} else {
			l.addLanes(t.Run, i > 0)
		}
		strip := t.Run.Band(d.lastVisible())
		if d.Conceals {
			strip = strip.Blind()
		}
		l.rows = append(l.rows, &row{title: cmp.Or(t.Caption, strip.Label()), band: strip})
		l.rows[first].beginsSecondRun = i > 0
	}
	if d.Strips != nil {
		l.rows = l.rows[:len(l.rows)-1]
	}
	for i, s := range d.Strips {
		l.rows = append(l.rows, &row{title: s.Title, strip: &d.Strips[i]})
	}
	var names []*name
	var slots, dots []slot
	for lane, r := range l.rows {
		for i, n := range r.names {
			names = append(names, n)
			if n.text != "" {
				slots = append(slots, r.slot(i))
			} else if !d.Grows {
				dots = append(dots, r.slot(i))
			}
		}
		for _, s := range r.segments[:min(len(r.segments), maxSlots+1)] {
			slots = append(slots, s.slot(lane))
		}
		if r.curve != nil {
			slots = append(slots, r.curve.slots(lane)...)
		}
		if r.band != nil && len(slots) > 0 {
			slots = append(slots, outcomeSlots(r.band, lane)...)
		}
	}
	if len(slots)+len(dots) <= maxSlots {
		slots = append(slots, dots...)
	}
	l.slots = slots
	switch {
	case d.sharedAxis != nil:
		l.axis = *d.sharedAxis
	case d.Strips != nil:
		l.axis = d.axisWithoutStrips()
	case d.Grows:
		l.axis = newGrowingAxis(slices.Clone(slots), d.Last)
	default:
		l.axis = newAxis(slices.Clone(slots), d.Last)
	}
	l.drawCurves()
	slices.SortStableFunc(names, func(a, b *name) int { return a.Step - b.Step })
	hasID := map[look]bool{plain: true}
	for _, n := range names {
		n.x = l.axis.x(n.Step)
		if d.ID != "" && !d.Conceals && !hasID[n.look] {
			n.id = d.ID + string(n.look)
			hasID[n.look] = true
		}
	}
	if d.Step < 0 {
		d.Step = d.Last
	}
	fitNames(append(names, l.addMovedLane(names)...), d.Step)
	return l
}

// outcomeSlots returns the room for the word with which a band ends, if it has one. Without that, a
// run that converges in its last step would show only a sign.
func outcomeSlots(b *band.Band, lane int) []slot {
	const padding = 1.5 // also for the steps in which the band's container queries go
	step, word := b.Outcome()
	if word == "" {
		return nil
	}
	return []slot{{step: step, lane: lane, right: float64(textwidth.Of(word)) + padding, isOnBand: true}}
}

// lastVisible returns the last step whose event the drawing may reveal.
func (d Drawing) lastVisible() int {
	if d.Conceals && d.Step >= 0 {
		return d.Step
	}
	return d.Last
}

// caption returns what the tinted stretches of the lanes are, and the fact that holds there. Both are ""
// if there are none.
func (l *layout) caption() (kind, fact string) {
	window := l.Tracks[0].Run.window
	switch defect, isDefect := strings.CutPrefix(window, "defect: "); {
	case !slices.ContainsFunc(l.rows, func(r *row) bool { return len(r.spans) > 0 && r.spans[0].first <= l.Last }):
		return "", ""
	case l.history != nil:
		return "the values differ", ""
	case l.Tracks[0].Run.loop != span{}:
		return loopCaption, ""
	case isDefect:
		return "defect", ": " + defect
	}
	return "race window", ": " + window
}

// spanPath returns the SVG path of a lane's tinted stretches. A state lasts until the next step.
func (l *layout) spanPath(r *row) string {
	var path []byte
	drawn := -1
	rightmost := band.Width
	if l.history == nil {
		rightmost -= 12 // for the round end
	}
	for _, s := range r.spans {
		end := s.last + 1
		if s.last == r.run.trace.Len() {
			end = l.Last + 1 // the other run goes on
		}
		left := l.axis.units(max(s.first, r.from))
		right := l.axis.units(min(end, l.Last+1))
		isInSight := s.first <= l.Last && end > r.from
		if isInSight && right > drawn {
			drawn = max(min(right, rightmost), left+1)
			path = fmt.Appendf(path, "M%d 5H%d", left, drawn)
		}
	}
	return string(path)
}

// spanText describes a lane's first tinted stretches for a screen reader.
func (l *layout) spanText(r *row) string {
	const most = 4
	var ranges []string
	for _, s := range r.spans[:min(len(r.spans), most)] {
		if s.first <= l.Last {
			ranges = append(ranges, fmt.Sprintf("steps %d to %d", s.first, min(s.last, l.Last)))
		}
	}
	kind, fact := l.caption()
	return kind + fact + ": " + strings.Join(ranges, ", ")
}

// The kinds of dot. Later ones are drawn over earlier ones.
const (
	routineDot = iota
	skippedDot
	foldedDot // a key event without a number
	keyDot
	violationDot
)

var dotClasses = [...]string{"dots", "dots is-skipped", "dots is-folded", "dots is-key", "dots is-failure"}

// dotPaths returns the SVG path for each kind of dot on a lane, without dots that would coincide.
func (l *layout) dotPaths(r *row) (paths [len(dotClasses)][]byte) {
	const apart = 3
	if r.isMoved {
		return paths
	}
	var before [len(dotClasses)]int
	add := func(kind, n int) {
		if x := l.axis.units(n); paths[kind] == nil || x >= before[kind]+apart {
			paths[kind] = append(paths[kind], 'M')
			paths[kind] = strconv.AppendInt(paths[kind], int64(x), 10)
			paths[kind] = append(paths[kind], " 5h.01"...)
			before[kind] = x
		}
	}
	_, plainDots := r.run.namedEvents()
	for n := max(1, r.from); n <= min(l.Last, r.run.trace.Len()) && l.history == nil; n++ {
		if r.node != "" && r.run.nodes[n] != r.node {
			continue // the step is on another lane
		}
		if contains(plainDots, n) {
			add(foldedDot, n)
			continue
		}
		isRepeatedHere := func(named *name) bool { return contains(named.repeats, n) }
		if l.omitsRoutine(r.run) && !slices.ContainsFunc(r.names, isRepeatedHere) {
			continue
		}
		switch {
		case n <= l.lastVisible() && contains(r.run.Violations, n):
			add(violationDot, n)
		case !r.run.trace.Steps[n].Happened():
			add(skippedDot, n)
		case r.run.HasRoutine:
			add(routineDot, n)
		default:
			add(keyDot, n)
		}
	}
	for _, n := range r.names { // they show if the number has no room
		add(keyDot, n.Step)
	}
	return paths
}

// maxListedSteps bounds the steps that a page lists for its script, on each side of the one shown.
const maxListedSteps = 200

// scriptAttributes returns what the page's script needs to scrub, to play and to jump. Its stops are
// the key events, or the steps that change the value whose history is shown.
func (l *layout) scriptAttributes() templ.Attributes {
	var stops []int
	for _, r := range l.rows {
		for _, n := range r.names {
			if n.text != "" {
				stops = append(stops, n.Step)
			}
		}
	}
	for _, t := range l.Tracks {
		if t.History != nil {
			stops = append(stops, nearby(t.History.changes[1:], l.Step)...)
		} else if t.Run.isPlainDot != nil {
			for _, e := range t.Run.Events {
				stops = append(stops, e.Step)
			}
		}
	}
	slices.Sort(stops)
	stops = slices.DeleteFunc(slices.Compact(stops), func(n int) bool { return n > l.Last })
	return templ.Attributes{
		"data-axis":    l.axis.String(),
		"data-stops":   joinSteps(nearby(stops, l.Step)),
		"data-skips":   joinSteps(l.Skips()),
		"data-hurries": l.Tracks[0].Run.HasRoutine && len(stops) > 0,
	}
}

// Skips returns the steps that Next, Back and Play pass over: the [Run.Skips] that all tracks have.
func (d Drawing) Skips() []int {
	return slices.DeleteFunc(slices.Clone(d.Tracks[0].Run.Skips), func(n int) bool {
		return d.Conceals || n >= d.Last || !contains(d.Tracks[len(d.Tracks)-1].Run.Skips, n)
	})
}

func nearby(sorted []int, step int) []int {
	i, _ := slices.BinarySearch(sorted, step)
	return sorted[max(0, i-maxListedSteps):min(len(sorted), i+maxListedSteps)]
}

func joinSteps(steps []int) string { return strings.Trim(fmt.Sprint(steps), "[]") }

// nameAttributes returns the attributes of a name, except its class.
func (l *layout) nameAttributes(n *name) templ.Attributes {
	a := templ.Attributes{"title": n.tooltip(), "data-step": strconv.Itoa(n.Step)}
	if n.id != "" {
		a["id"] = n.id
	}
	if n.id != "" && n.look == failure {
		a["aria-keyshortcuts"] = "v"
	}
	if n.Step == l.Step {
		a["aria-current"] = "step"
	}
	return a
}
