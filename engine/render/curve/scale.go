package curve

import (
	"math"
	"slices"

	"interleave/engine/render/textwidth"
)

// A valueRange has the lowest and the highest of some values.
type valueRange struct{ low, high float64 }

var emptyRange = valueRange{math.Inf(1), math.Inf(-1)}

func (r valueRange) with(p Point) valueRange {
	if p.IsGap {
		return r
	}
	if p.Value < r.low {
		r.low = p.Value
	}
	if p.Value > r.high {
		r.high = p.Value
	}
	return r
}

// y returns the position of a value in units. A number that never changes is in the middle.
func (r valueRange) y(value float64) int {
	if r.low >= r.high {
		return unitsHigh / 2
	}
	return int((r.high-value)/(r.high-r.low)*unitsHigh + 0.5)
}

// newScale returns the range of all values that the curve will show.
func (c Curve) newScale() valueRange {
	scale := emptyRange
	for _, line := range slices.Concat(c.Lines, c.Beside) {
		for _, p := range line.between(c.First, c.Last) {
			scale = scale.with(p)
		}
	}
	for _, level := range c.levels() {
		scale = scale.with(Point{Value: level.Value})
	}
	return scale
}

// A tick is a value on the scale.
type tick struct {
	text string
	y    int
}

// ticks returns the ends of the scale and the levels. As far as there is room, it adds the last value of each line, and
// all values of a line with few changes.
func (l *layout) ticks() (all []tick) {
	const fewChanges = 5
	if l.scale == emptyRange {
		return nil
	}
	values := []float64{l.scale.high, l.scale.low}
	for _, level := range l.levels() {
		values = append(values, level.Value)
	}
	for _, line := range l.Lines {
		points := line.between(l.First, l.Last)
		if len(points) > fewChanges {
			points = points[len(points)-1:]
		}
		for _, p := range slices.Backward(points) {
			if !p.IsGap {
				values = append(values, p.Value)
			}
		}
	}
	for _, value := range values {
		y := l.scale.y(value)
		isNear := func(t tick) bool { return math.Abs(float64(t.y-y))*l.Height/unitsHigh < lineHeight }
		if !slices.ContainsFunc(all, isNear) {
			all = append(all, tick{Format(value), y})
		}
	}
	return all
}

// scaleWidth returns the room in em that the ticks need left of the lines.
func (l *layout) scaleWidth() (width float64) {
	for _, t := range l.ticks() {
		width = max(width, float64(textwidth.Of(t.text))+textGap)
	}
	return width
}
