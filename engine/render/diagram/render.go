package diagram

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/a-h/templ"

	"interleave/engine/render/textwidth"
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
	scene.Blocked: {"held", "waiting"},
	scene.Corrupt: {"damaged", "damaged"},
	scene.Applied: {"applied", "applied"},
	scene.Flushed: {"flushed", "flushed"},
}

var (
	flagClasses  = [...]string{scene.NoFlag: "", scene.Harm: "harm", scene.Cause: "cause"}
	flagNames    = [...]string{scene.NoFlag: "", scene.Harm: "failure", scene.Cause: "cause"}
	shapeClasses = [...]string{scene.Slots: "slots", scene.Queue: "queue", scene.Value: "value", scene.BigValue: "value big"}
	sizeClasses  = [...]string{scene.Regular: "", scene.Narrow: "narrow", scene.Outside: "outside", scene.Wide: "wide"}
)

// A renderer holds the state of one call of [Diagram.Render].
type renderer struct {
	*Diagram
	Options
	survey    *survey
	grid      func() cardGrid // lazy, since the legend needs none
	layout    layout          // set by newTable
	explained map[string]bool // the glossary terms that the Tab key already stops at
	badges    []spot          // where the badges go: one failure, one cause and one patch effect
	shared    spot            // see findSharedFailure
	cure      cure
	link      itemArrow // the arrow from a cause to its result; only a table draws it

	isListing bool // it serves [Diagram.Table], so no column is left out and marks have labels in place of sentences
}

func newRenderer(s *Diagram, o Options) *renderer {
	r := &renderer{Diagram: s, Options: o, survey: surveyOf(s.scenario, o.OnlyPreset), explained: map[string]bool{}}
	r.grid = sync.OnceValue(func() cardGrid { return newCardGrid(r.cards()) })
	r.cure = r.chooseCure()
	r.shared = r.findSharedFailure()
	r.chooseBadges()
	r.link = r.findItemArrow()
	return r
}

// joinClasses joins the names that are not empty, with spaces between them.
func joinClasses(names ...string) string {
	return strings.Join(slices.DeleteFunc(names, func(name string) bool { return name == "" }), " ")
}

func textIf(condition bool, text string) string {
	if condition {
		return text
	}
	return ""
}

func (r *renderer) nodeTitle(key string) string {
	if title := r.Scene.Node(key).Title; title != "" {
		return title
	}
	return r.scenario.TitleOf(key)
}

func (r *renderer) nodeClass(n scene.Node) string {
	whole := spot{placeKey: placeKey{node: n.Key}}
	return joinClasses(
		"node",
		sizeClasses[n.Size],
		textIf(n.Key == cmp.Or(r.Acting, r.actor), "acting"),
		textIf(n.Key == cmp.Or(r.First, r.firstNode), "first"),
		faultClass(n),
		textIf(r.isSubject(whole), "subject"),
		r.tripClass(whole),
		textIf(!slices.Contains(r.replicas, n.Key), r.narrationClass(n, n.Places...)),
	)
}

// standingOf returns a note that a node leads, is not running normally or has been upgraded, for a phone that hides
// the node's box. It returns "" for other nodes.
func (r *renderer) standingOf(n scene.Node) string {
	return joinNotes(
		r.leadershipOf(n),
		textIf(n.Condition != scene.Running, string(n.Condition)),
		pauseText(n),
		textIf(r.versions[n.Key].isUpgraded, "upgraded"),
	)
}

// leadershipOf returns a note that a node is the leader, or "". At the key event that elects it, the note names the
// former leader, because a phone hides the boxes between which a larger screen animates the handover.
func (r *renderer) leadershipOf(n scene.Node) string {
	former := r.findFormerLeader()
	if n.Key == r.subject.node && r.trip.from == former && former.node != "" {
		return "leads in place of " + r.nodeTitle(former.node)
	}
	return textIf(n.Leads, "leads")
}

// cards returns the nodes that have no row in the table of the replicas.
func (r *renderer) cards() []scene.Node {
	return slices.DeleteFunc(slices.Clone(r.Scene.Nodes), func(n scene.Node) bool { return slices.Contains(r.replicas, n.Key) })
}

// nodeControlOrEmpty returns control(n), or an empty component if control or its result is nil.
func nodeControlOrEmpty(control func(scene.Node) templ.Component, n scene.Node) templ.Component {
	if control != nil {
		if c := control(n); c != nil {
			return c
		}
	}
	return templ.NopComponent
}

