package diagram

import (
	"slices"
	"strconv"
	"strings"

	"interleave/engine/scene"
)

// A highlight says how an item or a mark is emphasized.
type highlight struct {
	class         string
	note          string // the highlight in words, for a screen reader
	signs         Signs
	unpatchedNote string // what the value would be without the patch: "unpatched: 4"
	quote         string // only for the cure: the red text of the unpatched run, if it is drawn
	isBadge       bool
	isCured       bool
	isApart       bool // it differs in the run that is compared with this one; class and note leave that out
}

// allClasses returns the CSS classes of the element.
func (h highlight) allClasses() string {
	if h.isApart {
		return h.class + " " + apartClass
	}
	return h.class
}

// allNotes returns the words for a screen reader.
func (h highlight) allNotes() string { return joinNotes(h.note, textIf(h.isApart, apartWords)) }

// A shownItem is an item that is ready to be rendered.
type shownItem struct {
	scene.Item
	highlight
	isHidden     bool
	hasRoomAbove bool    // its cell has a line to spare
	noteClass    string  // the CSS class of its unpatchedNote
	slotName     string  // the head above it, for a screen reader
	tile         tile    // in a short log
	word         barWord // in a log, if it is the middle of a stretch
}

// A shownMark is a mark that is ready to be rendered.
type shownMark struct {
	scene.Mark
	highlight
	width float64 // in percent of the slots
}

// newHighlight returns the CSS classes, screen reader text and legend entries that emphasize the
// item or mark at the given spot. flag says whether it is the failure or a cause, isNew that it has just
// changed, and isApart that it differs in the run that is compared with this one.
func (r *renderer) newHighlight(at spot, flag scene.Flag, isNew, isApart bool) highlight {
	m := highlight{isBadge: r.hasBadge(at), isCured: r.cure.isAt(at), isApart: isApart}
	patchNote := ""
	if m.isCured {
		m.unpatchedNote = withoutPatch + r.cure.failure
		m.quote = textIf(!r.cure.isBesideFailure, r.cure.failure)
		patchNote = curedWords + ", " + m.unpatchedNote
	} else if note := r.unpatchedNoteAt(at); note != "" && flag == scene.NoFlag && !r.repeatsCure(at) {
		m.unpatchedNote = note
		patchNote = "saved by the patch, " + note
	}
	isSaved := patchNote != ""
	if r.isCompared() { // the reader sees the unpatched value in the other run
		m.unpatchedNote = ""
		m.quote = ""
	}
	m.class = joinClasses(
		flagClasses[flag],
		textIf(m.isCured, "cured"),
		textIf(isSaved, "patch"),
		textIf(m.isBadge, "badged"),
		textIf(isNew, "changed"),
		textIf(r.isSubject(at), "subject"),
		r.tripClass(at),
	)
	m.note = joinNotes(flagNames[flag], patchNote, textIf(isNew, "just changed"))
	m.signs = SignFailure.onlyIf(m.isBadge && flag == scene.Harm) |
		SignCause.onlyIf(m.isBadge && flag == scene.Cause) |
		signInvolved.onlyIf(!m.isBadge && flag != scene.NoFlag) |
		signCure.onlyIf(m.isCured) |
		signPatch.onlyIf(isSaved && !m.isCured) |
		signChanged.onlyIf(isNew)
	return m
}

func looksSame(a, b scene.Item) bool { return a.Text == b.Text && a.Sub == b.Sub && a.Look == b.Look }

func readsSame(a, b scene.Mark) bool { return a.Label == b.Label && a.Sentence == b.Sentence }

// holdsSameItem reports whether p has an item that looks the same as item: at index i or, if p is a
// queue, anywhere.
func holdsSameItem(p scene.Place, i int, item scene.Item) bool {
	if p.Shape == scene.Queue {
		return slices.ContainsFunc(p.Items, func(other scene.Item) bool { return looksSame(other, item) })
	}
	return i < len(p.Items) && looksSame(p.Items[i], item)
}

// newShownItems returns the items of p with their highlights, and "?" for hidden ones. Changes are
// relative to old, which is the same place at the earlier step.
func (r *renderer) newShownItems(n scene.Node, p, old scene.Place) []shownItem {
	items := p.Items
	if selectsAny(r.Hide, p.Cells) && p.Shape == scene.Queue {
		items = []scene.Item{{}}
	}
	apart := r.findApartItems(n, p)
	shown := make([]shownItem, len(items))
	for i, item := range items {
		if r.hidesItem(p, item) {
			shown[i] = shownItem{
				Item:      scene.Item{Text: "?"},
				highlight: highlight{class: "thing unknown", note: "hidden until you answer"},
				isHidden:  true,
			}
			continue
		}
		at := spot{placeKeyOf(n, p), i, false}
		if at == r.shared {
			item.Flag = scene.Harm
		}
		m := r.newHighlight(at, item.Flag, !holdsSameItem(old, i, item), apart[i])
		m.class = joinClasses("thing", looks[item.Look].class, m.class, textIf(item.Sender > 0, "sender"+strconv.Itoa(int(item.Sender))))
		m.note = joinNotes(looks[item.Look].words, m.note)
		m.signs |= itemLegendSign(p, item)
		if p.Shape == scene.Queue {
			m.quote = "" // it would widen the item, and move its neighbours
		}
		shown[i] = shownItem{Item: item, highlight: r.addShapeClasses(m, p, i)}
	}
	return shown
}

func isValuePlace(p scene.Place) bool { return p.Shape == scene.Value || p.Shape == scene.BigValue }

func (r *renderer) newShownMark(n scene.Node, p, old scene.Place, i int) shownMark {
	mark := p.Marks[i]
	if r.BlankMark != nil && r.BlankMark(mark) {
		return shownMark{highlight: highlight{class: "index unseen"}}
	}
	if selectsAny(r.Hide, mark.Cells) {
		return shownMark{Mark: scene.Mark{Label: "?"}, highlight: highlight{class: "index"}}
	}
	isNew := i < len(old.Marks) && !readsSame(old.Marks[i], mark)
	m := r.newHighlight(spot{placeKeyOf(n, p), i, true}, mark.Flag, isNew, r.isMarkApart(n, p, i))
	m.class = joinClasses("index", m.class)
	return shownMark{Mark: mark, highlight: m, width: widthPercentOfSlots(p, mark.Through)}
}

// tooltip returns the item's texts and what it would be without the patch, such as "5, unpatched: 4". It
// returns "" if the patch has not changed the item and no text is long enough to be cut off. A
// second line that is a glossary term does not count as long.
func (item shownItem) tooltip() string {
	hasLongSecondLine := mayBeTruncated(item.Sub) && item.Term == ""
	if item.unpatchedNote != "" || mayBeTruncated(item.Text) || hasLongSecondLine {
		return joinNotes(item.Text, item.Sub, item.unpatchedNote)
	}
	return ""
}

func joinNotes(notes ...string) string {
	return strings.Join(slices.DeleteFunc(notes, func(note string) bool { return note == "" }), ", ")
}
