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

// The measures of a table of replicas, in pixels.
const (
	nameWidth     = 130
	captionHeight = 62
	leastEm       = 15 // for each em that a column needs
)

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

// drawTable draws the first replicas as rows, with the columns of the first band and, as far as
// they fit, those with the failure or its cause.
func (p *pen) drawTable(top int, s *engine.Scenario, replicas []scene.Node, columns []stage.Column) {
	const left, room = margin + padding + nameWidth, Width - 2*margin - 2*padding - nameWidth
	replicas = replicas[:min(len(replicas), maxNodes)]
	p.fillRect(margin, top, Width-2*margin, Height-padding-top, white)
	pitch := min((Height-padding-gap-top-captionHeight)/len(replicas), 2*itemHeight+gap)
	rowTop := func(row int) int { return top + captionHeight + gap + row*pitch }
	for row, n := range replicas {
		p.drawFitted(margin+padding, rowTop(row)+24, nameWidth-gap, bold, 26, ink, cmp.Or(n.Title, s.TitleOf(n.Key)))
		role, _, _ := strings.Cut(n.Role, " · ")
		p.drawFitted(margin+padding, rowTop(row)+46, nameWidth-gap, regular, 17, dim, cmp.Or(string(n.Condition), role))
	}
	columns, total := chooseColumns(columns, room/leastEm)
	x := left
	for _, c := range columns {
		width := int(room*c.Width/total) - padding
		p.drawCaption(x, top, width, c)
		for row := range replicas {
			p.drawRow(x, rowTop(row), width, pitch-itemHeight >= markHeight, c, c.Places[row])
		}
		x += width + padding
	}
}

// chooseColumns returns the columns that fit the room, in their order, and their width.
func chooseColumns(columns []stage.Column, room stage.Em) (chosen []stage.Column, width stage.Em) {
	has := func(flag scene.Flag) func(stage.Column) bool {
		return func(c stage.Column) bool {
			return slices.ContainsFunc(c.Places, func(p scene.Place) bool { return p.HasFlag(flag) })
		}
	}
	hasDiverged := func(c stage.Column) bool { return signColour(c.Sign) == red }
	isChosen := map[string]bool{}
	for _, matters := range []func(stage.Column) bool{has(scene.Harm), has(scene.Cause), hasDiverged, func(c stage.Column) bool { return c.IsFirst }} {
		for _, c := range columns {
			if matters(c) && !isChosen[c.Key] && (width == 0 || width+c.Width <= room) {
				isChosen[c.Key], width = true, width+c.Width
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(columns), func(c stage.Column) bool { return !isChosen[c.Key] }), width
}

func (p *pen) drawCaption(x, top, width int, c stage.Column) {
	signX, signY := x+p.drawFitted(x, top+32, width, bold, 19, ink, c.Title)+gap, top+32
	if c.Heads == nil {
		signX, signY = x, top+58
	}
	if c.Sign != "" {
		p.drawFitted(signX, signY, x+width-signX, bold, 17, signColour(c.Sign), c.Sign)
	}
	for i, head := range c.Heads {
		p.drawFitted(x+i*width/len(c.Heads)+gap/2, top+58, width/len(c.Heads), regular, 15, dim, head)
	}
}

// drawRow draws the place of one replica. In a log, neighbours in the same state are one box.
func (p *pen) drawRow(x, y, width int, hasRoomForMarks bool, c stage.Column, place scene.Place) {
	slots := slotCount(place)
	edge := func(slot int) int { return x + slot*(width+gap/2)/slots }
	if place.Shape == scene.Queue {
		p.fillRect(x, y, width, itemHeight, paper)
	}
	for first := 0; first < min(len(place.Items), slots); {
		item, end := place.Items[first], first+1
		for c.IsLog && end < len(place.Items) && place.Items[end].Text == item.Text && place.Items[end].Look == item.Look && place.Items[end].Flag == item.Flag {
			end++
		}
		p.drawItem(edge(first), y, edge(end)-edge(first)-gap/2, item)
		first = end
	}
	if place.Cover.Through > 0 {
		p.drawItem(x, y, edge(place.Cover.Through)-x-gap/2, scene.Item{Text: place.Cover.Label, Look: scene.Disk})
	}
	var labels []string
	colour := dim
	for _, mark := range place.Marks {
		if labels = append(labels, mark.Label); mark.Flag != scene.NoFlag {
			colour = flagColours[mark.Flag]
			p.fillRect(edge(mark.Through)-gap/2, y-2, 3, itemHeight+6, colour)
		}
	}
	if hasRoomForMarks {
		p.drawFitted(x, y+itemHeight+19, width, regular, 15, colour, strings.Join(labels, ", "))
	}
}
