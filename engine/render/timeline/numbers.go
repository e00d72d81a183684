package timeline

import (
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/render/curve"
)

// The history of a number is drawn as a curve, in the place of its waves.

// The smallest size of that curve in em: a phone's width, and the height that tracked.css gives it in a low window.
const (
	curveWidth  = 25
	curveHeight = 3.5
)

// beginLines gives each wave an empty line, unless there are too many.
func (h *History) beginLines() {
	if len(h.waves) > curve.MaxLines {
		return
	}
	for _, w := range h.waves {
		h.lines = append(h.lines, curve.Line{Name: w.title})
	}
}

// addPoint extends a line with a cell's value, whose words in the diagram are text. It drops all lines if the value is
// no number, or if the diagram does not show it as one, as with the index of a node.
func (h *History) addPoint(line int, p curve.Point, value, text string) {
	if h.lines == nil {
		return
	}
	number, isNumber := curve.Parse(value)
	p.Value = number
	p.IsGap = !isNumber
	isMissing := value == "" || engine.Bare(value)
	if isMissing || isNumber && strings.Contains(text, value) {
		h.lines[line].Add(p)
	} else {
		h.lines = nil
	}
}

// endLines drops the lines if none of them ever has a number.
func (h *History) endLines() {
	hasNumber := func(l curve.Line) bool { return len(l.Points) > 1 || !l.Points[0].IsGap }
	if !slices.ContainsFunc(h.lines, hasNumber) {
		h.lines = nil
	}
}

// overstates reports whether the cell with the given full key is a counter that claims too much at a step.
func (r *Run) overstates(step int, key string) bool {
	return r.extended != nil && r.extended.Replicas().At(step).Overstates(key)
}

// drawsCurves reports whether the history is a number in all runs that have it.
func (l *layout) drawsCurves() bool {
	hasRows := func(t Track) bool { return t.History != nil && t.History.lines == nil }
	return l.history != nil && !slices.ContainsFunc(l.Tracks, hasRows)
}

// A curveRow is the history of a number in one run.
type curveRow struct {
	curve.Curve
	waves            []wave
	scaleRoom, lines templ.Component // see drawCurves
}

func (l *layout) addCurve(t Track) {
	c := curve.Curve{
		Title: t.History.label, Lines: t.History.lines, Step: l.Last, Last: l.Last,
		Width: curveWidth, Height: curveHeight, HasLegend: true,
	}
	l.rows = append(l.rows, &row{run: t.Run, spans: t.History.differs, curve: &curveRow{Curve: c, waves: t.History.waves}})
}

// slots returns some room for each change, so that a long run does not squeeze the few steps that matter.
func (c *curveRow) slots(lane int) (all []slot) {
	for _, line := range c.Lines {
		for _, p := range line.Points[:min(len(line.Points), maxSlots+1)] {
			if p.Step <= c.Last {
				all = append(all, slot{step: p.Step, lane: lane, right: dotWidth})
			}
		}
	}
	return all
}

// drawCurves lays the curves out along the axis. Two runs share their scale, so that equal values are equally high.
func (l *layout) drawCurves() {
	for _, r := range l.rows {
		if r.curve == nil {
			continue
		}
		r.curve.X = l.axis.x
		for _, other := range l.rows {
			if other != r && other.curve != nil {
				r.curve.Beside = other.curve.Lines
			}
		}
		r.curve.scaleRoom, r.curve.lines = r.curve.RenderApart()
	}
}

// A shownValue is the value of a line at the cursor, in the diagram's words.
type shownValue struct{ name, text, class string }

func (c *curveRow) valuesAt(step int) (all []shownValue) {
	for i, class := range c.Inks() {
		w := c.waves[i]
		v := shownValue{name: w.title, text: w.textAt(max(step, 0)), class: class}
		if c.Lines[i].At(max(step, 0)).IsFalse {
			v.text += " ✕"
			v.class += " is-false"
		}
		all = append(all, v)
	}
	return all
}
