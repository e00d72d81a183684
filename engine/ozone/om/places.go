package om

import (
	"strconv"

	"interleave/engine/scene"
)

// The titles of the places that the drawings of all OMs share.
const (
	PlaceLog    = "Raft log"
	PlaceBuffer = "Double buffer"
	PlaceCache  = "Table cache"
	PlaceDB     = "RocksDB"
)

// Drawing builds the places and items of one OM. Its value is the key of the OM's component,
// such as "om1". Its methods take the keys of cells without that prefix.
type Drawing string

// Cells returns the full keys of cells of the OM.
func (d Drawing) Cells(keys ...string) []string {
	full := make([]string, len(keys))
	for i, key := range keys {
		full[i] = string(d) + "/" + key
	}
	return full
}

// ID returns an item ID that no other OM uses.
func (d Drawing) ID(kind, name string) string { return string(d) + "-" + kind + "-" + name }

// Log returns the OM's Raft log, with one slot for each entry.
func (d Drawing) Log(entries []scene.Item, marks ...scene.Mark) scene.Place {
	return scene.Place{Title: PlaceLog, Term: "Log", Essential: true, Items: entries, Marks: marks}
}

// LogEntry returns the slot of entry i in the Raft log. It shows the cell "log/i".
func (d Drawing) LogEntry(i int8, request string, look scene.Look) scene.Item {
	index := strconv.Itoa(int(i))
	return scene.Item{ID: d.ID("log", index), Text: index, Sub: request, Look: look, Cells: d.Cells("log/" + index)}
}

// Mark returns a mark under the log that covers the entries through an index: "applied 3".
func (d Drawing) Mark(label, term string, through int8, cell string) scene.Mark {
	return scene.Mark{Label: label + " " + strconv.Itoa(int(through)), Term: term, Through: int(through), Cells: d.Cells(cell)}
}

// Queue returns a queue of log entries. An entry slides into the OM's first queue from its slot in
// the log, and then from queue to queue.
func (d Drawing) Queue(title, term, cell string, look scene.Look, entries []int8) scene.Place {
	place := scene.Place{Title: title, Term: term, Shape: scene.Queue, Cells: d.Cells(cell)}
	for _, i := range entries {
		index := strconv.Itoa(int(i))
		place.Items = append(place.Items, scene.Item{ID: d.ID("entry", index), From: d.ID("log", index), Text: index, Look: look})
	}
	return place
}

// Buffer returns the double buffer, with entries that are applied and not flushed.
func (d Drawing) Buffer(cell string, entries []int8) scene.Place {
	return d.Queue(PlaceBuffer, "Double buffer", cell, scene.Memory, entries)
}

// Cache returns the table cache, half as wide as the node, with one slot for each key.
func (d Drawing) Cache(rows ...scene.Item) scene.Place {
	return scene.Place{Title: PlaceCache, Hint: "memory", Term: "Table cache", Span: scene.Columns / 2, Items: rows}
}

// LoseCache returns the table cache, with every slot shown as "not running" if isGone is true. It links the cache
// to the cell "state", which shows whether the process runs.
func (d Drawing) LoseCache(cache scene.Place, isGone bool) scene.Place {
	cache.Cells = append(cache.Cells, d.Cells("state")...)
	for i := range cache.Items {
		if item := &cache.Items[i]; isGone {
			item.Sub = "not running"
			item.Term = ""
			item.Look = scene.Absent
		}
	}
	return cache
}

// DB returns RocksDB, half as wide as the node, with one slot for each key.
func (d Drawing) DB(rows ...scene.Item) scene.Place {
	return scene.Place{Title: PlaceDB, Hint: "disk", Term: "RocksDB", Span: scene.Columns / 2, Items: rows}
}

// indexRange returns the indexes from..to.
func indexRange(from, to int8) []int8 {
	var all []int8
	for i := from; i <= to; i++ {
		all = append(all, i)
	}
	return all
}
