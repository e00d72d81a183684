package diagram

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/engine/render/textwidth"
	"interleave/engine/scene"
)

// The widths with which every layout plans a table.
const (
	maxColumnWidth    textwidth.Em = 48
	laterSectionWidth textwidth.Em = 71
	foldLineWidth     textwidth.Em = 50 // for the titles of the fold and its changes

	tablePadding    textwidth.Em = 3
	namesWidth      textwidth.Em = 3.5
	leastBoxedWidth textwidth.Em = 38 // so that a phone stacks even one column, which the boxes would squeeze
	columnGap       textwidth.Em = 1
	cellPadding     textwidth.Em = 0.6
	signWidth       textwidth.Em = 6 // of "✕ diverged"; a longer sign has a short form
)

// tightSetting scales the estimated width of a head, which takes less room than [textwidth.Of] allows for.
const tightSetting = 0.93

// maxRoomyEntries is the number of entries up to which a phone has room for a name beside each number.
const maxRoomyEntries = 6

// The lines of text that a cell has room for.
const (
	firstSectionLines = 3
	laterSectionLines = 2
)

// An extent is the width that the contents of a column need.
type extent struct {
	slot    [firstSectionLines + 1]textwidth.Em // the width of one slot, or of a whole queue, indexed by its number of lines
	head    [numbered + 1]textwidth.Em          // the width of the head of one slot, indexed by density
	ownHint textwidth.Em                        // the longest hint that stands under the slots of one replica

	longestName textwidth.Em // of an entry of a log
	longestWord textwidth.Em // of an item's text, with the sign of a failure
}

// holding returns e, enlarged so that the given places fit. They are the places of column c in one state.
// [measuresSame] must compare each field that it reads.
func (e extent) holding(c *column, places []scene.Place) extent {
	for n, p := range places {
		if p.Hint != c.fixedHint() && c.Shape == scene.Slots && !c.isSingleValue() && findHintedSlot(p) < 0 {
			e.ownHint = max(e.ownHint, textwidth.Of(p.Hint))
		}
		for i, item := range p.Items {
			e.longestName = max(e.longestName, tightSetting*textwidth.Of(item.Sub))
			e.longestWord = max(e.longestWord, longestWordWidth(item))
			if n > 0 && i < len(places[0].Items) && places[0].Items[i].Sub == item.Sub {
				continue // the first replica has the same head
			}
			for d := range e.head {
				e.head[d] = max(e.head[d], c.headWidth(p, i, density(d)))
			}
		}
		for _, lines := range []int{1, laterSectionLines, firstSectionLines} {
			if c.Shape == scene.Queue {
				e.slot[lines] = max(e.slot[lines], c.hintedQueueWidth(p, places, lines))
				continue
			}
			for i := range p.Items {
				e.slot[lines] = max(e.slot[lines], c.slotWidth(p, i, lines))
			}
		}
	}
	return e
}

func longestWordWidth(item scene.Item) (most textwidth.Em) {
	for word := range strings.FieldsSeq(item.Text) {
		most = max(most, textwidth.Of(textIf(item.Flag == scene.Harm, "✕ ")+word))
	}
	return most
}

// headWidth returns the least width of the head above item i of p.
func (c *column) headWidth(p scene.Place, i int, d density) textwidth.Em {
	var text string
	switch {
	case c.isLog && d == numbered && c.isLengthy():
		return textwidth.Of("00")
	case c.isLog && d > roomy: // the number has a line of its own
		text = p.Items[i].Sub
	case c.isLog:
		text = strconv.Itoa(i%10) + " " + p.Items[i].Sub
	case i < len(c.slotNames):
		text = c.slotNames[i]
	}
	switch {
	case text == "":
		return 0
	case d > roomy:
		return tightSetting * textwidth.Wrapped(2, text)
	case c.isLog:
		return tightSetting * textwidth.Of(text)
	}
	return textwidth.Of(text) + cellPadding
}

// slotWidth returns the smallest width at which item i of p fits into the given number of lines.
func (c *column) slotWidth(p scene.Place, i, lines int) textwidth.Em {
	const leastSlot, bigNumber textwidth.Em = 3.6, 3.6
	item := p.Items[i]
	switch {
	case c.isLog:
		return 0 // see leastEntryWidth
	case i == findHintedSlot(p) && lines == firstSectionLines && isInRow(p):
		item.Text = "▲ cause: " + item.Text
		item.Sub = p.Hint
	case i < len(c.slotNames):
		item = withoutHead(item, c.slotNames[i])
	case c.isSingleValue() && item.Sub == "":
		item.Sub = p.Hint
	}
	if c.Shape == scene.BigValue {
		return bigNumber + textwidth.Wrapped(lines, item.Sub) + cellPadding
	}
	return max(leastSlot, textwidth.Wrapped(lines, textIf(item.Flag == scene.Harm, "✕ ")+item.Text, item.Sub)+cellPadding)
}

