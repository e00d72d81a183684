package pictureview

import (
	"slices"
	"strings"

	"interleave/engine/render/diagram"
	"interleave/engine/scene"
)

const quoteOpening = "without the patch:"

// A cure is the item that the page draws solid green, because the run fails there without the patch.
// The zero value means that there is none.
type cure struct {
	node    string
	place   string
	item    int
	failure string // what the item says without the patch
}

func findCure(drawn *diagram.Diagram) cure {
	var c cure
	c.node, c.place, c.item, c.failure = drawn.Cure()
	return c
}

// markPlace returns a place of the given node, as it is drawn. If the place holds the cure, that item gets the flag
// cured, and the place gets a mark with that flag. The mark's label is the quote: "without the patch: ✕ …".
func (c cure) markPlace(node string, place scene.Place) scene.Place {
	if c.failure == "" || node != c.node || place.ID() != c.place {
		return place
	}
	place.Items = slices.Clone(place.Items)
	place.Items[c.item].Flag = cured
	quote := scene.Mark{Label: quoteOpening + " ✕ " + c.failure, Through: c.item + 1, Flag: cured}
	place.Marks = slices.Insert(slices.Clone(place.Marks), 0, quote)
	return place
}

// markNodes applies markPlace to all places of the nodes.
func (c cure) markNodes(nodes []scene.Node) {
	for i, n := range nodes {
		nodes[i].Places = slices.Clone(n.Places)
		for j, place := range n.Places {
			nodes[i].Places[j] = c.markPlace(n.Key, place)
		}
	}
}

// markColumns applies markPlace to all places of a table.
func (c cure) markColumns(replicas []scene.Node, columns []diagram.Column) {
	for _, column := range columns {
		for row, n := range replicas {
			column.Places[row] = c.markPlace(n.Key, column.Places[row])
		}
	}
}

// quoteOf returns the label of the mark that markPlace has added to a place, or "".
func quoteOf(place scene.Place) string {
	if len(place.Marks) == 0 || place.Marks[0].Flag != cured {
		return ""
	}
	return place.Marks[0].Label
}

// drawQuote draws a quote on pale red, in as many lines as it needs in the given width, and returns the y below it.
// It stands under the middle of the cure, or as near to that as the width allows.
func (p *pen) drawQuote(x, y, width, middle int, quote string) int {
	const mostLines = 8
	letters := style{regular, smallest, red}
	lines := p.wrap(width-2*gap, mostLines, letters, quote)
	if len(lines) > 1 { // break after the colon, so that ✕ stays with the failure
		failure := strings.TrimPrefix(quote, quoteOpening+" ")
		lines = slices.Concat(p.wrap(width-2*gap, mostLines, letters, quoteOpening), p.wrap(width-2*gap, mostLines, letters, failure))
	}
	frame := box{y: y + gap/2, height: len(lines)*letters.lineHeight() + gap}
	for _, line := range lines {
		frame.width = max(frame.width, p.measure(letters, line)+2*gap)
	}
	frame.x = max(x, min(middle-frame.width/2, x+width-frame.width))
	p.fill(frame, radius, redFill)
	for i, line := range lines {
		p.drawCentred(frame.x, frame.y+gap/2+i*letters.lineHeight(), frame.width, letters, line)
	}
	return frame.y + frame.height
}
