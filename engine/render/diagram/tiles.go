package diagram

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"interleave/engine/internal/replicas"
	"interleave/engine/render/textwidth"
	"interleave/engine/scene"
)

// A short log draws each entry as a tile with its number, name and state, so that the reader need not look up at the
// heads. The markup also has the log as a bar, which tiles.css shows in a window that is too narrow for tiles.
// Whether a log gets tiles depends on the survey, and never on the step.

const (
	tileForState     textwidth.Em = 4.5 // the width of a tile that says "applied"
	tileForCommitted textwidth.Em = 5.5
	tileSqueeze      textwidth.Em = 2 // the extra width of a row if the diagram has no cards, since its gutter is then narrower
	maxTileLines                  = 4 // including the lines of labels under the row
)

// A tile is the text of one entry.
type tile struct {
	number, state string
	name          []string // its lines
	class         string
	stateClass    string
}

func hasTiles(c *column) bool { return c.hasTiles }

// chooseTiles gives tiles to each log of the row whose words fit them, and widens it as needed.
func (r *renderer) chooseTiles(row []*column) {
	available := r.layout.width
	if len(r.cards()) == 0 {
		available += tileSqueeze
	}
	labelLines := 0
	for _, c := range row {
		labelLines = max(labelLines, c.labelLines())
	}
	if r.isNarrated() {
		labelLines = min(labelLines, 1) // the row of a chapter grows for the others
	}
	for _, c := range row {
		if !c.isLog || c.isLengthy() {
			continue
		}
		if r.hasGauges(c) && !r.Large {
			continue // only a chapter with few places has the height for both
		}
		lines := 2 + c.tileNameLines() // with the number and the state
		width := max(c.width, textwidth.Em(math.Ceil(float64(c.tilePitch()*c.spanOf(len(c.Items))+columnGap))))
		if lines+labelLines <= maxTileLines && widthOf(row)-c.width+width <= available {
			c.hasTiles = true
			c.width = width
		}
	}
}

// tilePitch returns the width that a tile needs. It may leave out "committed" if a pointer under the log says that.
func (c *column) tilePitch() textwidth.Em {
	state := tileForCommitted
	if c.hasCommitPointer() {
		state = tileForState
	}
	return max(state, c.extent.head[wrapped]+cellPadding)
}

func (c *column) hasCommitPointer() bool {
	return slices.ContainsFunc(c.labelledMarks(), func(m scene.Mark) bool { return strings.Contains(m.Label, "commit") })
}

// tileNameLines returns the number of lines that the longest name of an entry takes in a tile.
func (c *column) tileNameLines() int {
	if c.extent.longestName+cellPadding > c.tilePitch() {
		return 2
	}
	return 1
}

// newTiles returns the tile of each entry of a log. An entry that [scene.Place.Cover] covers gets an empty tile.
func (c shownColumn) newTiles(log shownPlace) []tile {
	tiles := make([]tile, len(log.rows[0]))
	for i, entry := range log.rows[0] {
		switch {
		case entry.isHidden:
			tiles[i] = tile{number: entry.Text}
		case i >= log.Cover.Through && i < len(c.heads):
			tiles[i] = c.newTile(i, entry.Item, i < log.countCommitted())
		}
	}
	return tiles
}

func (c shownColumn) newTile(i int, entry scene.Item, isCommitted bool) tile {
	own := head{cmp.Or(entry.Text, c.heads[i].number), entry.Sub}
	if isAbsent(entry) {
		own = c.heads[i]
	}
	t := tile{number: own.number, class: joinClasses("tile", c.headClass(i))}
	// Each tile has the same lines, even if they are blank, so that the numbers of a log line up.
	t.name = make([]string, c.tileNameLines())
	if c.isSpare(i) {
		return t
	}
	t.name[0] = own.name
	if tightSetting*textwidth.Of(own.name)+cellPadding > c.tilePitch() {
		t.name = own.nameInTwoLines()
	}
	for len(t.name) < c.tileNameLines() {
		t.name = append(t.name, "")
	}
	t.state = withCommitted(c.entryWord(i, entry, own), isCommitted)
	switch {
	case t.state == replicas.CommittedWord && c.hasCommitPointer():
		t.stateClass = tileForCommitted.From() // the pointer says it too, so the word shows only with all its padding
	case textwidth.Of(t.state) >= tileForState:
		t.stateClass = (tileForCommitted - cellPadding).From()
	}
	return t
}