// leastEntryWidth returns the width of an entry of a log, apart from its head. In a declared row, a single entry
// has room for its word.
func (c *column) leastEntryWidth() textwidth.Em {
	const forNumber, forName, forApplied, forCommitted textwidth.Em = 1.7, 3.1, 4.2, 4.9
	switch {
	case c.isLengthy() && c.density > roomy:
		return forNumber
	case c.isLengthy() || !isInRow(c.Place) || c.lines < firstSectionLines:
		return forName
	case c.density == numbered:
		return forApplied
	}
	return forCommitted
}

// tightened returns an estimated width unchanged if the column is roomy. For a narrowed column, it removes the
// safety margin that estimates include.
func (c *column) tightened(width textwidth.Em) textwidth.Em {
	const exact = 0.9
	if c.density == roomy {
		return width
	}
	return exact * width
}

func (c *column) isLengthy() bool { return len(c.Items) > maxRoomyEntries }

// hintedQueueWidth returns the width of a queue with its own hint, which stands below it in a declared row, and
// otherwise at its end.
func (c *column) hintedQueueWidth(p scene.Place, places []scene.Place, lines int) textwidth.Em {
	hint := textwidth.Of(textIf(p.Hint != commonHint(places) || p.Hint != c.fixedHint(), p.Hint))
	if isInRow(p) && lines == firstSectionLines {
		return max(queueWidth(p), hint)
	}
	return queueWidth(p) + hint
}

// queueWidth returns the width for a short queue, or for one item and the count of the rest.
func queueWidth(p scene.Place) textwidth.Em {
	const short, count textwidth.Em = 5, 2
	var all, widest textwidth.Em
	for _, item := range p.Items {
		all += queuedWidth(item)
		widest = max(widest, queuedWidth(item))
	}
	return min(all+1, max(short, widest+count)) + cellPadding
}

// stripWidth returns the width of a place in a strip, where its title, its hint and its value form one line.
func stripWidth(p scene.Place) textwidth.Em {
	const padding, badge textwidth.Em = 1.2, 1.2
	width := 0.9*textwidth.Of(p.Title+" "+p.Hint) + padding
	for _, item := range p.Items {
		width += textwidth.Of(item.Text + item.Sub)
		if item.Flag == scene.Harm {
			width += badge
		}
	}
	return width
}

// planWidths sets the widths of columns that stand side by side. lines is the number of text lines in a cell.
func planWidths(columns []*column, lines int) { planDensely(columns, lines, roomy) }

func planDensely(columns []*column, lines int, d density) {
	hasTwoLines := lines == firstSectionLines || slices.ContainsFunc(columns, (*column).hasHeads)
	for _, c := range columns {
		c.lines = lines
		c.density = d
		c.hasSignLine = false
		c.hasSignBelow = hasTwoLines && c.hasSign && !c.hasHeads()
		c.hasHintBelow = hasTwoLines && lines == laterSectionLines && c.Shape == scene.Queue
	}
	hasSignLine := d > roomy && slices.ContainsFunc(columns, (*column).lacksRoomForSign)
	for _, c := range columns {
		c.hasSignLine = hasSignLine && c.hasHeads() && !c.hasTallHeads()
		c.width = c.plannedWidth()
	}
}

// lacksRoomForSign reports whether the sign beside the title would make a column with heads wider.
func (c *column) lacksRoomForSign() bool {
	return c.hasSign && c.hasHeads() && c.tightened(c.titleWidth()+signWidth) > c.itemsWidth()
}

// slotPitch returns the planned width of one slot.
func (c *column) slotPitch() textwidth.Em {
	pitch := max(c.tightened(c.extent.slot[c.lines]), c.extent.head[c.density])
	if c.isLog {
		return max(pitch, c.leastEntryWidth())
	}
	return pitch
}

// hasWrappedHeads reports whether the heads of a column have more than one line.
func (c *column) hasWrappedHeads() bool {
	switch {
	case c.density == roomy || c.hasOnlyNumbers() || c.hasShortNames:
		return false
	case c.isLog:
		return c.extent.head[roomy] > c.slotPitch()
	}
	return slices.ContainsFunc(c.slotNames, c.isWiderThanSlot)
}