// hasCollapsiblePlaces reports whether a small screen hides some places of n until the reader
// unfolds the node.
func (r *renderer) hasCollapsiblePlaces(n scene.Node) bool {
	return !r.Compact && slices.ContainsFunc(n.Places, func(p scene.Place) bool { return !isEssential(n, p) && !r.isFailureOrCausePlace(n, p) })
}

// isFailureOrCausePlace reports whether p is where the run shows its failure or the cause. A small screen
// shows such a place at every step.
func (r *renderer) isFailureOrCausePlace(n scene.Node, p scene.Place) bool {
	return slices.Contains(r.failingPlaces, placeKeyOf(n, p))
}

// isEssential reports whether p, a place of n, is shown even on a small screen or a compact diagram. That is so if
// p.Essential is set. On a node of size [scene.Outside] where no place sets it, all places are essential.
func isEssential(n scene.Node, p scene.Place) bool {
	return p.Essential || n.Size == scene.Outside && !slices.ContainsFunc(n.Places, func(p scene.Place) bool { return p.Essential })
}

// A shownPlace is a place that is ready to be rendered.
type shownPlace struct {
	scene.Place
	class string
	width textwidth.Em // in a strip, that of its longest line; otherwise 0
	rows  [][]shownItem
	marks []shownMark
	signs Signs // of the place as a whole
	apart apartParts

	quote       string  // the cure's quote, if it is drawn after the place's single value
	coverWidth  float64 // in percent of the slots
	hasHintLast bool    // the hint follows the value, so that it cannot move it
}

// placesToShow returns the places of n to render: all, or on a compact diagram the essential ones.
func (r *renderer) placesToShow(n scene.Node) []scene.Place {
	if !r.Compact {
		return n.Places
	}
	return slices.DeleteFunc(slices.Clone(n.Places), func(p scene.Place) bool { return !isEssential(n, p) })
}

// newCardPlace prepares a place of the card n for rendering.
func (r *renderer) newCardPlace(n scene.Node, p scene.Place) shownPlace {
	shown := r.newShownPlace(n, p, true)
	shown.moveQuoteBehind()
	return shown
}

// newShownPlace prepares a place of n for rendering. If mayTick is set, a place that shows that the run ends well
// gets a tick.
func (r *renderer) newShownPlace(n scene.Node, p scene.Place, mayTick bool) shownPlace {
	old := p
	if p.Tree == nil { // a tree has its own changes, and a node may have thousands of trees
		if before, ok := placeAt(r.before, placeKeyOf(n, p)); ok {
			old = before
		}
	}
	rows := min(max(1, p.Rows), maxRows)
	shown := shownPlace{Place: p, hasHintLast: p.Shape == scene.Value, coverWidth: widthPercentOfSlots(p, p.Cover.Through)}
	items := r.newShownItems(n, p, old)
	if p.Shape == scene.Queue {
		items = fitQueue(items, rows)
	}
	if p.Shape == scene.Slots && len(items) > 0 {
		shown.rows = slices.Collect(slices.Chunk(items, ceilDiv(len(items), rows)))
	} else {
		shown.rows = [][]shownItem{items}
	}
	for i := range p.Marks {
		shown.marks = append(shown.marks, r.newShownMark(n, p, old, i))
	}
	agrees := mayTick && slices.Contains(r.ticked, placeKeyOf(n, p)) && !selectsAny(r.Hide, p.AllCells())
	shown.signs = signAgrees.onlyIf(agrees)
	shown.apart = r.findApartParts(n, p)
	if selectsAny(r.Hide, p.Cells) {
		shown.Hint = ""
	}
	explainsFailure := r.isFailureOrCausePlace(n, p)
	isLeadingNode := n.Key == r.firstNode && !slices.Contains(r.replicas, n.Key)
	shown.class = joinClasses(
		placeClasses(p, rows, len(shown.rows[0])),
		textIf(p.Essential || explainsFailure, "essential"),
		r.focusClass(n, p),
		textIf(r.isBlankedByOptions(n, p), "unseen"),
		textIf(isLeadingNode && explainsFailure && !r.isNarrated(), "foremost"),
		textIf(agrees, "agrees"),
		r.narrationClass(n, p),
		r.tripClass(spot{placeKey: placeKeyOf(n, p), index: wholePlace}),
	)
	if n.Size == scene.Outside {
		initial, _ := placeAt(r.initial, placeKeyOf(n, p))
		shown.width = max(r.survey.strips[stripKey(n, p)], stripWidth(initial))
	}
	return shown
}

