// Package curve draws a number over the steps of a run as SVG, with a named line for each node. The story of a
// converged run and the timeline both use it.
//
// The picture stretches to the box that a style sheet gives it, while its texts and strokes keep their size. The
// texts are placed for the smallest such box, so they cover no line in a larger one.
package curve

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"
)

// MaxLines is the number of lines that a reader can tell apart. A [Curve] must not have more.
const MaxLines = 6

// Curve is one number on several nodes.
type Curve struct {
	Title string // names the number for a screen reader
	Lines []Line
	// Beside has the lines of another curve, with which this one shares its scale.
	Beside []Line
	// The picture has room for the steps from First to Last, and draws them up to Step. Its scale does not depend on
	// Step, so a curve that grows from step to step stays in place.
	First, Step, Last int
	// X returns the position of a step, from 0 to 1. A value lasts until the next step, so X gets First to Last+1.
	X func(step int) float64
	// Width and Height are the smallest size of the picture in em, without the texts beside it.
	Width, Height float64
	// HasLegend says that the caller names the lines too. A name is then left out if it would cover a line.
	HasLegend bool

	// Joined is the green line in which all lines end. Until Step reaches it, the lines have their names at their
	// tips, and neither Joined nor Dashed is drawn. Both may be nil.
	Joined *Level
	Dashed *Level // where a line ends in another run
	Marks  []Mark // the most important first, since a mark is left out if an earlier one has its room
}

// Line is the number on one node.
type Line struct {
	Name   string
	Points []Point // in the order of their steps; the first is at step 0
	IsThin bool    // it is only the background of the other lines
	Focus  int     // the step near which its name should stand
}

// Point is a value that lasts from its step until the next point.
type Point struct {
	Step    int
	Value   float64
	IsGap   bool // the node has no value
	IsFalse bool // the value claims more than the node has
}

// Level is a horizontal line from a step to the right edge, with a label beyond that edge.
type Level struct {
	From      int
	Value     float64
	Label     []string // its lines
	Sentence  string   // says the same to a screen reader
	IsFailure bool
}

// Mark is a numbered step below the lines.
type Mark struct {
	Step   int
	IsGood bool
}

// Render returns the curve as SVG, between two empty pictures that keep room for its scale and its labels. They belong
// in a flex row, and need the style sheet of the diagram.
func (c Curve) Render() templ.Component { return c.layOut().renderWithMargins() }

// RenderApart is like [Curve.Render] for a curve without levels, whose lines must fill a given column. It returns
// the room for the scale separately, for the column to the left.
func (c Curve) RenderApart() (scaleRoom, lines templ.Component) {
	l := c.layOut()
	return room(l.scaleWidth()), l.render()
}

// Add appends a point, unless it only repeats the last one.
func (l *Line) Add(p Point) {
	if count := len(l.Points); count > 0 {
		last := l.Points[count-1]
		last.Step = p.Step
		if last == p {
			return
		}
	}
	l.Points = append(l.Points, p)
}

// At returns the point that is in force at a step.
func (l Line) At(step int) Point {
	return l.Points[l.indexAt(step)]
}

func (l Line) indexAt(step int) int {
	count, _ := slices.BinarySearchFunc(l.Points, step+1, func(p Point, step int) int { return cmp.Compare(p.Step, step) })
	return count - 1
}

// between returns the points that are in force from one step to another. It returns nil if last is before first.
func (l Line) between(first, last int) []Point {
	if last < first {
		return nil
	}
	return l.Points[l.indexAt(first) : l.indexAt(last)+1]
}

// Parse returns the number that a cell's value is. It refuses what only looks like one to a machine, such as "inf"
// or "0x1p4", and integers so large that two of them could become the same float.
func Parse(value string) (number float64, ok bool) {
	const exact = 1 << 53
	isDecimal := func(r rune) bool { return '0' <= r && r <= '9' || strings.ContainsRune("+-.eE", r) }
	if strings.TrimFunc(value, isDecimal) != "" {
		return 0, false
	}
	number, err := strconv.ParseFloat(value, 64)
	if err != nil || math.Abs(number) >= exact {
		return 0, false
	}
	return number, true
}

// Format returns a number as a curve prints it.
func Format(number float64) string {
	const longest = 18
	if text := strconv.FormatFloat(number, 'f', -1, 64); len(text) <= longest {
		return text
	}
	return strconv.FormatFloat(number, 'g', 6, 64)
}

func (p Point) String() string {
	if p.IsGap {
		return "none"
	}
	return Format(p.Value)
}

func (c Curve) hasJoined() bool { return c.Joined != nil && c.Step >= c.Joined.From }

// Description says in sentences what the curve shows.
func (c Curve) Description() string {
	if c.Step < c.First {
		return fmt.Sprintf("%s: the curve begins at step %d.", c.Title, c.First)
	}
	var clauses []string
	for _, line := range c.Lines {
		clauses = append(clauses, line.describe(c.First, c.Step))
	}
	text := fmt.Sprintf("%s from step %d to %d: %s.", c.Title, c.First, c.Step, strings.Join(clauses, ", "))
	if !c.hasJoined() {
		return text
	}
	for _, level := range c.levels() {
		text += " " + level.Sentence
	}
	return text
}

func (l Line) describe(from, to int) string {
	points := l.between(from, to)
	first, last := points[0], points[len(points)-1]
	if len(points) == 1 && first.IsGap {
		return l.Name + " has none"
	}
	text := fmt.Sprintf("%s stays at %s", l.Name, first)
	if slices.ContainsFunc(points, func(p Point) bool { return p.Value != first.Value || p.IsGap != first.IsGap }) {
		text = fmt.Sprintf("%s goes from %s to %s", l.Name, first, last)
	}
	if i := slices.IndexFunc(points, func(p Point) bool { return p.IsFalse }); i >= 0 {
		text += fmt.Sprint(" and claims too much at step ", points[i].Step)
	}
	return text
}

// levels returns those of Joined and Dashed that are set.
func (c Curve) levels() []*Level {
	return slices.DeleteFunc([]*Level{c.Joined, c.Dashed}, func(level *Level) bool { return level == nil })
}
