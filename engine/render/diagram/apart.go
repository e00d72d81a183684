package diagram

import (
	"cmp"
	"slices"

	"interleave/engine"
	"interleave/engine/internal/replicas"
	"interleave/engine/scene"
)

// Compare outlines each item that differs in the other run, and draws all others pale. A reader takes a pale item for
// equal, so the comparison covers all that a cell shows: its value, its second line and its look. Flags do not count.

const (
	apartClass = "apart"
	apartWords = "differs in the other run"
)

// isCompared reports whether the diagram is shown beside a diagram of another run.
func (r *renderer) isCompared() bool { return r.Twin.Nodes != nil || r.Apart != nil }

// placeInOtherRun returns the counterpart of p, a place of n, in [Options.Twin]. It returns the zero place if the
// other run lacks p.
func (r *renderer) placeInOtherRun(n scene.Node, p scene.Place) scene.Place {
	twin, _ := placeAt(r.Twin, placeKeyOf(n, p))
	return twin
}

// findSharedFailure returns the item that the other run shows as its failure, if it is the same in this run and
// violates a property here too. Otherwise it returns the zero spot. A run highlights only its most important failure,
// so a failure that both runs have would look like one that the other version has caused.
func (r *renderer) findSharedFailure() spot {
	failures := flaggedSpots(r.Twin, scene.Harm)
	if len(failures) == 0 || !r.Scene.HasFlag(scene.Harm) {
		return spot{}
	}
	at := failures[0]
	own, _ := placeAt(r.Scene, at.placeKey)
	twin, _ := placeAt(r.Twin, at.placeKey)
	if at.isMark || at.index >= len(own.Items) || !looksSame(own.Items[at.index], twin.Items[at.index]) {
		return spot{}
	}
	isViolating := func(key string) bool {
		return slices.ContainsFunc(r.verdicts, func(v engine.PropertyStatus) bool { return v.IsRequiredViolation() && slices.Contains(v.Cells, key) })
	}
	if !selectsAny(isViolating, own.Cells) && !selectsAny(isViolating, own.Items[at.index].Cells) {
		return spot{}
	}
	return at
}

// comparesScenes reports whether p is compared with [Options.Twin], and not by [Options.Apart].
func (r *renderer) comparesScenes(p scene.Place) bool { return r.Twin.Nodes != nil && p.Tree == nil }

// findApartItems reports, for each item of p, whether it differs in the other run. A queue is compared by its
// members, in any order. If it has an item more often than the other queue, the last copies differ.
func (r *renderer) findApartItems(n scene.Node, p scene.Place) []bool {
	apart := make([]bool, len(p.Items))
	if !r.isCompared() {
		return apart
	}
	others := slices.Clone(r.placeInOtherRun(n, p).Items)
	for i, item := range p.Items {
		isSame := func(other scene.Item) bool { return isDrawnAlike(item, other) }
		switch {
		case !r.comparesScenes(p):
			apart[i] = selectsAny(r.Apart, item.Cells)
		case p.Shape != scene.Queue:
			apart[i] = i >= len(others) || !isSame(others[i])
		case slices.ContainsFunc(others, isSame):
			match := slices.IndexFunc(others, isSame)
			others = slices.Delete(others, match, match+1)
		default:
			apart[i] = true
		}
	}
	return apart
}

func isDrawnAlike(a, b scene.Item) bool {
	return looksSame(a, b) && a.Sender == b.Sender && showsUncommitted(a) == showsUncommitted(b)
}

// isMarkApart reports whether mark i of p reads differently in the other run.
func (r *renderer) isMarkApart(n scene.Node, p scene.Place, i int) bool {
	if !r.comparesScenes(p) {
		return selectsAny(r.Apart, p.Marks[i].Cells)
	}
	return !slices.ContainsFunc(r.placeInOtherRun(n, p).Marks, func(other scene.Mark) bool { return readsSame(other, p.Marks[i]) })
}

// apartParts says which parts of a place, other than its items and marks, differ in the other run.
type apartParts struct {
	hint    bool
	cover   bool
	vacancy bool // the place is empty, but the other is not
}

func (r *renderer) findApartParts(n scene.Node, p scene.Place) apartParts {
	if !r.comparesScenes(p) || selectsAny(r.Hide, p.Cells) {
		return apartParts{}
	}
	twin := r.placeInOtherRun(n, p)
	return apartParts{
		hint:    p.Hint != twin.Hint,
		cover:   p.Cover.Label != twin.Cover.Label || p.Cover.Through != twin.Cover.Through,
		vacancy: len(p.Items) == 0 && len(twin.Items) > 0,
	}
}

// compareAsCell compares p again, since a table words some items differently from a card: a single value takes the
// hint as its second line, and a log is a bar. It must be called before the items are reworded.
func (r *renderer) compareAsCell(c *column, n scene.Node, p *shownPlace) {
	twin := r.placeInOtherRun(n, p.Place)
	if !r.comparesScenes(p.Place) || len(twin.Items) == 0 {
		return
	}
	items := p.rows[0]
	switch {
	case c.isLog:
		own := c.barEntries(p.Place)
		others := r.newColumn(r.replicasOf(r.Twin), c.Place).barEntries(twin)
		for i := range items {
			items[i].isApart = !items[i].isHidden && (i >= len(others) || own[i] != others[i])
		}
	case c.isSingleValue() && len(items) == 1 && !items[0].isHidden:
		items[0].isApart = !isDrawnAlike(withHintAsSub(p.Place), withHintAsSub(twin))
	}
}

// withHintAsSub returns the first item of p, with the hint of p as its second line unless it has one.
func withHintAsSub(p scene.Place) scene.Item {
	item := p.Items[0]
	item.Sub = cmp.Or(item.Sub, p.Hint)
	return item
}

// A barEntry is what the bar of a log shows of an entry, together with the head above it.
type barEntry struct {
	content       head
	word          string
	look          scene.Look
	isUncommitted bool
}

// barEntries returns the entries of a log in the column, as they are drawn without flags and without levelLog.
func (c *column) barEntries(log scene.Place) []barEntry {
	heads := c.heads(func(scene.Place, scene.Item) bool { return false })
	committed := replicas.CountCommitted(log)
	entries := make([]barEntry, len(log.Items))
	for i, item := range log.Items {
		item.Flag = scene.NoFlag
		entries[i] = barEntry{look: item.Look, isUncommitted: showsUncommitted(item)}
		if i < len(heads) {
			entries[i].word = withCommitted(c.entryWord(i, item, heads[i]), i < committed)
		}
		if !isAbsent(item) {
			entries[i].content = head{item.Text, item.Sub}
		}
	}
	return entries
}

// marksDifference reports whether the diagram outlines an item. A difference in a column that the table leaves out
// does not count.
func (r *renderer) marksDifference() bool {
	if !r.isCompared() {
		return false
	}
	for _, n := range r.cards() {
		for _, p := range r.placesToShow(n) {
			if r.newCardPlace(n, p).marksDifference() {
				return true
			}
		}
	}
	t := r.newShownTable()
	if t == nil {
		return false
	}
	isMarked := func(cell shownCell) bool { return cell.place != nil && cell.place.marksDifference() }
	for _, section := range t.sections {
		for _, c := range section.columns {
			if slices.ContainsFunc(c.cells, isMarked) {
				return true
			}
		}
	}
	return false
}

func (p shownPlace) marksDifference() bool {
	return p.apart.vacancy || slices.ContainsFunc(slices.Concat(p.rows...), func(item shownItem) bool { return item.isApart })
}
