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
	badges    []spot          // of one harm, one cause and one value of the patch
}

func newRenderer(s *Stage, o Options) *renderer {
	r := &renderer{Stage: s, Options: o, explained: map[string]bool{}}
	r.chooseBadges()
	return r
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
	return classes("node", sizeClasses[n.Size], when(n.Size == scene.Outside && len(n.Places) > 2, "full"), when(n.Key == r.actor, "acting"),
		when(n.Key == cmp.Or(r.First, r.firstNode), "first"), when(n.Key == r.foremostNode(), "foremost"),
		when(isDown, "down"), when(n.Condition == scene.Partitioned, "cut-off"))
}

// foremostNode returns the key of the node that a phone shows next to its twin of a second run.
func (r *renderer) foremostNode() string {
	if len(r.urgent) > 0 {
		return r.urgent[0].node
	}
	return r.First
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
	return !r.Compact && slices.ContainsFunc(n.Places, func(p scene.Place) bool { return !isEssential(n, p) && !r.isUrgent(n, p) })
}

func (r *renderer) isUrgent(n scene.Node, p scene.Place) bool {
	return slices.Contains(r.urgent, keyOf(n, p))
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
	signs Signs // of the place as a whole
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
	items := r.newItems(n, p, old)
	if p.Shape == scene.Queue {
		items = fitQueue(items, rows)
	}
	if p.Shape == scene.Slots && len(items) > 0 {
		shown.rows = slices.Collect(slices.Chunk(items, ceilDiv(len(items), rows)))
	} else {
		shown.rows = [][]shownItem{items}
	}
	for i := range p.Marks {
		shown.marks = append(shown.marks, r.newMark(n, p, old, i))
	}
	agrees, isApart := slices.Contains(r.agreeing, keyOf(n, p)) && !selects(r.Hide, p.AllCells()), r.isApart(n, p)
	shown.signs = signAgrees.when(agrees) | SignApart.when(isApart)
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
		when(p.Flows, "flows"), when(p.Descends, "descends"), when(p.Essential || r.isUrgent(n, p), "essential"), focus, when(r.isBlank(n, p), "unseen"),
		when(p.Shape == scene.Queue && len(p.Items) < len(old.Items), "shrunk"), when(isApart, "apart"), when(agrees, "agrees"))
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
