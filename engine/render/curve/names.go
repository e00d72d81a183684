package curve

import (
	"iter"
	"math"
	"slices"
)

// A name stands beside its line, where it covers nothing and no other line is near. To find such a place, the picture
// is divided into cells, and each place along the line gets a cost.

const (
	cellsPerEm = 3
	headroom   = 2 // cells above and below the picture that a name may use
)

// The costs of a place for a name.
const (
	coveringCost = 100 // for each cell of a line or a text that the name covers
	sharingCost  = 300 // if another line runs through the same point, so that the name could mean either
	nearnessCost = 2   // for each cell of a line that is just beside the name
	distanceCost = 30  // for a distance of the picture's width from the line's focus
)

// textBit marks a cell that a text or a level has taken. The lower bits stand for the lines.
const textBit = 1 << 7

const anyBit = math.MaxUint8

// A grid says which lines run through each cell of the picture.
type grid struct {
	cells         []uint8
	columns, rows int
}

// A box is a range of cells, with all its edges.
type box struct{ left, top, right, bottom int }

func (b box) grown(cells int) box {
	return box{b.left - cells, b.top - cells, b.right + cells, b.bottom + cells}
}

func (l *layout) newGrid() grid {
	g := grid{columns: int(l.Width * cellsPerEm), rows: int(l.Height*cellsPerEm) + 2*headroom}
	g.cells = make([]uint8, g.columns*g.rows)
	for i, line := range l.lines {
		for _, s := range line.strokes {
			g.fill(g.boxOf(s), 1<<i)
		}
	}
	for _, level := range l.levels() {
		y := l.scale.y(level.Value)
		g.fill(g.boxOf(stroke{x1: l.x(level.From), y1: y, x2: unitsWide, y2: y}), textBit)
	}
	return g
}

func (g grid) cellAt(x, y int) (column, row int) {
	return x * (g.columns - 1) / unitsWide, headroom + y*(g.rows-1-2*headroom)/unitsHigh
}

func (g grid) boxOf(s stroke) box {
	left, top := g.cellAt(s.x1, min(s.y1, s.y2))
	right, bottom := g.cellAt(s.x2, max(s.y1, s.y2))
	return box{left, top, right, bottom}
}

// rowsOf returns the part of each row that lies in a box.
func (g grid) rowsOf(b box) iter.Seq[[]uint8] {
	return func(yield func([]uint8) bool) {
		left, right := max(b.left, 0), min(b.right, g.columns-1)
		for row := max(b.top, 0); row <= min(b.bottom, g.rows-1) && left <= right; row++ {
			if !yield(g.cells[row*g.columns+left : row*g.columns+right+1]) {
				return
			}
		}
	}
}

func (g grid) fill(b box, bits uint8) {
	for row := range g.rowsOf(b) {
		for i := range row {
			row[i] |= bits
		}
	}
}

// count returns the number of cells in a box that have one of the bits.
func (g grid) count(b box, bits uint8) (cells int) {
	for row := range g.rowsOf(b) {
		for _, cell := range row {
			if cell&bits != 0 {
				cells++
			}
		}
	}
	return cells
}

func (g grid) has(b box) bool {
	return b.left >= 0 && b.top >= 0 && b.right < g.columns && b.bottom < g.rows
}

// A side says where a name stands from a point of its line.
type side struct {
	anchor string
	dx, dy float64 // to the middle of the text's height
	before float64 // the share of the text's width that is left of its position
	cost   float64
}

// The sides of a horizontal and of a vertical stroke.
var (
	aboveAndBelow = []side{{"start", 0.2, -0.9, 0, 0}, {"start", 0.2, 0.9, 0, 6}}
	leftAndRight  = []side{{"end", -textGap, 0, 1, 4}, {"start", textGap, 0, 0, 2}}
)

