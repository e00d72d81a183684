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

// addEvents puts the next events of a run on the nodes of its stage.
func addEvents(u *Run, next []Event, drawn *stage.Stage, o *stage.Options) {
	if hasEvents(u, otherNode) {
		drawn.Scene.Nodes = append(slices.Clip(drawn.Scene.Nodes), scene.Node{Key: otherNode, Title: "Other events", Size: scene.Outside})
	}
	first := slices.IndexFunc(drawn.Scene.Nodes, func(n scene.Node) bool { return hasEvents(u, n.Key) })
	o.Foot = func(n scene.Node) templ.Component {
		if !hasEvents(u, n.Key) {
			return nil
		}
		return nodeFoot(eventsOf(u, next, n, o.ID), !u.second && n.Key == drawn.Scene.Nodes[first].Key)
	}
}

// nodeOf returns the key of the node that lists an event.
func nodeOf(u *Run, e engine.EventInfo) string {
	if slices.ContainsFunc(u.Stage().Scene.Nodes, func(n scene.Node) bool { return n.Key == e.Component }) {
		return e.Component
	}
	return otherNode
}

// hasEvents reports whether a node has events in any state of the setup.
func hasEvents(u *Run, node string) bool {
	return slices.ContainsFunc(u.m.Events(), func(e engine.EventInfo) bool { return e.Absent == "" && nodeOf(u, e) == node })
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

func eventsOf(u *Run, next []Event, n scene.Node, id string) nodeEvents {
	own := nodeEvents{id: id, key: n.Key, title: u.a.Scenario.TitleOf(n.Key), inFile: u.a.Scenario.FromFile()}
	if n.Key == otherNode {
		own.title = n.Title
	}
	for _, e := range next {
		if u.second && e.Second != nil {
			e = *e.Second
		}
		switch {
		case nodeOf(u, e.Event) != n.Key || e.Only != nil && e.Only != u:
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
