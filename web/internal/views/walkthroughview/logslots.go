package walkthroughview

import (
	"strconv"

	"interleave/engine/scene"
	"interleave/engine/teach/walkthrough"
)

// The diagram draws a log with a slot for each entry that its setup allows. A chapter shows only fixed runs, so we
// know which slots stay empty, and can leave them out to make room for other values.

// shortenedLogs returns how many slots to draw of each log, by the key of its place. A log that the given parts'
// runs mostly fill has no entry and is drawn whole, so that it looks the same from one chapter to the next.
func shortenedLogs(narratedStates []walkthrough.NarratedState) map[string]int {
	used := map[string]int{}
	all := map[string]int{}
	for _, narrated := range narratedStates {
		trace := narrated.Trace()
		for step := range narrated.Address.Step + 1 {
			drawing, _ := trace.Scene(step)
			for _, n := range drawing.Nodes {
				for _, p := range n.Places {
					used[p.ID()] = max(used[p.ID()], countUsedSlots(p))
					all[p.ID()] = max(all[p.ID()], len(p.Items))
				}
			}
		}
	}
	const leastSaving = 4 // slots
	for key := range used {
		if used[key] < 2 || all[key]-used[key] < leastSaving {
			delete(used, key)
		}
	}
	return used
}

// countUsedSlots returns the number of items of a place, without the empty numbered slots at the end of a log.
func countUsedSlots(p scene.Place) int {
	used := len(p.Items)
	if p.Shape != scene.Slots || p.Heads != nil {
		return used
	}
	for used > 0 && isEmptyEntry(p.Items[used-1], used) {
		used--
	}
	for _, mark := range p.Marks {
		used = max(used, mark.Through)
	}
	return max(used, p.Cover.Through)
}

// isEmptyEntry reports whether a slot shows nothing but its number.
func isEmptyEntry(item scene.Item, number int) bool {
	if item.Look != scene.Absent || item.Flag != scene.NoFlag {
		return false
	}
	return item.Sub == "" && (item.Text == "" || item.Text == strconv.Itoa(number))
}