func (c *column) isWiderThanSlot(name string) bool {
	return tightSetting*textwidth.Of(name) > c.slotPitch()
}

// hasTallHeads reports whether the names of a log's entries take two lines, below their numbers.
func (c *column) hasTallHeads() bool {
	return c.isLog && c.hasWrappedHeads() && c.extent.longestName > c.slotPitch()
}

// linesOf returns the name of a head as one line or two. Below the number of an entry, it begins a new line.
func (c *column) linesOf(h head) []string {
	if c.hasShortNames {
		return strings.Fields(h.name)[:1]
	}
	if !c.hasWrappedHeads() || !c.isWiderThanSlot(h.name) {
		return []string{h.name}
	}
	return h.nameInTwoLines()
}

func (c *column) hasOnlyNumbers() bool { return c.isLog && c.density == numbered && c.isLengthy() }

func (c *column) itemsWidth() textwidth.Em {
	switch {
	case c.Shape == scene.Queue:
		return c.tightened(c.extent.slot[c.lines])
	case c.isLog:
		return c.slotPitch() * c.spanOf(len(c.Items))
	}
	return c.slotPitch() * textwidth.Em(ceilDiv(len(c.Items), max(1, c.Rows)))
}

// plannedWidth returns the width of a column, with the gap before it.
func (c *column) plannedWidth() textwidth.Em {
	caption := c.titleWidth()
	switch {
	case c.hasSignLine:
		caption = max(caption, textwidth.Of(c.fixedHint())+signWidth)
	case c.hasSign && !c.hasSignBelow:
		caption += signWidth
	case c.hasSign:
		caption = max(caption, signWidth)
	}
	if c.Flows && c.density > roomy { // the arrow takes the gap after the title
		caption += cellPadding
	}
	content := max(c.itemsWidth(), c.tightened(max(caption, c.labelsWidth())), tightSetting*c.titleWidth())
	return textwidth.Em(math.Ceil(float64(min(content+columnGap, maxColumnWidth))))
}

// titleWidth returns the width of a caption without its sign.
func (c *column) titleWidth() textwidth.Em {
	if hint := c.fixedHint(); hint != "" && !c.hasHintBelow && !c.hasSignLine {
		return textwidth.Of(c.Title + " " + hint)
	}
	return max(1.05*textwidth.Of(c.Title), textwidth.Of(c.fixedHint()))
}

// fixedHint returns the hint that all replicas have at step 0, which the caption shows. It is "" for a single value.
func (c *column) fixedHint() string { return textIf(!isValuePlace(c.Place), commonHint(c.initial)) }

func (c *column) isSingleValue() bool {
	return c.Shape != scene.Queue && len(c.Items) == 1 && !c.hasHeads()
}

func (c *column) hasHeads() bool { return c.isLog || c.slotNames != nil }

// labelledMarks returns the marks whose labels need room under the slots, for the replica that has the most of them.
func (c *column) labelledMarks() (most []scene.Mark) {
	for _, p := range c.initial {
		var marks []scene.Mark
		for i, m := range p.Marks {
			isEdge := c.isLog && namesBarEdge(m)
			hasOnlySentence := m.Label == "" && m.Sentence != ""
			if !isEdge && !hasOnlySentence && !c.isSentence(i) {
				marks = append(marks, m)
			}
		}
		if len(marks) > len(most) {
			most = marks
		}
	}
	return most
}

// isSentence reports whether the mark with an index has a line of its own on some replica.
func (c *column) isSentence(mark int) bool {
	hasSentence := func(p scene.Place) bool { return mark < len(p.Marks) && p.Marks[mark].Sentence != "" }
	return c.hasSentences && slices.ContainsFunc(c.initial, hasSentence)
}

func (c *column) sentencesOf(p scene.Place) (count int) {
	for _, m := range p.Marks {
		if c.isLog && m.Sentence != "" {
			count++
		}
	}
	return count
}

// labelLines returns the lines that a column keeps under its slots, for marks and hints.
func (c *column) labelLines() int {
	lines := min(2, len(c.labelledMarks()))
	if c.extent.ownHint > 0 {
		return max(1, lines)
	}
	return lines
}

func (c *column) labelsWidth() (sum textwidth.Em) {
	const tag, most textwidth.Em = 3.5, 30
	for _, m := range c.labelledMarks() {
		sum = max(sum, tag) + textwidth.Of(m.Label)
	}
	return min(max(sum, sum-tag+c.extent.ownHint), most)
}
