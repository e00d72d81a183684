package pictureview

import (
	"cmp"
	"image/color"
	"slices"
	"strings"

	"interleave/engine/render/diagram"
	"interleave/engine/scene"
)

// The measures of places.
const (
	nameWidth   = 110
	placesLeft  = margin + nameWidth
	placesWidth = cardWidth - margin - placesLeft
	titleHeight = 28
	itemHeight  = 58
	markHeight  = 26
	radius      = 7
)

// These flags exist only in pictures. A failure or its cause may involve several values. As on the page, only one
// value of each kind is filled, and the others get a dashed outline.
const (
	alsoFailure = scene.Cause + 1 + iota
	alsoCause
	cured // the item of a [cure], which is filled too
)

func hasBadge(item scene.Item) bool {
	return item.Flag == scene.Harm || item.Flag == scene.Cause || item.Flag == cured
}

// itemColours returns the inside and the letters of an item.
func itemColours(item scene.Item) (inside, letters color.RGBA) {
	switch {
	case item.Flag == scene.Harm:
		return red, white
	case item.Flag == scene.Cause:
		return amberFill, amber
	case item.Flag == cured:
		return green, white
	case item.Flag == alsoFailure:
		return white, red
	case item.Flag == alsoCause:
		return white, amber
	}
	switch item.Look {
	case scene.Memory, scene.Applied:
		return memoryFill, ink
	case scene.Disk, scene.Flushed:
		return diskFill, ink
	case scene.Absent, scene.Deleted:
		return paper, dim
	case scene.Blocked:
		return waitFill, violet
	}
	return plainFill, ink
}

func flagColour(flag scene.Flag) color.RGBA {
	switch flag {
	case scene.Harm:
		return red
	case scene.Cause:
		return amber
	}
	return dim
}

func isFlagged(p scene.Place) bool {
	return p.HasFlag(scene.Harm) || p.HasFlag(scene.Cause) || p.HasFlag(cured)
}

// withoutCause clears the flags that mark the cause of the bug.
func withoutCause(drawing scene.Scene) scene.Scene {
	drawing.Nodes = slices.Clone(drawing.Nodes)
	for n, node := range drawing.Nodes {
		places := slices.Clone(node.Places)
		for i, place := range places {
			places[i].Items = slices.Clone(place.Items)
			places[i].Marks = slices.Clone(place.Marks)
			for j, item := range place.Items {
				places[i].Items[j].Flag = item.Flag.If(item.Flag != scene.Cause)
			}
			for j, mark := range place.Marks {
				places[i].Marks[j].Flag = mark.Flag.If(mark.Flag != scene.Cause)
			}
		}
		drawing.Nodes[n].Places = places
	}
	return drawing
}

// keepFlagged drops unflagged elements from the end until no more than most elements are left. It never drops a
// flagged element, so the result can be longer than most. The order stays the same.
func keepFlagged[T any](all []T, most int, isFlagged func(T) bool) []T {
	kept := slices.Clone(all)
	for i := len(kept) - 1; i >= 0 && len(kept) > most; i-- {
		if !isFlagged(kept[i]) {
			kept = slices.Delete(kept, i, i+1)
		}
	}
	return kept
}

