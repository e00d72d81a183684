package stage

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine/scene"
)

// maxRows is the largest Rows for which stage.css has a height.
const maxRows = 6

// looks has the class of each look, and its words for a screen reader and the legend.
var looks = [...]struct{ class, words string }{
	scene.Plain:   {"", ""},
	scene.Memory:  {"in-memory", "in memory"},
	scene.Disk:    {"on-disk", "on disk"},
	scene.Absent:  {"absent", "not there"},
	scene.Deleted: {"deleted", "deleted"},
	scene.Held:    {"held", "waiting"},
	scene.Corrupt: {"damaged", "damaged"},
	scene.Applied: {"applied", "applied"},
	scene.Flushed: {"flushed", "flushed"},
}

var (
	flagClasses  = [...]string{scene.NoFlag: "", scene.Harm: "harm", scene.Cause: "cause"}
	shapeClasses = [...]string{scene.Slots: "slots", scene.Queue: "queue", scene.Value: "value", scene.BigValue: "value big"}
	sizeClasses  = [...]string{scene.Regular: "", scene.Narrow: "narrow", scene.Outside: "outside", scene.Wide: "wide"}
)

// renderer renders a stage once.
type renderer struct {
	*Stage
	Options
	explained map[string]bool // the terms that already have a tab stop
}

// classes joins the names that are not empty.
func classes(names ...string) string {
	return strings.Join(slices.DeleteFunc(names, func(name string) bool { return name == "" }), " ")
}

func when(condition bool, class string) string {
	if condition {
		return class
	}
	return ""
}

func (r *renderer) titleOf(key string) string {
	return cmp.Or(r.Scene.Node(key).Title, r.scenario.TitleOf(key))
}

func (r *renderer) nodeClass(n scene.Node) string {
	isDown := n.Condition != scene.Running && n.Condition != scene.Partitioned
	return classes("node", sizeClasses[n.Size], when(n.Size == scene.Outside && len(n.Places) > 2, "full"), when(n.Key == r.actor, "acting"), when(n.Key == r.First, "first"),
		when(isDown, "down"), when(n.Condition == scene.Partitioned, "cut-off"))
}

// control returns the controls of a node, or nothing.
func control(of func(scene.Node) templ.Component, n scene.Node) templ.Component {
	if of != nil {
		if c := of(n); c != nil {
			return c
		}
	}
	return templ.NopComponent
}

// canUnfold reports whether a small screen hides places of a node.
func (r *renderer) canUnfold(n scene.Node) bool {
	return !r.Compact && slices.ContainsFunc(n.Places, func(p scene.Place) bool { return !isEssential(n, p) })
}

// isEssential reports whether a small screen shows a place. An outside node that marks none of its
// places shows all.
func isEssential(n scene.Node, p scene.Place) bool {
	return p.Essential || n.Size == scene.Outside && !slices.ContainsFunc(n.Places, func(p scene.Place) bool { return p.Essential })
}

// shownPlace is a place with what a reader sees of it.
type shownPlace struct {
	scene.Place
	class string
	rows  [][]shownItem
	marks []shownMark
}

type shownItem struct {
	scene.Item
	class string
	note  string // what only the look says, for a screen reader
	isNew bool
}

type shownMark struct {
	scene.Mark
	class string
	width float64 // in percent of the slots
}

// places returns the places of a node that are shown.
func (r *renderer) places(n scene.Node) []shownPlace {
	var all []shownPlace
	before := r.before.Node(n.Key).Places
	for i, p := range n.Places {
		if r.Compact && !isEssential(n, p) {
			continue
		}
		old := p
		if i < len(before) {
			old = before[i]
		}
		all = append(all, r.newPlace(n, p, old))
	}
	return all
}

func (r *renderer) newPlace(n scene.Node, p, old scene.Place) shownPlace {
	rows := min(max(1, p.Rows), maxRows)
	shown := shownPlace{Place: p}
	items := r.newItems(p, old)
	if p.Shape == scene.Queue {
		items = fitQueue(items, rows)
	}
	if p.Shape == scene.Slots && len(items) > 0 {
		shown.rows = slices.Collect(slices.Chunk(items, ceilDiv(len(items), rows)))
	} else {
		shown.rows = [][]shownItem{items}
	}
	for i, m := range p.Marks {
		shown.marks = append(shown.marks, r.newMark(m, i < len(old.Marks) && old.Marks[i].Label != m.Label, len(p.Items)))
	}
	focus := ""
	if r.Focus != nil {
		focus = "back"
		if r.Focus(n.Key) || selects(r.Focus, p.AllCells()) {
			focus = "front"
		} else if selects(r.Beside, p.AllCells()) {
			focus = "peer"
		}
	}
	if selects(r.Hide, p.Cells) {
		shown.Hint = ""
	}
	shown.class = classes("place", shapeClasses[p.Shape], when(p.Span > 0 && p.Span < scene.Columns, "span"+strconv.Itoa(p.Span)),
		when(rows > 1, "rows"+strconv.Itoa(rows)), when(p.Shape == scene.Slots && len(shown.rows[0]) > maxRowSlots, manyClass(p)),
		when(p.Flows, "flows"), when(p.Essential, "essential"), focus, when(r.isBlank(n, p), "unseen"),
		when(p.Shape == scene.Queue && len(p.Items) < len(old.Items), "shrunk"), when(selects(r.Apart, p.Cells), "apart"))
	return shown
}

