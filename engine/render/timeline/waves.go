package timeline

import (
	"fmt"
	"slices"

	"interleave/engine/render/textwidth"
)

// maxVisibleWaves is the number of lanes of a history that fit the bar. More of them scroll.
const maxVisibleWaves = 3

// addWaves adds a lane for each component that has the track's value. In a second run, a component gets a lane
// only if its history differs from its history in the first run.
func (l *layout) addWaves(t Track, isSecond bool) {
	if t.History == nil {
		return
	}
	if l.drawsCurves() {
		l.addCurve(t)
		return
	}
	for _, w := range t.History.waves {
		isSame := func(first wave) bool { return first.node == w.node && slices.Equal(first.segments, w.segments) }
		if isSecond && slices.ContainsFunc(l.history.waves, isSame) {
			continue
		}
		l.rows = append(l.rows, &row{title: w.title, run: t.Run, node: w.node, spans: t.History.differs, segments: w.upTo(l.Last)})
	}
}

// upTo returns the segments that begin by a step.
func (w wave) upTo(step int) []segment {
	count, _ := slices.BinarySearchFunc(w.segments, step+1, func(s segment, step int) int { return s.first - step })
	return w.segments[:count]
}

func (w wave) textAt(step int) string {
	segments := w.upTo(step)
	return segments[len(segments)-1].text
}

// scrolls reports whether the lanes of a history need to scroll. A history replaces the lanes of events, and may
// have more lanes than fit into their space.
func (l *layout) scrolls() bool {
	if l.history == nil || l.drawsCurves() || len(l.history.waves) <= maxVisibleWaves {
		return false
	}
	r := l.Tracks[0].Run
	return r.hasTooMany(r.lanes) || len(l.history.waves) > len(r.lanes)
}

// slot returns the room for a value, which stands to the right of the step that sets it.
func (s segment) slot(lane int) slot {
	const padding, widest = 1.2, 16
	return slot{step: s.first, lane: lane, right: min(float64(textwidth.Of(s.text))+padding, widest)}
}

// A block is a segment as it is drawn, or several that are too narrow to tell apart.
type block struct {
	text, tooltip string
	width         float64
	isDense       bool
}

func (l *layout) blocks(r *row) (all []block) {
	const narrowest, legible = 0.008, 0.024 // shares of the lane
	for i, s := range r.segments {
		end := l.Last + 1
		if i+1 < len(r.segments) {
			end = r.segments[i+1].first
		}
		width := l.axis.x(end) - l.axis.x(s.first)
		last := len(all) - 1
		followsNarrow := last >= 0 && (all[last].isDense || all[last].width < narrowest)
		if width < narrowest && followsNarrow {
			all[last] = block{tooltip: "Many changes", width: all[last].width + width, isDense: true}
		} else {
			b := block{tooltip: fmt.Sprintf("From step %d: %s", s.first, s.text), width: width}
			if width >= legible || len(s.text) == 1 { // a cut "12" would read as "1"
				b.text = s.text
			}
			all = append(all, b)
		}
	}
	return all
}
