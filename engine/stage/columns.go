package stage

import (
	"slices"

	"interleave/engine/internal/replicas"
	"interleave/engine/scene"
)

// A Column is one place on all replicas, as a stage shows it. It serves renderers other than HTML.
type Column struct {
	Key, Title string
	Sign       string   // how the replicas compare here, such as "om2 lags"; empty: they are not compared
	Heads      []string // the names of its slots, if they have any
	Width      Em       // the least that it needs
	IsLog      bool     // neighbours with the same look and text form one stretch of a bar
	IsFirst    bool     // it stands in the first band, which is the row of each node

	// Places has the place of each replica, or the zero Place if one lacks it. Its items have only the
	// texts that the heads do not say, and its marks are those that need a label. Among slots, only the
	// one failure and its cause have a flag.
	Places []scene.Place
}

// Table returns the replicas that the stage draws as rows, and their columns. It returns nothing if
// all nodes are cards.
func (s *Stage) Table() (replicas []scene.Node, columns []Column) {
	r := newRenderer(s, Options{})
	r.isListing = true
	t := r.newShownTable()
	if t == nil {
		return nil, nil
	}
	for i, band := range t.bands {
		for _, c := range band.columns {
			out := Column{Key: c.ID(), Title: c.Title, Sign: c.sign.text, Width: c.width, IsLog: c.isLog, IsFirst: i == 0}
			for _, h := range c.heads {
				out.Heads = append(out.Heads, h.String())
			}
			for row := range c.cells {
				out.Places = append(out.Places, c.wordedPlace(row))
			}
			columns = append(columns, out)
		}
	}
	return t.replicas, columns
}

func (c shownColumn) wordedPlace(row int) (p scene.Place) {
	cell := c.cells[row]
	if cell.place == nil {
		return p
	}
	p = cell.place.Place
	p.Items, p.Marks = slices.Clone(p.Items), nil
	for i, item := range p.Items {
		switch {
		case i >= len(c.heads):
		case c.isLog:
			p.Items[i].Text, p.Items[i].Sub = c.entryWord(i, item, c.heads[i]), ""
			if p.Items[i].Text == entryWords[scene.Plain] && i < cell.place.countCommitted() {
				p.Items[i].Text = replicas.CommittedWord
			}
		default:
			p.Items[i] = withoutHead(item, c.heads[i].name)
		}
	}
	for i, shown := range slices.Concat(cell.place.rows...) {
		if p.Shape != scene.Queue && !shown.isBadge {
			p.Items[i].Flag = scene.NoFlag
		}
	}
	for _, pointer := range cell.pointers {
		for _, m := range pointer.marks {
			p.Marks = append(p.Marks, m.Mark)
		}
	}
	return p
}
