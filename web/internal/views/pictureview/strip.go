package pictureview

import (
	"image/color"
	"strings"

	"interleave/engine/scene"
)

// A stripEntry is a place of a node outside the cluster, such as a client. As on the page, such a node is a line of
// text above the others.
type stripEntry struct {
	title, value, hint string
	colour             color.RGBA // of the value
}

func stripEntries(n scene.Node) (entries []stripEntry) {
	for _, place := range placesThatMatter(n) {
		var values []string
		for _, item := range place.Items {
			values = append(values, strings.TrimSpace(item.Text+" "+item.Sub))
		}
		entry := stripEntry{title: place.Title, value: strings.Join(values, ", "), hint: place.Hint, colour: ink}
		if place.HasFlag(scene.Harm) {
			entry.colour = red
		}
		entries = append(entries, entry)
	}
	return entries
}

// drawStrip draws the name of a node beside its entries, in as many lines as they need. It returns the y below them.
func (p *pen) drawStrip(y int, name string, entries []stripEntry) int {
	const lineHeight, left, right = 34, placesLeft + 2*gap, placesLeft + placesWidth - 2*gap
	if entries == nil {
		return y
	}
	p.drawLine(margin, y+1, nameWidth-gap, style{bold, 22, ink}, name)
	x := left
	small := style{regular, smallest, dim}
	for _, e := range entries {
		strong := style{bold, smallest, e.colour}
		if x > left && x+p.measure(small, e.title+e.hint)+p.measure(strong, e.value)+2*gap > right {
			x = left
			y += lineHeight
		}
		if x == left {
			p.fill(box{placesLeft, y, placesWidth, lineHeight}, radius, paper)
		}
		x += p.drawLine(x, y+6, right-x, small, e.title) + gap
		x += p.drawLine(x, y+6, right-x, strong, e.value) + gap
		x += p.drawLine(x, y+6, right-x, small, e.hint) + 4*gap
	}
	return y + lineHeight + 3*gap/2
}