// placeClasses returns the CSS classes for the shape and the size that a model gives a place. rows is the number of
// rows in which the place is drawn.
func placeClasses(p scene.Place, rows, itemsInFirstRow int) string {
	hasManySlots := p.Shape == scene.Slots && itemsInFirstRow > maxRowSlots && len(p.Marks) == 0
	return joinClasses(
		"place",
		shapeClasses[p.Shape],
		textIf(p.Span > 0 && p.Span < scene.Columns, "span"+strconv.Itoa(p.Span)),
		textIf(rows > 1, "rows"+strconv.Itoa(rows)),
		textIf(hasManySlots, "many"),
		textIf(p.Flows, "flows"),
		textIf(p.Descends, "descends"),
		textIf(p.Large, "large"),
	)
}

// focusClass returns the CSS class that brings a place forward or dims it, if the page points at some places.
func (r *renderer) focusClass(n scene.Node, p scene.Place) string {
	if r.Outlined != nil && r.Outlined(n, p) {
		return "front"
	}
	if r.Focus == nil {
		return ""
	}
	isInFocus := r.Focus(n.Key) || selectsAny(r.Focus, p.AllCells())
	switch {
	case isInFocus && r.Outlined != nil: // only the outlined places are in front then
		return "peer in-focus"
	case isInFocus:
		return "front"
	case selectsAny(r.Beside, p.AllCells()):
		return "peer"
	}
	return "back"
}

func (r *renderer) isBlankedByOptions(n scene.Node, p scene.Place) bool {
	return r.Blank != nil && r.Blank(n, p)
}

// placeAttributes returns the attributes by which scripts find a place and its value.
func placeAttributes(p scene.Place) templ.OrderedAttributes {
	attributes := templ.OrderedAttributes{{Key: "data-place", Value: p.ID()}}
	if len(p.Cells) > 0 {
		attributes = append(attributes, templ.KeyValue[string, any]{Key: "data-value", Value: p.Cells[0]})
	}
	return attributes
}

func (r *renderer) itemAttrs(item scene.Item) templ.Attributes {
	if r.Attrs == nil {
		return nil
	}
	return r.Attrs(item)
}

// termTabIndex returns the tabindex for one use of a glossary term, and records that use: "0" for
// the first and "-1" for later ones, so that each term is a tab stop only once.
func (r *renderer) termTabIndex(term string) string {
	if r.explained[term] {
		return "-1"
	}
	r.explained[term] = true
	return "0"
}

// termDefinition returns the glossary's definition of a term, or "" if there is none. It always
// returns "" on a compact diagram, which may be inside a link.
func (r *renderer) termDefinition(term string) string {
	if r.Compact {
		return ""
	}
	return define(r.scenario, term)
}

// messagesText returns the arrows of the step as one line, such as
// "om1 → om2: append; om2 → om1: ack", or "" if there are none.
func (r *renderer) messagesText() string {
	var all []string
	for _, route := range r.routes {
		all = append(all, r.routeText(route))
	}
	return strings.Join(all, "; ")
}

func (r *renderer) routeText(route route) string {
	return r.nodeTitle(route.from) + " → " + r.nodeTitle(route.to) + ": " + strings.Join(route.texts, ", ")
}

// withBreakPoints renders text with <wbr> tags, so that it can wrap inside identifiers.
func withBreakPoints(text string) templ.Component {
	pieces := textwidth.SplitIdentifiers(text)
	for i, piece := range pieces {
		pieces[i] = templ.EscapeString(piece)
	}
	return templ.Raw(strings.Join(pieces, "<wbr>"))
}

// mayBeTruncated reports whether text is long enough to be cut off in a narrow place.
func mayBeTruncated(text string) bool {
	const surelyFits = 12
	return len(text) > surelyFits
}

// longName is the length beyond which a value may wrap inside an identifier, such as the name of an
// exception.
const longName = 8

// maxRowSlots is the number of slots beyond which a row without marks may wrap.
const maxRowSlots = 4
