package pictureview

import (
	"cmp"
	"image/color"
	"slices"
	"strings"

	"interleave/engine/render/diagram"
	"interleave/engine/render/textwidth"
	"interleave/engine/scene"
)

// sectionWidth is the width of a section of columns, in em of the smallest type.
const sectionWidth textwidth.Em = placesWidth / smallest

// signColours has the colour of a caption's sign.
var signColours = map[diagram.SignKind]color.RGBA{
	diagram.SignOfDifference:  violet,
	diagram.SignOfNoConcern:   dim,
	diagram.SignOfDivergence:  red,
	diagram.SignOfConvergence: green,
}

// chooseSections selects the columns to draw and splits them into sections, in their original order. Columns with the
// failure or its cause are always drawn, however many sections they need. Other columns are added only while everything
// fits in one section: first diverged columns, then answers that the step has changed, then the columns of the page's
// first section.
func chooseSections(columns []diagram.Column, width textwidth.Em) (sections [][]diagram.Column) {
	isChosen := map[string]bool{}
	used := textwidth.Em(0)
	take := func(width textwidth.Em, matters func(diagram.Column) bool) {
		for _, c := range columns {
			fits := used == 0 || used+c.Width <= width // the first column is taken however wide it is
			if matters(c) && !isChosen[c.Key] && fits {
				isChosen[c.Key] = true
				used += c.Width
			}
		}
	}
	unlimited := 1000 * width
	take(unlimited, func(c diagram.Column) bool { return slices.ContainsFunc(c.Places, isFlagged) })
	take(width, func(c diagram.Column) bool { return c.SignKind == diagram.SignOfDivergence })
	take(width, func(c diagram.Column) bool { return c.Changes != nil && c.Sign != "" && !c.IsLog })
	take(width, func(c diagram.Column) bool { return c.IsFirst })
	for _, c := range columns {
		if !isChosen[c.Key] {
			continue
		}
		if sections == nil || widthOf(sections[len(sections)-1])+c.Width > width {
			sections = append(sections, nil)
		}
		sections[len(sections)-1] = append(sections[len(sections)-1], c)
	}
	return sections
}

func widthOf(columns []diagram.Column) (sum textwidth.Em) {
	for _, c := range columns {
		sum += c.Width
	}
	return sum
}

// fitColumn adapts a column to a still picture. A log loses the room that it reserves for later entries. A single
// value shows its hint. Each slot becomes wide enough to show its head and its text in two lines.
func (p *pen) fitColumn(c diagram.Column) diagram.Column {
	if c.IsLog {
		c = withoutUnusedEntries(c)
	}
	slot := 0
	for _, place := range c.Places {
		if place.Shape == scene.Queue {
			continue
		}
		if len(place.Items) == 1 && place.Shape != scene.Slots {
			place.Items[0].Sub = cmp.Or(place.Items[0].Sub, place.Hint)
		}
		for i := range place.Items {
			slot = max(slot, p.slotWidth(c, place.Items, i))
		}
		c.Width = max(c.Width, min(sectionWidth, textwidth.Em(len(place.Items)*slot+2*gap)/smallest))
		if quote := quoteOf(place); quote != "" {
			need := p.twoLineWidth(style{regular, smallest, red}, quote) + 7*gap
			c.Width = max(c.Width, min(sectionWidth, textwidth.Em(need)/smallest))
		}
	}
	return c
}

// slotWidth returns the least width of the slot of item i. In a log, equal neighbours are drawn as one box, so they
// divide the width of their text between them.
func (p *pen) slotWidth(c diagram.Column, items []scene.Item, i int) int {
	text := items[i].Text
	letters := style{regular, smallest, ink}
	if hasBadge(items[i]) {
		text = "▲ " + text
		letters.typeface = bold
	}
	need := p.twoLineWidth(letters, text) + 3*gap/2
	switch {
	case c.IsLog:
		first, end := stretchAround(items, i)
		return need / (end - first)
	case i < len(c.Heads):
		return max(need, p.twoLineWidth(style{regular, smallest, dim}, c.Heads[i])+gap/2)
	}
	return need
}

// stretchAround returns the range of the entries that form one box with entry i.
func stretchAround(entries []scene.Item, i int) (first, end int) {
	isAlike := func(other scene.Item) bool {
		return other.Text == entries[i].Text && other.Look == entries[i].Look && other.Flag == entries[i].Flag
	}
	first, end = i, i+1
	for first > 0 && isAlike(entries[first-1]) {
		first--
	}
	for end < len(entries) && isAlike(entries[end]) {
		end++
	}
	return first, end
}

