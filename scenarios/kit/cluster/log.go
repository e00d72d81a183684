package cluster

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine/scene"
)

// Log shows a replicated log as the built-in reports do: as one bar, in which applied and flushed entries look
// different from the rest. The entries are numbered from 1. Their texts appear once, above all replicas. Slots
// that no preset fills are narrow. A bracket below the bar shows the committed entries, unless you add a [Place.Mark]
// whose label begins with "commit".
//
// committed, applied and flushed count entries from the front. Pass -1 for applied or flushed if the model has no
// such index. The cells are those of [Card.Slots], and "applied" and "flushed". Log has called [Place.Holds] already:
// replicas have diverged if a committed entry differs, and otherwise lag by these indexes.
func (c *Card) Log(key, title string, entries Collection, committed, applied, flushed int8) *Place {
	p := c.Slots(key, title, entries, scene.Plain)
	p.isLog = true
	data := scene.Data{Kind: scene.Entries, Position: int(committed), Unit: [2]string{"entry", "entries"}}
	data.Content = scene.Contents(p.place.Items)
	for i := range p.place.Items {
		item := &p.place.Items[i]
		index := int8(i + 1)
		switch {
		case item.Look == scene.Absent:
			item.Text = ""
			continue
		case index <= flushed:
			item.Look = scene.Flushed
		case index <= applied:
			item.Look = scene.Applied
		}
		item.Uncommitted = index > committed
		item.Sub = joinDetail(*item)
		item.Text = fmt.Sprint(index)
	}
	if applied >= 0 {
		p.Mark("applied", "applied", applied)
		data.Progress = append(data.Progress, scene.Progress{Index: int(applied), Behind: "applied fewer"})
	}
	if flushed >= 0 {
		p.Mark("flushed", "flushed", flushed)
		data.Progress = append(data.Progress, scene.Progress{Index: int(flushed), Behind: "flushed fewer"})
	}
	return p.Holds(data)
}

// markCommitted draws the commit index of a log. The bar alone cannot show it where logs conflict, since each entry
// then has its own text in place of the word "committed".
//
// The mark has no cell, because a new cell would change the digest in shared links. It is added last, so that
// [Place.Term] does not take it for the author's.
func (p *Place) markCommitted() {
	isCommitIndex := func(m scene.Mark) bool { return strings.HasPrefix(strings.ToLower(m.Label), "commit") }
	if !p.isLog || slices.ContainsFunc(p.place.Marks, isCommitIndex) {
		return
	}
	committed := max(0, min(p.place.Data.Position, len(p.place.Items)))
	mark := scene.Mark{Label: fmt.Sprint("committed ", committed), Through: committed}
	p.place.Marks = slices.Insert(p.place.Marks, 0, mark)
}
