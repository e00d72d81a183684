package stage

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"interleave/engine/scene"
)

// A table is planned for a stage of 930 pixels with type of 13 pixels. These widths must match table.css.
const (
	firstBandRoom  Em = 48
	pairedBandRoom Em = 76 // two runs together have the whole window
	flatBandRoom   Em = 58 // the same beside boxes of one line
	laterBandRoom  Em = 69

	tablePadding Em = 3.5
	namesWidth   Em = 3.5
	boxWidth     Em = 21
	flatBoxWidth Em = 48 // more than it takes, since it cannot be squeezed
	bareBoxWidth Em = 13 // without buttons
	columnGap    Em = 1
)

// The least widths of what a column holds. Later states may have longer texts than step 0.
const (
	leastEntry   Em = 3.3
	roomyEntry   Em = 5.4 // in a log that is short enough
	leastSlot    Em = 4.4
	leastValue   Em = 2 // for each of [scene.Columns] that the place spans
	signWidth    Em = 6.6
	markNoteRoom Em = 4 // for "cause"
)

// maxRoomyEntries is the number of entries up to which a phone has room for a name beside each number.
const maxRoomyEntries = 6

// plannedWidth returns the width that a column needs, with the gap before it.
func (c *column) plannedWidth() Em {
	width := max(c.captionWidth(), c.itemsWidth(), c.markLabelsWidth())
	if c.isCompared {
		width = max(width, signWidth)
	}
	return Em(math.Round(float64(min(width+columnGap, firstBandRoom))))
}

func (c *column) captionWidth() Em {
	width := TextWidth(c.Title)
	if hint := commonHint(c.initial); !isValuePlace(c.Place) && hint != "" {
		width += 0.5 + smallText*TextWidth(hint)
	}
	if c.isCompared && c.hasHeads() {
		width += signWidth
	}
	return width
}

// hasTightCaption reports whether the caption needs a second line when the table is squeezed.
func (c *column) hasTightCaption() bool {
	return c.hasHeads() && c.captionWidth() > 0.9*(c.width-columnGap)
}

func (c *column) isSingleValue() bool {
	return c.Shape != scene.Queue && len(c.Items) == 1 && !c.hasHeads()
}

func (c *column) hasHeads() bool { return c.isLog || c.slotNames != nil }

func (c *column) itemsWidth() Em {
	span, count := Em(cmp.Or(c.Span, scene.Columns)), Em(ceilDiv(len(c.Items), max(1, c.Rows)))
	slot := leastSlot
	switch {
	case c.Shape == scene.Queue:
		return min(3.6+2*span, 12) + 2*Em(min(max(c.Rows, 1), 2)-1)
	case count == 1:
		slot = max(slot, leastValue*span)
	case c.isLog:
		slot = min(roomyEntry, max(leastEntry, 30/count))
	}
	for _, p := range c.initial {
		for i, item := range p.Items {
			if c.isLog {
				slot = max(slot, smallText*TextWidth(item.Text+" "+item.Sub)+0.3)
				continue
			}
			slot = max(slot, smallText*unbreakableWidth(item.Text+" "+item.Sub)+0.8)
			if i < len(c.slotNames) {
				slot = max(slot, smallText*TextWidth(c.slotNames[i])+1)
			}
		}
	}
	return slot * count
}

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

func (c *column) markLabelsWidth() (sum Em) {
	for _, m := range c.labelledMarks() {
		sum = cmp.Or(sum, markNoteRoom) + labelWidth(m.Label)
	}
	return sum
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