// drawPlaces draws the table of replicas. Nodes outside the cluster, such as clients, get a line of text above the
// table, and other nodes that matter get a card below it. It returns the y below them.
func (p *pen) drawPlaces(y int, s subject) int {
	replicas, columns := s.diagram.Table()
	others := slices.DeleteFunc(slices.Clone(s.diagram.Scene.Nodes), func(n scene.Node) bool { return hasNode(replicas, n.Key) })
	if columns == nil && slices.ContainsFunc(others, hasVariables) {
		return p.drawFile(y, s)
	}
	s.cure.markNodes(others)
	s.cure.markColumns(replicas, columns)
	isMinor := func(n scene.Node) bool { return columns != nil || n.Size == scene.Outside || n.Size == scene.Narrow }
	hasFailure := func(place scene.Place) bool { return place.HasFlag(scene.Harm) }
	isFailureDrawn := slices.ContainsFunc(columns, func(c diagram.Column) bool { return slices.ContainsFunc(c.Places, hasFailure) })
	needsBadge := func(place scene.Place) bool {
		if place.HasFlag(scene.Cause) || place.HasFlag(cured) {
			return true
		}
		return hasFailure(place) && !isFailureDrawn
	}
	hasNoCard := func(n scene.Node) bool { return isMinor(n) && !slices.ContainsFunc(n.Places, needsBadge) }
	for _, n := range others {
		if n.Size == scene.Outside && hasNoCard(n) {
			y = p.drawStrip(y, s.nameOf(n), stripEntries(n))
		}
	}
	others = slices.DeleteFunc(others, hasNoCard)
	if columns != nil {
		y = p.drawTable(y, s, replicas, columns)
	}
	others, omitted := s.chooseNodes(others)
	for _, n := range others {
		most := 6
		switch {
		case n.Size == scene.Outside: // it has a card in place of its strip
			most = 3
		case isMinor(n):
			most = 0
		case len(others) > 2:
			most = 3
		}
		y = p.drawCard(y, s, n, keepFlagged(placesThatMatter(n), most, isFlagged))
	}
	return p.drawNote(y, s.describeOmitted(omitted))
}

// placesThatMatter returns the places of a node that are flagged, or are essential and hold something.
func placesThatMatter(n scene.Node) []scene.Place {
	return slices.DeleteFunc(slices.Clone(n.Places), func(place scene.Place) bool {
		return !isFlagged(place) && (!place.Essential || len(place.Items) == 0)
	})
}

// drawNote says in small type what is not drawn, and returns the y below it.
func (p *pen) drawNote(y int, text string) int {
	return p.drawParagraph(placesLeft, y, placesWidth, 3, style{regular, smallest, dim}, text)
}

// drawCard draws the name of a node beside rows of its places, and returns the y below them.
func (p *pen) drawCard(y int, s subject, n scene.Node, places []scene.Place) int {
	const inRow, mostSlots = 3, 3
	p.drawName(y+titleHeight, s, n)
	isLong := func(place scene.Place) bool { return len(place.Items) > mostSlots }
	bottom := y + titleHeight + itemHeight + gap
	for len(places) > 0 {
		row := places[:min(len(places), inRow)]
		if i := slices.IndexFunc(row, isLong); i >= 0 {
			row = row[:max(1, i)]
		}
		each := (placesWidth + 2*gap) / max(len(row), 2)
		if isLong(row[0]) {
			each = placesWidth + 2*gap
		}
		for i, place := range row {
			x := placesLeft + i*each
			p.drawTitle(x, y, each-2*gap, place.Title, place.Hint, dim)
			bottom = max(bottom, p.drawRow(x, y+titleHeight, each-2*gap, false, place)+gap)
		}
		y = bottom
		places = places[len(row):]
	}
	return p.drawVersionLabel(bottom, s, n)
}

// drawName draws the name and the role of a node, and marks it if it is patched. The lines stand in the middle of
// the height of the items that begin at y.
func (p *pen) drawName(y int, s subject, n scene.Node) {
	const width, nameHeight, lineHeight = nameWidth - gap, 24, 19
	type line struct {
		text  string
		style style
	}
	var below []line
	role, _, _ := strings.Cut(n.Role, " · ")
	role = strings.ToLower(cmp.Or(string(n.Condition), role))
	if small := (style{regular, smallest, dim}); role != "" && p.measure(small, role) <= width {
		below = append(below, line{role, small})
	}
	if s.nodeVersions[n.Key].isPatched {
		below = append(below, line{patchedMark, style{bold, smallest, green}})
	}
	y += (itemHeight - nameHeight - len(below)*lineHeight) / 2
	p.drawLine(margin, y-3, width, style{bold, 22, ink}, s.nameOf(n))
	for i, l := range below {
		p.drawLine(margin, y+nameHeight+i*lineHeight-1, width, l.style, l.text)
	}
}

