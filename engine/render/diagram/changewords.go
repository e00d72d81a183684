package diagram

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/scene"
)

// describeChange says how the step has changed a place of n: "“To evict” on om1 no longer has entry 2". The title
// is quoted because a model may use any phrase as a title.
func (r *renderer) describeChange(n scene.Node, p scene.Place) string {
	old, _ := placeAt(r.before, placeKeyOf(n, p))
	return fmt.Sprintf("“%s” on %s %s", p.Title, r.nodeTitle(n.Key), describeDifference(n, old, p))
}

// describeDifference returns the end of a sentence of describeChange, such as "is now empty". It names only the most
// important difference.
func describeDifference(n scene.Node, old, now scene.Place) string {
	switch {
	case slices.Equal(itemTexts(old.Items), itemTexts(now.Items)):
		return describeNewRemark(old, now)
	case now.Shape == scene.Queue:
		return describeQueueChange(n, old.Items, now.Items)
	case isValuePlace(now):
		return describeValueChange(joinItems(old.Items), joinItems(now.Items))
	}
	return describeSlotChanges(old, now)
}

func describeQueueChange(n scene.Node, old, now []scene.Item) string {
	added := itemsNotIn(old, now)
	removed := itemsNotIn(now, old)
	switch {
	case len(now) == 0:
		return "is now empty"
	case added == nil && removed != nil:
		return "no longer has " + nameItems(n, removed)
	case added != nil && removed == nil && len(old) > 0:
		return "now also has " + nameItems(n, added)
	}
	return "now has " + nameItems(n, now)
}

func describeValueChange(old, now string) string {
	if isPlaceholder(now) && !isPlaceholder(old) {
		return "is no longer “" + old + "”"
	}
	return "changed to “" + now + "”"
}

func describeSlotChanges(old, now scene.Place) string {
	var changes []string
	for i, item := range now.Items {
		text := itemText(item)
		if i < len(old.Items) && itemText(old.Items[i]) == text {
			continue
		}
		change := "“" + text + "”"
		if isPlaceholder(text) {
			change = "nothing"
		}
		if i < len(now.Heads) {
			change += " for " + strings.ReplaceAll(now.Heads[i], "\n", " ")
		}
		changes = append(changes, change)
	}
	if changes == nil {
		return "has changed"
	}
	return "now shows " + strings.Join(slices.Compact(changes), ", ")
}

// describeNewRemark describes a place whose items have the same texts as before.
func describeNewRemark(old, now scene.Place) string {
	if old.Hint != now.Hint && now.Hint == "" {
		return "no longer says “" + old.Hint + "”"
	}
	if old.Hint != now.Hint {
		return "now says “" + now.Hint + "”"
	}
	for i, mark := range now.Marks {
		if i < len(old.Marks) && old.Marks[i].Label != mark.Label {
			return "now says “" + mark.Label + "”"
		}
	}
	return "has changed"
}

// nameItems lists items of n, and calls them entries if they are copies of its numbered slots: "entries 1, 2".
func nameItems(n scene.Node, items []scene.Item) string {
	switch {
	case slices.ContainsFunc(items, func(item scene.Item) bool { return !isLogEntry(n, item) }):
		return joinItems(items)
	case len(items) == 1:
		return "entry " + joinItems(items)
	}
	return "entries " + joinItems(items)
}

// isLogEntry reports whether an item comes from a slot of n, and has the number of that slot as its text.
func isLogEntry(n scene.Node, item scene.Item) bool {
	return item.From != "" && slices.ContainsFunc(n.Places, func(p scene.Place) bool {
		i := slices.IndexFunc(p.Items, func(slot scene.Item) bool { return slot.ID == item.From })
		return i >= 0 && p.Shape == scene.Slots && item.Text == fmt.Sprint(i+1)
	})
}

// itemsNotIn returns the items whose text none of the others has.
func itemsNotIn(others, items []scene.Item) (rest []scene.Item) {
	texts := itemTexts(others)
	for _, item := range items {
		if !slices.Contains(texts, itemText(item)) {
			rest = append(rest, item)
		}
	}
	return rest
}

// isPlaceholder reports whether a text only says that there is no value.
func isPlaceholder(text string) bool {
	return slices.Contains([]string{"", "-", "–", "none", engine.Empty}, text)
}

func itemText(item scene.Item) string { return strings.TrimSpace(item.Text + " " + item.Sub) }

func itemTexts(items []scene.Item) (texts []string) {
	for _, item := range items {
		texts = append(texts, itemText(item))
	}
	return texts
}

func joinItems(items []scene.Item) string { return joinNotes(itemTexts(items)...) }
