package diagram

import (
	"cmp"
	"slices"

	"interleave/engine/render/textwidth"
	"interleave/engine/scene"
)

// The shelves of a replica are one band along the bottom of its row. The markup also has their queues in the fold,
// which shelves.css shows in a window that is too narrow for shelves. Whether a table has shelves depends on the
// setup, and never on the step or the version.

// mostShelvedRows is the number of rows with shelves that a low window has room for.
const mostShelvedRows = 2

// shelvedRowHeight is the least height of a row with shelves, with the gap above it.
const shelvedRowHeight textwidth.Em = 10

// A shownShelf is one shelf of one replica.
type shownShelf struct {
	scene.Place
	caption string // the title on the screen
	class   string
	slots   []shownItem
}

// chooseShelves takes the queues that ask for it out of the fold, if the rows have room for a band.
func (r *renderer) chooseShelves(t *shownTable) {
	hasLabels := slices.ContainsFunc(t.first, func(c *column) bool { return c.labelLines() > 0 })
	hasRoom := !hasLabels && len(t.replicas) <= mostShelvedRows
	if !r.layout.is(slimLayout) || r.Large || !hasRoom {
		return
	}
	for _, c := range t.later {
		if c.Shelf != nil {
			c.isShelved = true
			t.fold.shelved = append(t.fold.shelved, c.Title)
		}
	}
}

func (t *table) hasShelves() bool {
	return slices.ContainsFunc(t.later, func(c *column) bool { return c.isShelved })
}

// unshelved returns the columns that a laptop shows in the fold.
func (t *table) unshelved() []*column {
	return slices.DeleteFunc(slices.Clone(t.later), func(c *column) bool { return c.isShelved })
}

func (r *renderer) newShownShelves(t *table, row int) (shelves []shownShelf) {
	for _, c := range t.later {
		if c.isShelved && c.places[row] != nil {
			shelves = append(shelves, r.newShownShelf(t.replicas[row], *c.places[row]))
		}
	}
	return shelves
}

// newShownShelf prepares the shelf of the queue p, a place of n. It stays empty while a question hides the queue.
func (r *renderer) newShownShelf(n scene.Node, p scene.Place) shownShelf {
	shown := shownShelf{Place: p, class: joinClasses("place shelf", r.focusClass(n, p))}
	shown.caption = cmp.Or(p.Shelf.Title, p.Title)
	shown.Hint = ""
	if selectsAny(r.Hide, p.Cells) {
		return shown
	}
	if p.Shelf.Hint != "" {
		shown.caption = p.Title // the hint needs the room
		shown.Hint = p.Shelf.Hint
	}
	old, _ := placeAt(r.before, placeKeyOf(n, p))
	for i, item := range p.Shelf.Items {
		shown.slots = append(shown.slots, newShelfSlot(item, lacksEntry(old.Shelf, i)))
	}
	return shown
}

// lacksEntry reports whether a shelf has an empty slot at an index. shelf may be nil.
func lacksEntry(shelf *scene.Shelf, i int) bool {
	return shelf != nil && i < len(shelf.Items) && isAbsent(shelf.Items[i])
}

func newShelfSlot(item scene.Item, isNew bool) shownItem {
	if item.ID != "" {
		item.ID = "shelf/" + item.ID // the fold has the same entry
	}
	look := looks[item.Look]
	slot := shownItem{Item: item}
	slot.class = joinClasses("thing", look.class, flagClasses[item.Flag], textIf(item.Sub != "", "named"), textIf(isNew, "changed"))
	slot.note = joinNotes(look.words, flagNames[item.Flag], textIf(isNew, "just changed"))
	return slot
}
