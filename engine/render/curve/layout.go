package curve

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"

	"interleave/engine/render/textwidth"
)

// Lengths in em.
const (
	lineHeight = 1.1
	textGap    = 0.5 // between a text and what it names
	markWidth  = 1.9
)

// Lines of equal value are drawn a little apart, so that none hides another. These are pixels.
const (
	lineDistance = 2.5
	bundleWidth  = 7.5 // of all lines together
)

// A layout is a [Curve] with everything in its place.
type layout struct {
	Curve
	scale valueRange
	lines []drawnLine
}

type drawnLine struct {
	Line
	class   string  // of its ink
	shift   float64 // downwards, in pixels
	strokes []stroke
}

// A label is a text that is tied to a position in units, and moved from there by a distance in em.
type label struct {
	words  []word
	x, y   int
	dx, dy float64
	anchor string // the value of text-anchor
}

type word struct{ text, class string }

func (c Curve) layOut() *layout {
	l := &layout{Curve: c, scale: c.newScale()}
	right := l.x(c.Step + 1)
	if c.hasJoined() {
		right = l.x(c.Joined.From)
	}
	gaps := float64(len(c.Lines) - 1)
	distance := min(lineDistance, bundleWidth/max(gaps, 1))
	for i, class := range c.Inks() {
		line := c.Lines[i]
		l.lines = append(l.lines, drawnLine{
			Line:    line,
			class:   class,
			shift:   (float64(i) - gaps/2) * distance,
			strokes: l.trace(line.between(c.First, c.Step), right),
		})
	}
	return l
}

// Inks returns the CSS class that colours each line, and its name.
func (c Curve) Inks() (classes []string) {
	count := 0
	for _, line := range c.Lines {
		if line.IsThin {
			classes = append(classes, "ink-thin")
			continue
		}
		count++
		classes = append(classes, "ink"+strconv.Itoa(count))
	}
	return classes
}

// labels returns the names of the lines, and the labels of the levels that are drawn.
func (l *layout) labels() []label {
	if l.Joined == nil {
		return l.placeNames()
	}
	if !l.hasJoined() {
		return l.tipLabels()
	}
	var ends []label
	for _, level := range l.levels() {
		for _, text := range level.Label {
			ends = append(ends, label{words: []word{{text, l.levelClass(level)}}, x: unitsWide, y: l.scale.y(level.Value)})
		}
	}
	return append(l.placeNames(), l.stack(ends)...)
}

func (l *layout) levelClass(level *Level) string {
	switch {
	case level == l.Joined:
		return "joined"
	case level.IsFailure:
		return "dashed is-false"
	}
	return "dashed"
}

func (l *layout) levelPath(level *Level) string {
	return fmt.Sprintf("M%d %dH%d", l.x(level.From), l.scale.y(level.Value), unitsWide)
}

// tipLabels names each line at its right end. Lines of equal value share a label.
func (l *layout) tipLabels() (all []label) {
	for _, line := range l.lines {
		now := line.At(l.Step)
		if now.IsGap || l.Step < l.First {
			continue
		}
		y := l.scale.y(now.Value)
		i := slices.IndexFunc(all, func(other label) bool { return other.y == y })
		if i < 0 {
			i = len(all)
			all = append(all, label{x: l.x(l.Step + 1), y: y})
		}
		all[i].addName(line)
	}
	return l.stack(all)
}

func (b *label) addName(line drawnLine) {
	const longest = 16
	name := line.Name
	if letters := []rune(name); len(letters) > longest {
		name = string(letters[:longest-1]) + "…"
	}
	if len(b.words) > 0 {
		b.words[len(b.words)-1].text += ", "
	}
	b.words = append(b.words, word{name, line.class})
}

func (b label) text() (all string) {
	for _, w := range b.words {
		all += w.text
	}
	return all
}

func (b label) width() float64 { return float64(textwidth.Of(b.text())) }

// stack puts labels to the right of their positions. A label that would cover the one above it hangs below that one.
func (l *layout) stack(labels []label) []label {
	slices.SortStableFunc(labels, func(a, b label) int { return cmp.Compare(a.y, b.y) })
	for i := range labels {
		b := &labels[i]
		b.anchor = "start"
		b.dx = textGap
		if i == 0 {
			continue
		}
		above := labels[i-1]
		if distance := float64(b.y-above.y) * l.Height / unitsHigh; distance < above.dy+lineHeight {
			b.y = above.y
			b.dy = above.dy + lineHeight
		}
	}
	return labels
}

// labelsWidth returns the room in em that the labels need right of the lines, at any step.
func (l *layout) labelsWidth() (width float64) {
	const regularType = 0.96 // textwidth.Of errs on the wide side
	var names label
	for _, line := range l.lines {
		names.addName(line)
	}
	width = names.width()
	for _, level := range l.levels() {
		for _, text := range level.Label {
			width = max(width, float64(textwidth.Of(text)))
		}
	}
	return regularType*width + textGap
}

// marks returns those of the marks up to the step shown that have room. Later marks count too, so that none disappears.
func (l *layout) marks() (placed []Mark) {
	for _, m := range l.Marks {
		if m.Step < l.First {
			continue
		}
		width := max(markWidth, 0.7*float64(len(strconv.Itoa(m.Step))))
		isNear := func(other Mark) bool { return math.Abs(l.X(m.Step)-l.X(other.Step))*l.Width < width }
		if !slices.ContainsFunc(placed, isNear) {
			placed = append(placed, m)
		}
	}
	return slices.DeleteFunc(placed, func(m Mark) bool { return m.Step > l.Step })
}

func percent(position, whole int) string {
	return strconv.FormatFloat(100*float64(position)/float64(whole), 'f', 1, 64) + "%"
}

func em(length float64) string { return strconv.FormatFloat(length, 'f', 2, 64) + "em" }
