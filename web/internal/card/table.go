package card

import (
	"cmp"
	"image/color"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/engine/stage"
)

// bandRoom is the width of a band of columns, in em of the smallest type.
const bandRoom stage.Em = placesRoom / smallest

// signColour returns the colour of a caption's sign.
func signColour(sign string) color.RGBA {
	switch {
	case strings.HasPrefix(sign, "="), strings.HasSuffix(sign, "damaged"):
		return dim
	case strings.HasPrefix(sign, "✕"):
		return red
	case strings.HasPrefix(sign, "✓"):
		return green
	}
	return violet
}

// chooseBands returns the columns to draw, in their order. Those with the failure or its cause take as many bands as
// they need. Those that have diverged, and then those of the page's first band, fill up a single one.
func chooseBands(columns []stage.Column, room stage.Em) (bands [][]stage.Column) {
	isChosen, used := map[string]bool{}, stage.Em(0)
	take := func(room stage.Em, matters func(stage.Column) bool) {
		for _, c := range columns {
			if matters(c) && !isChosen[c.Key] && (used == 0 || used+c.Width <= room) {
				isChosen[c.Key], used = true, used+c.Width
			}
		}
	}
	take(1000*room, func(c stage.Column) bool { return slices.ContainsFunc(c.Places, isFlagged) })
	take(room, func(c stage.Column) bool { return signColour(c.Sign) == red })
	take(room, func(c stage.Column) bool { return c.IsFirst })
	for _, c := range columns {
		if !isChosen[c.Key] {
			continue
		}
		if bands == nil || widthOf(bands[len(bands)-1])+c.Width > room {
			bands = append(bands, nil)
		}
		bands[len(bands)-1] = append(bands[len(bands)-1], c)
	}
	return bands
}

func widthOf(columns []stage.Column) (sum stage.Em) {
	for _, c := range columns {
		sum += c.Width
	}
	return sum
}

// drawTable draws replicas as rows, and returns the y below them.
func (p *pen) drawTable(y int, s *engine.Scenario, replicas []scene.Node, columns []stage.Column) int {
	rows := make([]int, len(replicas))
	for i := range rows {
		rows[i] = i
	}
	rows = keepFlagged(rows, maxNodes, func(row int) bool { return hasFlaggedPlace(replicas[row]) })
	for _, band := range chooseBands(columns, bandRoom) {
		edges, total := []int{placesLeft}, widthOf(band)
		for i := range band {
			edges = append(edges, placesLeft+int((placesRoom+2*gap)*widthOf(band[:i+1])/total))
		}
		top := y
		for i, c := range band {
			y = max(y, p.drawCaption(edges[i], top, edges[i+1]-edges[i]-2*gap, c))
		}
		for _, row := range rows {
			if !slices.ContainsFunc(band, func(c stage.Column) bool { return c.Places[row].Title != "" }) {
				continue
			}
			n, top := replicas[row], y
			p.drawName(top, cmp.Or(n.Title, s.TitleOf(n.Key)), n)
			for i, c := range band {
				y = max(y, p.drawRow(edges[i], top, edges[i+1]-edges[i]-2*gap, c.IsLog, c.Places[row])+gap)
			}
		}
		y += gap
	}
	return y
}

// drawCaption draws the title of a column and the names of its slots, and returns the y below them.
func (p *pen) drawCaption(x, y, room int, c stage.Column) int {
	p.drawTitle(x, y, room, c.Title, c.Sign, signColour(c.Sign))
	if !slices.ContainsFunc(c.Heads, func(head string) bool { return head != "" }) {
		return y + titleHeight
	}
	small, each := style{regular, smallest, dim}, room/len(c.Heads)
	for i, head := range c.Heads {
		if c.IsLog && p.measure(small, head) > each {
			head, _, _ = strings.Cut(head, " ") // its number
		}
		if !c.IsLog || p.measure(small, head) <= each {
			p.drawCentred(x+i*room/len(c.Heads), y+titleHeight-4, each, small, head)
		}
	}
	return y + 2*titleHeight - 6
}