func (r *renderer) isBlank(n scene.Node, p scene.Place) bool { return r.Blank != nil && r.Blank(n, p) }

// manyClass says what a long row of slots does in little room. Marks need it in one line.
func manyClass(p scene.Place) string {
	if len(p.Marks) > 0 {
		return "long"
	}
	return "many"
}

func (r *renderer) newItems(p, old scene.Place) []shownItem {
	items := p.Items
	hidesAll := selects(r.Hide, p.Cells)
	if hidesAll && p.Shape == scene.Queue {
		items = []scene.Item{{}}
	}
	shown := make([]shownItem, len(items))
	for i, item := range items {
		if hidesAll || selects(r.Hide, item.Cells) {
			shown[i] = shownItem{Item: scene.Item{Text: "?"}, class: "thing unknown", note: "hidden until you answer"}
			continue
		}
		isSame := func(o scene.Item) bool { return o.Text == item.Text && o.Sub == item.Sub && o.Look == item.Look }
		isNew := i >= len(old.Items) || !isSame(old.Items[i])
		if p.Shape == scene.Queue {
			isNew = !slices.ContainsFunc(old.Items, isSame)
		}
		isApart := selects(r.Apart, item.Cells)
		shown[i] = shownItem{
			Item:  item,
			isNew: isNew,
			class: classes("thing", looks[item.Look].class, flagClasses[item.Flag], when(isNew, "changed"), when(isApart, "apart")),
			note:  joinNotes(looks[item.Look].words, flagClasses[item.Flag], when(isNew, "just changed"), when(isApart, "differs in the other run")),
		}
	}
	return shown
}

func joinNotes(notes ...string) string {
	return strings.Join(slices.DeleteFunc(notes, func(note string) bool { return note == "" }), ", ")
}

func (r *renderer) newMark(m scene.Mark, isNew bool, slots int) shownMark {
	if r.BlankMark != nil && r.BlankMark(m) {
		return shownMark{class: "index unseen"}
	}
	if selects(r.Hide, m.Cells) {
		return shownMark{Mark: scene.Mark{Label: "?"}, class: "index short"}
	}
	const shortest = 50 // percent; a shorter line has its label behind it
	width := 100 * float64(min(m.Through, slots)) / float64(max(1, slots))
	return shownMark{Mark: m, width: width, class: classes("index", when(width < shortest, "short"), flagClasses[m.Flag], when(isNew, "changed"), when(selects(r.Apart, m.Cells), "apart"))}
}

func (r *renderer) itemAttrs(item scene.Item) templ.Attributes {
	if r.Attrs == nil {
		return nil
	}
	return r.Attrs(item)
}

// tabIndex makes only the first use of a term a tab stop. The others still take a tap.
func (r *renderer) tabIndex(term string) string {
	if r.explained[term] {
		return "-1"
	}
	r.explained[term] = true
	return "0"
}

// definition returns what a term means. A compact stage explains nothing, as it may be inside a link.
func (r *renderer) definition(term string) string {
	if r.Compact {
		return ""
	}
	return Define(r.scenario, term)
}

// messageList returns the messages of the step in words.
func (r *renderer) messageList() string {
	var all []string
	for _, route := range r.routes {
		all = append(all, r.titleOf(route.from)+" → "+r.titleOf(route.to)+": "+strings.Join(route.texts, ", "))
	}
	return strings.Join(all, "; ")
}

// breakable renders a text that may wrap inside its names.
func breakable(text string) templ.Component {
	pieces := splitNames(text)
	for i, piece := range pieces {
		pieces[i] = templ.EscapeString(piece)
	}
	return templ.Raw(strings.Join(pieces, "<wbr>"))
}

// mayBeCut reports whether a text is long enough to lose its end in a narrow place.
func mayBeCut(text string) bool {
	const surelyFits = 12
	return len(text) > surelyFits
}
