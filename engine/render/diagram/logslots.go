package diagram

import (
	"slices"

	"interleave/engine/render/textwidth"
	"interleave/engine/scene"
)

// A log has a slot for each entry that its setup allows. The last slots, which no preset fills, are called spare
// and drawn narrow. They are not removed, since a reader's own run may fill them.

// spareShare is the width of such a slot, relative to the others.
const spareShare = 0.45

// countUsedSlots returns the number of slots up to the last one that holds or expects an entry in some log.
func countUsedSlots(logs []scene.Place) (used int) {
	for _, log := range logs {
		for i, entry := range slices.Backward(log.Items) {
			if !isAbsent(entry) || entry.Sub != "" || entry.Flag != scene.NoFlag {
				used = max(used, i+1)
				break
			}
		}
	}
	return used
}

// isSpare reports whether a slot of the column is narrow.
func (c *column) isSpare(slot int) bool { return slot >= len(c.Items)-c.spareSlots }

// spanOf returns the combined width of the first n slots of the column, where n is slots. A normal slot counts as 1,
// and a spare slot as spareShare.
func (c *column) spanOf(slots int) textwidth.Em {
	slots = min(slots, len(c.Items))
	spare := max(0, slots-(len(c.Items)-c.spareSlots))
	return textwidth.Em(slots-spare) + spareShare*textwidth.Em(spare)
}

// percentThrough returns the share of the column's width that its first slots take.
func (c *column) percentThrough(slots int) float64 {
	return 100 * float64(c.spanOf(slots)/max(1, c.spanOf(len(c.Items))))
}

// hasRoomForName reports whether the head of a slot has room for more than its number.
func (c *column) hasRoomForName(slot int, h head) bool {
	if c.hasOnlyNumbers() {
		return false
	}
	if c.hasWrappedHeads() {
		h.number = "" // it has a line of its own
	}
	return !c.isSpare(slot) || textwidth.Of(h.String()) <= spareShare*c.slotPitch()+cellPadding
}

// nameClass returns the CSS class that hides the name of an entry of a long log where it would touch its neighbours.
func (c *column) nameClass(h head) string {
	const gap = 0.2
	if !c.isLog || !c.isLengthy() || !c.hasWrappedHeads() {
		return ""
	}
	return ((tightSetting*textwidth.Wrapped(2, h.name) + gap) * c.spanOf(len(c.Items))).From()
}
