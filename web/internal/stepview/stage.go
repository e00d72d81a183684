package stepview

import (
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/engine/stage"
)

// otherNode is the key of the node that lists the events of components without a node.
const otherNode = "other-events"

// inlineEvents is the number of events that a node shows without a menu.
const inlineEvents = 2

// Stage returns the drawing of the step that is shown.
func (u *Run) Stage() *stage.Stage {
	if u.drawn == nil {
		u.drawn = stage.New(u.a.Scenario, u.trace, u.a.Step, u.from)
	}
	return u.drawn
}

// controlledStage returns a copy of the stage that a builder may change, and its options. head
// returns the controls at the top of a node, and may be nil.
func (u *Run) controlledStage(head func(scene.Node) templ.Component) (stage.Stage, stage.Options) {
	o := stage.Options{ID: strings.ReplaceAll(u.button(), ".", "-"), Head: head}
	if u.a.Look.Key != "" {
		o.Focus = func(key string) bool {
			cell, _ := u.cellAfter(key)
			return u.follows(cell)
		}
	}
	return *u.Stage(), o
}

// addEvents puts the next events of a run on the nodes of its stage.
func (p *Page) addEvents(u *Run, drawn *stage.Stage, o *stage.Options) {
	if u.hasEvents(otherNode) {
		drawn.Scene.Nodes = append(slices.Clip(drawn.Scene.Nodes), scene.Node{Key: otherNode, Title: "Other events", Size: scene.Outside})
	}
	o.Foot = func(n scene.Node) templ.Component {
		if !u.hasEvents(n.Key) {
			return nil
		}
		return nodeFoot(p.eventsOf(u, n, o.ID))
	}
}

// askAttrs lets a reader put the value of an item into a question.
func (u *Run) askAttrs(item scene.Item) templ.Attributes {
	if len(item.Cells) == 0 {
		return nil
	}
	cell, ok := u.cellAfter(item.Cells[0])
	if !ok {
		return nil
	}
	return asking(u.isCondition(item.Cells[0], cell))
}

// nodeOf returns the key of the node that lists an event.
func (u *Run) nodeOf(e engine.EventInfo) string {
	if slices.ContainsFunc(u.Stage().Scene.Nodes, func(n scene.Node) bool { return n.Key == e.Component }) {
		return e.Component
	}
	return otherNode
}

// hasEvents reports whether a node has events in any state of the setup.
func (u *Run) hasEvents(node string) bool {
	return slices.ContainsFunc(u.m.Events(), func(e engine.EventInfo) bool { return e.Absent == "" && u.nodeOf(e) == node })
}

// nodeEvents is what can happen next at one node.
type nodeEvents struct {
	id      string // the prefix of the IDs of its elements
	key     string
	title   string
	regular []Event // the one that the run has next comes first
	faults  []Event
	inFile  bool // the events are those of a state graph, which may lack some
}

func (p *Page) eventsOf(u *Run, n scene.Node, id string) nodeEvents {
	own := nodeEvents{id: id, key: n.Key, title: u.a.Scenario.TitleOf(n.Key), inFile: u.a.Scenario.FromFile()}
	if n.Key == otherNode {
		own.title = n.Title
	}
	for _, e := range p.Next {
		if u.second && e.Second != nil {
			e = *e.Second
		}
		switch {
		case u.nodeOf(e.Event) != n.Key || e.Only != nil && e.Only != u:
		case e.Event.Sign == engine.Fault:
			own.faults = append(own.faults, e)
		case e.Ahead || e.isDue:
			own.regular = slices.Insert(own.regular, 0, e)
		default:
			own.regular = append(own.regular, e)
		}
	}
	return own
}

func (n nodeEvents) inline() []Event { return n.regular[:min(len(n.regular), inlineEvents)] }

// width returns how wide the foot of the node must be for its inline events, in two lines each.
func (n nodeEvents) width() stage.Em {
	const button, menu, faults, longWord = 3, 4.5, 5.5, 1.8
	var width stage.Em
	for _, e := range n.inline() {
		width += 0.9*stage.TextWidth(n.label(e))/2 + longWord + button
	}
	if len(n.regular) > inlineEvents {
		width += menu
	}
	if len(n.faults) > 0 {
		width += faults
	}
	return width
}

// inlineClass hides the second event where both do not fit.
func (n nodeEvents) inlineClass(i int) string {
	if i == 0 {
		return ""
	}
	return n.width().From()
}

func (n nodeEvents) plansFault() bool {
	return slices.ContainsFunc(n.faults, func(e Event) bool { return e.Ahead })
}

// label returns an event's sentence without the node's name in front.
func (n nodeEvents) label(e Event) string {
	if rest, ok := strings.CutPrefix(strings.TrimPrefix(e.Words.Sentence, "a "), n.title+" "); ok {
		return rest
	}
	return e.Words.Sentence
}