func withoutUnusedEntries(log diagram.Column) diagram.Column {
	used := 1
	for _, place := range log.Places {
		used = max(used, place.Cover.Through)
		for i, item := range place.Items {
			if item.Look != scene.Absent || item.Text != "" || item.Flag != scene.NoFlag {
				used = max(used, i+1)
			}
		}
		for _, mark := range place.Marks {
			used = max(used, mark.Through)
		}
	}
	if used >= len(log.Heads) {
		return log
	}
	for i, place := range log.Places {
		log.Places[i].Items = place.Items[:min(used, len(place.Items))]
	}
	const leastWidth textwidth.Em = 18 // for its title and its sign
	log.Width = max(leastWidth, log.Width*textwidth.Em(used)/textwidth.Em(len(log.Heads)))
	log.Heads = log.Heads[:used]
	return log
}

// markInvolved flags the items of a column that are part of the failure or its cause, but lack the badge.
func markInvolved(c diagram.Column) {
	for row, flags := range c.Involved {
		for i, flag := range flags {
			switch flag {
			case scene.Harm:
				c.Places[row].Items[i].Flag = alsoFailure
			case scene.Cause:
				c.Places[row].Items[i].Flag = alsoCause
			}
		}
	}
}

// drawTable draws replicas as rows, and returns the y below them.
func (p *pen) drawTable(y int, s subject, replicas []scene.Node, columns []diagram.Column) int {
	_, omitted := s.chooseNodes(replicas)
	for i, c := range columns {
		markInvolved(c)
		columns[i] = p.fitColumn(c)
	}
	sections := chooseSections(columns, sectionWidth)
	for _, section := range sections {
		edges := []int{placesLeft}
		total := widthOf(section)
		for i := range section {
			edges = append(edges, placesLeft+int((placesWidth+2*gap)*widthOf(section[:i+1])/total))
		}
		y = p.drawCaptions(y, edges, section)
		for row, n := range replicas {
			if hasNode(omitted, n.Key) || !slices.ContainsFunc(section, func(c diagram.Column) bool { return c.Places[row].Title != "" }) {
				continue
			}
			top := y
			p.drawName(top, s, n)
			for i, c := range section {
				y = max(y, p.drawRow(edges[i], top, edges[i+1]-edges[i]-2*gap, c.IsLog, c.Places[row])+gap)
			}
			y = p.drawVersionLabel(y, s, n)
		}
		y += gap
	}
	return p.drawNote(y, s.describeOmitted(omitted))
}

// drawCaptions draws the titles, signs and heads of a section's columns, which begin at edges. It returns the y below them.
// All heads stand on one line, which the sign of a column without heads may share.
func (p *pen) drawCaptions(y int, edges []int, section []diagram.Column) int {
	widthOf := func(i int) int { return edges[i+1] - edges[i] - 2*gap }
	headsTop := y + titleHeight
	bottom := y
	for i, c := range section {
		below := p.drawTitleAndSign(edges[i], y, widthOf(i), c)
		bottom = max(bottom, below)
		if hasHeads(c) {
			headsTop = max(headsTop, below)
		}
	}
	for i, c := range section {
		if hasHeads(c) {
			bottom = max(bottom, p.drawHeads(edges[i], headsTop, widthOf(i), c))
		}
	}
	return bottom
}

// drawTitleAndSign draws the title of a column, with its sign beside it or else below it. It returns the y below them.
func (p *pen) drawTitleAndSign(x, y, width int, c diagram.Column) int {
	colour := signColours[c.SignKind]
	if p.drawTitle(x, y, width, c.Title, c.Sign, colour) {
		return y + titleHeight
	}
	return p.drawParagraph(x, y+titleHeight-4, width, 2, style{regular, smallest, colour}, c.Sign) + 4
}

func hasHeads(c diagram.Column) bool {
	return slices.ContainsFunc(c.Heads, func(head string) bool { return head != "" })
}

// drawHeads draws the names of a column's slots, and returns the y below them.
func (p *pen) drawHeads(x, y, width int, c diagram.Column) int {
	small := style{regular, smallest, dim}
	each := width / len(c.Heads)
	isCrowded := slices.ContainsFunc(c.Heads, func(head string) bool { return p.measure(small, head) > each-gap })
	mostLines := 1
	for i, head := range c.Heads {
		if c.IsLog && isCrowded {
			head, _, _ = strings.Cut(head, " ") // its number
		}
		if c.IsLog && p.measure(small, head) > each {
			continue
		}
		lines := p.wrap(each, 2, small, head)
		for n, line := range lines {
			p.drawCentred(x+i*width/len(c.Heads), y-4+n*small.size, each, small, line)
		}
		mostLines = max(mostLines, len(lines))
	}
	return y + titleHeight - 6 + (mostLines-1)*small.size
}