// drawTitle draws the title of a place, and a remark beside it. If the remark does not fit there, it leaves the
// remark out and returns false.
func (p *pen) drawTitle(x, y, width int, title, remark string, colour color.RGBA) bool {
	used := p.drawLine(x, y, width, style{bold, 18, ink}, title) + gap
	small := style{regular, smallest, colour}
	if remark != "" && p.measure(small, remark) > width-used {
		return false
	}
	p.drawLine(x+used, y+1, width, small, remark)
	return true
}

// drawRow draws the items and marks of a place, and returns the y below them. In a log, neighbours in the same
// state are one box.
func (p *pen) drawRow(x, y, width int, isLog bool, place scene.Place) int {
	slots := max(len(place.Items), 1)
	edge := func(slot int) int { return x + slot*(width+gap/2)/slots }
	if len(place.Items) == 0 && place.Shape == scene.Queue {
		p.drawItem(box{x, y, width, itemHeight}, scene.Item{Text: "empty", Look: scene.Absent})
	}
	for first := 0; first < len(place.Items); {
		item := place.Items[first]
		end := first + 1
		if isLog {
			_, end = stretchAround(place.Items, first)
		}
		if from := max(first, place.Cover.Through); from < end { // the cover would hide a part of the text
			p.drawItem(box{edge(from), y, edge(end) - edge(from) - gap/2, itemHeight}, item)
		}
		first = end
	}
	if place.Cover.Through > 0 {
		p.drawItem(box{x, y, edge(place.Cover.Through) - x - gap/2, itemHeight}, scene.Item{Text: place.Cover.Label, Look: scene.Disk})
	}
	y += itemHeight
	for _, mark := range place.Marks {
		if mark.Flag == cured {
			y = p.drawQuote(x, y, width, (edge(mark.Through-1)+edge(mark.Through))/2, mark.Label)
		} else if mark.Flag != scene.NoFlag || !isLog {
			colour := flagColour(mark.Flag)
			p.fill(box{x, y + 3, edge(mark.Through) - x - gap/2, 2}, 0, colour)
			p.drawLine(x, y+5, width, style{regular, smallest, colour}, mark.Label)
			y += markHeight
		}
	}
	return y
}

func (p *pen) drawItem(b box, item scene.Item) {
	inside, letters := itemColours(item)
	text := item.Text
	sub := strings.TrimSpace(item.Sub)
	p.fill(b, radius, inside)
	switch item.Flag {
	case scene.Harm:
		text = "✕ " + text
	case cured:
		text = "✓ " + text
	case scene.Cause:
		text = "▲ " + text
		p.fill(b, radius, amberLine)
		p.fill(b.inset(1), radius-1, inside)
	case alsoFailure, alsoCause:
		p.fillDashed(b, radius, letters)
	}
	main := style{regular, 20, letters}
	small := style{regular, smallest, letters}
	width := b.width - gap
	if hasBadge(item) {
		main.typeface = bold
	}
	for main.size > smallest && p.measure(main, text) > width {
		main.size--
	}
	if lines := p.wrap(width, 2, main, text); len(lines) == 2 { // the value matters more than its remark
		text = lines[0]
		sub = lines[1]
		small = main
	}
	if p.measure(small, sub) > width && small != main {
		sub = ""
	}
	y := b.y + (b.height-main.lineHeight())/2
	if sub != "" {
		y -= small.lineHeight() / 2
		p.drawCentred(b.x+gap/2, y+main.lineHeight()-2, width, small, sub)
	}
	p.drawCentred(b.x+gap/2, y, width, main, text)
}
