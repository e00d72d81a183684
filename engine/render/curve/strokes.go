package curve

import (
	"sort"
	"strconv"
)

// The size of the picture in the units of its paths.
const (
	unitsWide = 1000
	unitsHigh = 200
)

// columnWidth is the distance in units below which changes are drawn as one. It bounds the size of a path, however
// many steps a run has.
const columnWidth = 4

// A stroke is a horizontal or a vertical piece of a line. y grows downwards.
type stroke struct {
	x1, y1, x2, y2 int
	isFalse        bool
}

func (l *layout) x(step int) int { return int(l.X(max(step, l.First))*unitsWide + 0.5) }

// trace returns the strokes of the points of a line, which ends at the position right.
func (l *layout) trace(points []Point, right int) (all []stroke) {
	if points == nil {
		return nil
	}
	before := Point{IsGap: true}
	x := l.x(points[0].Step)
	for len(points) > 0 {
		count := l.countBefore(points, x+columnWidth)
		next := right
		if count < len(points) {
			next = l.x(points[count].Step)
		}
		all = append(all, l.traceColumn(before, points[:count], x)...)
		before = points[count-1]
		if !before.IsGap {
			y := l.scale.y(before.Value)
			all = append(all, stroke{x, y, next, y, before.IsFalse})
		}
		points = points[count:]
		x = next
	}
	return all
}

// countBefore returns how many points stand left of a position, and at least 1.
func (l *layout) countBefore(points []Point, x int) int {
	return 1 + sort.Search(len(points)-1, func(i int) bool { return l.x(points[i+1].Step) >= x })
}

// traceColumn returns the vertical stroke that covers the values of one column and the value before them, if those
// differ. So a peak that lasts a single step of a long run still shows.
func (l *layout) traceColumn(before Point, column []Point, x int) []stroke {
	values := emptyRange.with(before)
	isFalse := false
	for _, p := range column {
		values = values.with(p)
		isFalse = isFalse || p.IsFalse
	}
	if values.low >= values.high {
		return nil
	}
	from, to := l.scale.y(values.low), l.scale.y(values.high)
	if !before.IsGap && before.Value == values.high {
		from, to = to, from // the path then goes on without a break
	}
	return []stroke{{x, from, x, to, isFalse}}
}

// pathOf returns the SVG path of the strokes that are false, or of the others.
func pathOf(strokes []stroke, isFalse bool) string {
	var path []byte
	add := func(command byte, number int) {
		path = strconv.AppendInt(append(path, command), int64(number), 10)
	}
	x, y := -1, -1
	for _, s := range strokes {
		if s.isFalse != isFalse {
			continue
		}
		if s.x1 != x || s.y1 != y {
			add('M', s.x1)
			add(' ', s.y1)
		}
		if s.y1 == s.y2 {
			add('H', s.x2)
		} else {
			add('V', s.y2)
		}
		x, y = s.x2, s.y2
	}
	return string(path)
}
