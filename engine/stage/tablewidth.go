package stage

import (
	"math"
	"slices"
	"strconv"

	"interleave/engine/scene"
)

// A table is planned for a stage of 930 pixels with type of 12 pixels. These widths must match table.css.
const (
	firstBandRoom  Em = 48
	pairedBandRoom Em = 76 // two runs together have the whole window
	flatBandRoom   Em = 66 // the same beside boxes of one line
	laterBandRoom  Em = 71
	widerBandRoom  Em = 76 // the same in a stage of 980 pixels

	tablePadding    Em = 3
	namesWidth      Em = 3.5
	boxWidth        Em = 23
	flatBoxWidth    Em = 33
	bareBoxWidth    Em = 13 // without buttons
	leastBoxedWidth Em = 38 // so that a phone stacks even one column, which the boxes would squeeze
	columnGap       Em = 1
	cellPadding     Em = 0.6
	signWidth       Em = 6 // of "✕ diverged"; a longer sign has a short form
)

// maxRoomyEntries is the number of entries up to which a phone has room for a name beside each number.
const maxRoomyEntries = 6

// The lines of text that a cell has room for.
const (
	firstBandLines = 3
	laterBandLines = 2
)

// An extent is the room that the contents of a column need.
type extent struct {
	slot    [firstBandLines + 1]Em // the width of one slot, or of a whole queue, by the lines that it has
	ownHint Em                     // the longest hint that stands under the slots of one replica
}

// holding returns e with room for the places that a column has in one state.
func (e extent) holding(c *column, places []scene.Place) extent {
	for _, p := range places {
		if p.Hint != c.fixedHint() && c.Shape == scene.Slots && !c.isSingleValue() && findHintedSlot(p) < 0 {
			e.ownHint = max(e.ownHint, TextWidth(p.Hint))
		}
		for _, lines := range []int{laterBandLines, firstBandLines} {
			if c.Shape == scene.Queue {
				e.slot[lines] = max(e.slot[lines], queueWidth(p)+TextWidth(textIf(p.Hint != commonHint(places) || p.Hint != c.fixedHint(), p.Hint)))
				continue
			}
			for i := range p.Items {
				e.slot[lines] = max(e.slot[lines], c.slotWidth(p, i, lines))
			}
		}
	}
	return e
}

// slotWidth returns the least width in which item i of p, and its head, take some lines.
func (c *column) slotWidth(p scene.Place, i, lines int) Em {
	const leastEntry, leastSlot, bigNumber Em = 3.1, 3.6, 3.6
	item, least := p.Items[i], leastSlot
	switch {
	case c.isLog:
		return max(leastEntry, 0.93*TextWidth(strconv.Itoa(i%10)+" "+item.Sub)) // heads are set tightly
	case i < len(c.slotNames):
		item, least = withoutHead(item, c.slotNames[i]), max(least, TextWidth(c.slotNames[i])+cellPadding)
	case c.isSingleValue() && item.Sub == "":
		item.Sub = p.Hint
	}
	if c.Shape == scene.BigValue {
		return bigNumber + wrappedWidth(lines, item.Sub) + cellPadding
	}
	return max(least, wrappedWidth(lines, textIf(item.Flag == scene.Harm, "✕ ")+item.Text, item.Sub)+cellPadding)
}

// queueWidth returns the width for a short queue, or for one item and the count of the rest.
func queueWidth(p scene.Place) Em {
	const short, count Em = 5, 2
	var all, widest Em
	for _, item := range p.Items {
		all, widest = all+queuedWidth(item), max(widest, queuedWidth(item))
	}
	return min(all+1, max(short, widest+count)) + cellPadding
}

// stripWidth returns the width of a place in a strip, where its title, its hint and its value form one line.
func stripWidth(p scene.Place) Em {
	const padding, badge Em = 1.2, 1.2
	width := 0.9*TextWidth(p.Title+" "+p.Hint) + padding
	for _, item := range p.Items {
		width += TextWidth(item.Text + item.Sub)
		if item.Flag == scene.Harm {
			width += badge
		}
	}
	return width
}

// plannedWidth returns the width of a column whose cells have some lines, with the gap before it.
func (c *column) plannedWidth(lines int) Em {
	items := c.extent.slot[lines]
	if c.Shape != scene.Queue {
		items *= Em(ceilDiv(len(c.Items), max(1, c.Rows)))
	}
	caption := c.titleWidth()
	switch {
	case c.isCompared && !c.hasSignBelow:
		caption += signWidth
	case c.isCompared:
		caption = max(caption, signWidth)
	}
	return Em(math.Ceil(float64(min(max(caption, items, c.labelsWidth())+columnGap, firstBandRoom))))
}

// titleWidth returns the width of a caption without its sign.
func (c *column) titleWidth() Em {
	if hint := c.fixedHint(); hint != "" && !c.hasHintBelow {
		return TextWidth(c.Title + " " + hint)
	}
	return max(1.05*TextWidth(c.Title), TextWidth(c.fixedHint()))
}

// fixedHint returns the hint that all replicas begin with, which stands in the caption.
func (c *column) fixedHint() string { return textIf(!isValuePlace(c.Place), commonHint(c.initial)) }

func (c *column) isSingleValue() bool {
	return c.Shape != scene.Queue && len(c.Items) == 1 && !c.hasHeads()
}

func (c *column) hasHeads() bool { return c.isLog || c.slotNames != nil }

// labelledMarks returns the marks that keep a line under the slots for their labels.
func (c *column) labelledMarks() (most []scene.Mark) {
	for _, p := range c.initial {
		marks := slices.DeleteFunc(slices.Clone(p.Marks), func(m scene.Mark) bool { return c.isLog && namesBarEdge(m) })
		if len(marks) > len(most) {
			most = marks
		}
	}
	return most
}

// labelLines returns the lines that a column keeps under its slots, for marks and hints.
func (c *column) labelLines() int {
	lines := min(2, len(c.labelledMarks()))
	if c.extent.ownHint > 0 {
		return max(1, lines)
	}
	return lines
}

func (c *column) labelsWidth() (sum Em) {
	const tag, most Em = 3.5, 30
	for _, m := range c.labelledMarks() {
		sum = max(sum, tag) + TextWidth(m.Label)
	}
	return min(max(sum, sum-tag+c.extent.ownHint), most)
}

// numberClass returns the CSS classes that set the variable --n to a number below 128, as the sum of
// its powers of two. Pages allow no inline style.
func numberClass[N int | Em](number N) string {
	class := "n"
	for bit := 1; bit < 128; bit *= 2 {
		if min(int(math.Ceil(float64(number))), 127)&bit != 0 {
			class += " n" + strconv.Itoa(bit)
		}
	}
	return class
}
