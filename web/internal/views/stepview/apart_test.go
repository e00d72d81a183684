package stepview

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/enginetest"
	"interleave/engine/scene"
	"interleave/web/internal/views/stepview/board"
)

// In the two diagrams of a comparison, a cell is marked exactly if its value, its second line or its look differs.
// Flags do not count, queues compare by their members, and levelled logs by their real entries.
func TestMarksAreTheDifferences(t *testing.T) {
	for name, link := range map[string]string{
		"a second line":  "/s/hdds-16810?k=11&w=patched&p=report",
		"a levelled log": "/s/hdds-16832?a=21&w=a.add-always.b.add-always.c.add-always&p=report",
	} {
		t.Run(name, func(t *testing.T) {
			at := parseLink(t, link)
			c := newMarkCheck(t, at.Scenario)
			c.checkPage(at)
			c.wantBothKinds()
		})
	}
}

// A markCheck renders comparisons of one report, and counts the cells that it has checked.
type markCheck struct {
	*testing.T
	scenario      *engine.Scenario
	reader        pageReader
	marked, equal int
}

func newMarkCheck(t *testing.T, s *engine.Scenario) *markCheck {
	all := enginetest.ReuseMachines([]*engine.Scenario{s})
	return &markCheck{T: t, scenario: all[0], reader: newPageReader(t, all[0])}
}

func (c *markCheck) wantBothKinds() {
	if c.marked == 0 || c.equal == 0 {
		c.Errorf("the runs have %d cells that differ and %d equal ones, want some of each", c.marked, c.equal)
	}
}

// checkPage compares the two diagrams of the page at an address, and returns the page.
func (c *markCheck) checkPage(at address.Address) *Page {
	p := c.reader.pageAt(at)
	var markup strings.Builder
	if err := board.View(p.Board).Render(c.Context(), &markup); err != nil {
		c.Fatal(err)
	}
	pair := parseElement(c.T, markup.String())
	diagrams := pair.findAll("stage")
	sides := [2]map[string]drawnPlace{}
	for i := range sides {
		sides[i] = readPlaces(diagrams[i], p.Runs[i].Diagram().Scene)
	}
	marksAny := false
	for i, own := range sides {
		for key, place := range own {
			marksAny = marksAny || slices.ContainsFunc(place.cells, func(cell drawnCell) bool { return cell.isMarked })
			twin, isDrawn := sides[1-i][key]
			if !isDrawn && hasPlace(p.Runs[1-i].Diagram().Scene, key) {
				continue // with other settings or versions, the other row may have no room for this column
			}
			c.checkPlace(fmt.Sprintf("%s: in run %d, %s", at, i+1, key), place, twin)
		}
	}
	if isPale := pair.has("has-difference"); isPale != marksAny {
		c.Errorf("%s: equal cells are pale: %t, want %t", at, isPale, marksAny)
	}
	return p
}

func hasPlace(drawing scene.Scene, key string) bool {
	node, id, _ := strings.Cut(key, "/")
	return slices.ContainsFunc(drawing.Node(node).Places, func(p scene.Place) bool { return p.ID() == id })
}

func (c *markCheck) checkPlace(where string, own, twin drawnPlace) {
	if twin.cells == nil && len(own.cells) == 1 && own.cells[0].look == "vacant" {
		twin = own // an empty place does not differ from one that the other version lacks
	}
	unmatched := slices.Clone(twin.cells)
	for i, cell := range own.cells {
		isEqual := i < len(twin.cells) && cell.equals(twin.cells[i])
		if own.isQueue {
			match := slices.IndexFunc(unmatched, cell.equals)
			isEqual = match >= 0
			if isEqual {
				unmatched = slices.Delete(unmatched, match, match+1)
			}
		}
		if cell.isMarked == isEqual {
			c.Errorf("%s, cell %d is marked: %t, want %t\nit is %+v\nthe other run has %+v", where, i, cell.isMarked, !isEqual, cell, twin.cells)
		}
		if isEqual {
			c.equal++
		} else {
			c.marked++
		}
	}
}

// A drawnPlace is a place as the markup has it. An empty queue has one cell, which stands for its emptiness.
type drawnPlace struct {
	isQueue bool
	cells   []drawnCell
}

type drawnCell struct {
	value, secondLine, look string
	word                    string     // on the bar of a log
	entry                   scene.Item // of a log, as the model has it
	isLevelled              bool
	isFlagged               bool
	isMarked                bool
}

func (c drawnCell) equals(b drawnCell) bool {
	if c.isLevelled || b.isLevelled {
		return c.entry.Text == b.entry.Text && c.entry.Sub == b.entry.Sub && c.entry.Look == b.entry.Look && c.entry.State == b.entry.State
	}
	if c.look == "absent" && (c.isFlagged || b.isFlagged) { // the flag alone makes a log call an entry "missing"
		c.word = b.word
	}
	return c.value == b.value && c.secondLine == b.secondLine && c.look == b.look && c.word == b.word
}

var (
	lookClass = regexp.MustCompile(`\b(in-memory|on-disk|absent|deleted|held|damaged|applied|flushed|vacant|uncommitted|sender\d)\b`)
	// highlightNotes follow the words of a cell in its text for a screen reader.
	highlightNotes = regexp.MustCompile(`(^|, )(failure|cause|saved by the patch|just changed|differs in the other run)\b.*`)
)

// readPlaces returns the places of a rendered diagram by "node/place". drawing is its scene.
func readPlaces(drawn *element, drawing scene.Scene) map[string]drawnPlace {
	all := map[string]drawnPlace{}
	for _, place := range drawn.findAll("place") {
		node := place.closest(func(e *element) bool { return e.attributes["data-node"] != "" }).attributes["data-node"]
		id := place.attributes["data-place"]
		isLog := place.closest(func(e *element) bool { return e.has("entries") }) != nil
		isLevelled := isLog && strings.Contains(place.text(), "state up to entry")
		drawn := drawnPlace{isQueue: place.has("queue")}
		for _, item := range slices.Concat(place.findAll("thing"), place.findAll("vacant")) {
			if item.has("rest") {
				continue // it only counts the members that have no room
			}
			cell := readCell(item)
			if isLog {
				places := drawing.Node(node).Places
				entries := places[slices.IndexFunc(places, func(p scene.Place) bool { return p.ID() == id })].Items
				cell.readEntry(item, entries[len(drawn.cells)], isLevelled)
			}
			drawn.cells = append(drawn.cells, cell)
		}
		all[node+"/"+id] = drawn
	}
	return all
}

func readCell(item *element) drawnCell {
	cell := drawnCell{
		look:      strings.Join(lookClass.FindAllString(item.attributes["class"], -1), " "),
		isFlagged: item.has("harm") || item.has("cause"),
		isMarked:  item.has("apart"),
	}
	for _, part := range item.children {
		switch part.name {
		case "b":
			cell.value = strings.TrimSpace(part.text())
		case "small":
			cell.secondLine = part.text()
		}
	}
	return cell
}

// readEntry completes the cell of a log. The bar has one word for a whole stretch, and the names stand above it, so
// the word comes from the text for a screen reader, and the name from the model's entry.
func (cell *drawnCell) readEntry(item *element, entry scene.Item, isLevelled bool) {
	_, notes, _ := strings.Cut(item.findAll("sr")[0].text(), ", ")
	cell.word = highlightNotes.ReplaceAllString(notes, "")
	cell.entry = entry
	cell.value = ""
	if entry.Look != scene.Absent {
		cell.value = entry.Text
		cell.secondLine = entry.Sub
		cell.isLevelled = isLevelled
	}
}