// placeNames returns the names of the lines, each beside its line. Lines that are alike share a label. If a line
// claims too much, its label stands at that stretch, and says so.
func (l *layout) placeNames() (all []label) {
	g := l.newGrid()
	var named uint8
	for _, isThin := range []bool{false, true} { // the main lines choose first
		for i, line := range l.lines {
			if line.IsThin != isThin || named&(1<<i) != 0 || line.strokes == nil {
				continue
			}
			var name label
			var alike uint8
			for j, other := range l.lines {
				if slices.Equal(line.strokes, other.strokes) {
					name.addName(other)
					alike |= 1 << j
				}
			}
			named |= alike
			if warning, ok := g.placeWarning(name, line.strokes, alike); ok {
				all = append(all, warning)
				continue
			}
			name, taken := g.place(name, line.strokes, alike, l.x(line.Focus))
			if isFree := g.has(taken) && g.count(taken, anyBit) == 0; isFree || !l.HasLegend {
				g.fill(taken, textBit)
				all = append(all, name)
			}
		}
	}
	return all
}

// placeWarning returns a name with the words "claims too much", beside the strokes that are false. ok is false if none is.
func (g grid) placeWarning(name label, strokes []stroke, own uint8) (warning label, ok bool) {
	wrong := slices.DeleteFunc(slices.Clone(strokes), func(s stroke) bool { return !s.isFalse })
	if len(wrong) == 0 {
		return warning, false
	}
	verb := " claims"
	if len(name.words) > 1 {
		verb = " claim"
	}
	warning.words = []word{{"✕ " + name.text() + verb + " too much", "is-false"}}
	warning, taken := g.place(warning, wrong, own, wrong[0].x1)
	g.fill(taken, textBit)
	return warning, true
}

// place returns a label at its cheapest place along some strokes, and its cells. own has the bits of the lines
// that it names, and focus is the position near which it should stand.
func (g grid) place(name label, strokes []stroke, own uint8, focus int) (placed label, taken box) {
	const mostStrokes = 24 // a line with more has no calm place anyway
	width := name.width()
	least := math.Inf(1)
	for i := 0; i < len(strokes); i += 1 + len(strokes)/mostStrokes {
		points, sides := g.pointsAlong(strokes[i])
		for _, p := range points {
			for _, s := range sides {
				cost := s.cost + distanceCost*math.Abs(float64(p.x-focus))/unitsWide
				if cost >= least {
					continue
				}
				b := g.boxBeside(p, s, width)
				cost += g.costOf(b, p, own)
				if cost < least {
					least = cost
					taken = b
					placed = label{words: name.words, x: p.x, y: p.y, dx: s.dx, dy: s.dy, anchor: s.anchor}
				}
			}
		}
	}
	return placed, taken
}

type position struct{ x, y int }

// pointsAlong returns points of a stroke, and the sides on which a name can stand there.
func (g grid) pointsAlong(s stroke) (points []position, sides []side) {
	const mostPoints = 12
	b := g.boxOf(s)
	length := b.right - b.left + b.bottom - b.top
	count := min(1+length/2, mostPoints)
	for i := range count {
		share := float64(2*i+1) / float64(2*count)
		points = append(points, position{s.x1 + int(share*float64(s.x2-s.x1)), s.y1 + int(share*float64(s.y2-s.y1))})
	}
	if s.y1 == s.y2 {
		return append(points, position{s.x1, s.y1}), aboveAndBelow
	}
	return points, leftAndRight
}

// boxBeside returns the cells of a text of some width in em.
func (g grid) boxBeside(p position, s side, width float64) box {
	column, row := g.cellAt(p.x, p.y)
	left := column + int(math.Round((s.dx-s.before*width)*cellsPerEm))
	middle := row + int(math.Round(s.dy*cellsPerEm))
	return box{left, middle - 1, left + int(width*cellsPerEm) - 1, middle + 1}
}

// costOf returns the cost of a name that fills a box, beside a point of the lines own.
func (g grid) costOf(b box, p position, own uint8) float64 {
	const outsideCost = 100 * coveringCost
	column, row := g.cellAt(p.x, p.y)
	cost := coveringCost * g.count(b, anyBit)
	cost += nearnessCost * g.count(b.grown(2), ^own)
	cost += nearnessCost * g.count(b.grown(1), own)
	if g.count(box{column, row, column, row}, ^own) > 0 {
		cost += sharingCost
	}
	if !g.has(b) {
		cost += outsideCost
	}
	return float64(cost)
}
