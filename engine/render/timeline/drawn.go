package timeline

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"interleave/engine"
	"interleave/engine/internal/replicas"
	"interleave/engine/scene"
)

// A cell has the words that JSON, stories and the terminal print, and the diagram often has others.
// This file reads those from the scene, so that a history says what the reader has clicked on.

// entryWords has what a log's bar says of an entry, by its look.
var entryWords = map[scene.Look]string{
	scene.Plain: "stored", scene.Memory: "in memory", scene.Disk: "on disk", scene.Absent: "missing", scene.Deleted: "purged",
	scene.Blocked: "waits", scene.Corrupt: "damaged", scene.Applied: "applied", scene.Flushed: "flushed",
}

// A scenes holds the scene of one step, and the scene of step 0. Comparing them shows which text of a slot is its
// name, and which is its value. The zero value draws no cell.
type scenes struct{ now, initial scene.Scene }

// A spot is the position of an item in a scene.
type spot struct {
	node  string
	place *scene.Place
	index int
}

func (s spot) item() scene.Item { return s.place.Items[s.index] }

// isValue reports whether the item is the whole content of its place, whose title then names it.
func (s spot) isValue() bool { return s.place.Shape == scene.Value || s.place.Shape == scene.BigValue }

// isSummary reports whether the item is a value that stands for several cells.
func (s spot) isSummary() bool { return s.isValue() && len(s.item().Cells) > 1 }

// shapes holds the parts of a scene on which a click opens the history of one cell.
type shapes struct {
	values, slots []spot
	marks         []scene.Mark
	places        []*scene.Place
}

// findShapes returns the shapes whose first cell has the given full key.
func findShapes(drawing scene.Scene, key string) (found shapes) {
	opens := func(cells []string) bool { return len(cells) > 0 && cells[0] == key }
	for _, node := range drawing.Nodes {
		for i := range node.Places {
			place := &node.Places[i]
			if opens(place.Cells) {
				found.places = append(found.places, place)
			}
			for _, mark := range place.Marks {
				if opens(mark.Cells) {
					found.marks = append(found.marks, mark)
				}
			}
			for index, item := range place.Items {
				if !opens(item.Cells) {
					continue
				}
				at := spot{node.Key, place, index}
				switch {
				case at.isValue():
					found.values = append(found.values, at)
				case place.Shape == scene.Slots:
					found.slots = append(found.slots, at)
				}
			}
		}
	}
	return found
}

// label returns the heading for the values of [diagram.text]. own is the cell's label.
func (s scenes) label(key, own string) string {
	values := findShapes(s.now, key).values
	if len(values) != 1 {
		return own
	}
	title := values[0].place.Title
	return withDetail(title, strings.TrimPrefix(own, title+", "), values[0].isSummary())
}

// text returns the words that the diagram shows for the cell with the given full key. said is the cell's own
// wording, which is returned if no single shape stands for the cell. If the shape sums up several cells, said is
// added in parentheses.
func (s scenes) text(key, said string) string {
	drawn := ""
	switch found := findShapes(s.now, key); {
	case len(found.values) == 1:
		drawn = withDetail(found.values[0].item().Text, said, found.values[0].isSummary())
	case len(found.places) > 0:
		drawn = queueText(found.places[0])
	case len(found.slots) == 1:
		drawn = s.slotText(found.slots[0], said)
	case len(found.marks) == 1:
		drawn = markNumber(found.marks[0])
	}
	return cmp.Or(drawn, said)
}

// withDetail adds a detail in parentheses, if it is needed and the text lacks it.
func withDetail(text, detail string, isNeeded bool) string {
	if !isNeeded || text == "" || strings.Contains(strings.ToLower(text), strings.ToLower(detail)) {
		return text
	}
	return text + " (" + detail + ")"
}

// queueText returns the texts of a queue's items, separated by spaces. It returns "" if the place is no queue. It
// also does so if an item has two lines, because the cell's own text has both on one line. The second line of a held
// item only says what holds it up.
func queueText(p *scene.Place) string {
	var texts []string
	for _, item := range p.Items {
		hasTwoLines := item.Sub != "" && item.Look != scene.Blocked
		if p.Shape != scene.Queue || hasTwoLines {
			return ""
		}
		texts = append(texts, item.Text)
	}
	return strings.Join(texts, " ")
}

// markNumber returns the number that ends a label such as "applied 3", or "".
func markNumber(m scene.Mark) string {
	last := m.Label[strings.LastIndex(m.Label, " ")+1:]
	if _, err := strconv.Atoi(last); err != nil {
		return ""
	}
	return last
}

// slotText returns the line of a slot that has its value. The other line is its name, or a remark.
func (s scenes) slotText(at spot, said string) string {
	item := at.item()
	initial := s.initial.Node(at.node).Place(at.place.Title)
	switch {
	case item.Sub == said:
		return said
	case isLog(initial):
		return s.entryText(at)
	case strings.HasPrefix(said, item.Text+" ") || said == item.Text:
		return said
	case namesSlot(item.Text, initial, at.index):
		return cmp.Or(item.Sub, item.Text)
	}
	return item.Text
}

// namesSlot reports whether a text is the name of a slot rather than its value. If the slot has a heading, a name
// is the end of that heading. Otherwise a name has a letter, and is the slot's text at step 0.
func namesSlot(text string, initial scene.Place, index int) bool {
	if index >= len(initial.Items) {
		return false
	}
	if index < len(initial.Heads) {
		return strings.HasSuffix(" "+initial.Heads[index], " "+text) && initial.Items[index].Sub != initial.Heads[index]
	}
	return initial.Items[index].Text == text && strings.ContainsFunc(text, unicode.IsLetter)
}

// isLog reports whether the slots of a place count from 1. An empty one may have no text.
func isLog(p scene.Place) bool {
	for i, item := range p.Items {
		if item.Text != strconv.Itoa(i+1) && (item.Text != "" || item.Look != scene.Absent) {
			return false
		}
	}
	return len(p.Items) > 1 && p.Heads == nil
}

// entryText returns the status of a log entry, such as "committed" or "applied". If the replicas have different
// entries at that index, it returns the entry's content instead. An entry that no replica has is shown as empty,
// not as missing.
func (s scenes) entryText(at spot) string {
	var held []scene.Item
	for _, node := range s.now.Nodes {
		if log := node.Place(at.place.Title).Items; at.index < len(log) && log[at.index].Look != scene.Absent {
			held = append(held, log[at.index])
		}
	}
	entry := at.item()
	conflicts := slices.ContainsFunc(held, func(other scene.Item) bool { return other.Sub != entry.Sub })
	switch {
	case at.index < at.place.Cover.Through:
		return at.place.Cover.Label
	case held == nil:
		return engine.Empty
	case conflicts && entry.Look != scene.Absent && entry.Sub != "":
		return entry.Sub
	case entry.Look == scene.Plain && at.index < replicas.CountCommitted(*at.place):
		return replicas.CommittedWord
	}
	return entryWords[entry.Look]
}
