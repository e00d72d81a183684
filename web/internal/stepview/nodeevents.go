package stepview

import (
	"fmt"
	"slices"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/scene"
	"interleave/engine/stage"
	"interleave/web/internal/setupwords"
)

// otherNode is the key of the node that lists the events of components without a node.
const otherNode = "other-events"

// maxReasons is the number of reasons that a node gives for events that cannot happen.
const maxReasons = 30

// addEventButtons puts the next events of a run on the nodes of its stage.
func addEventButtons(u *Run, next []Event, drawn *stage.Stage, o *stage.Options) {
	byNode := map[string][]engine.EventInfo{}
	for _, e := range u.machine.Events() {
		if e.Absent == "" {
			node := nodeForEvent(u, e)
			byNode[node] = append(byNode[node], e)
		}
	}
	if len(byNode[otherNode]) > 0 {
		drawn.Scene.Nodes = append(slices.Clip(drawn.Scene.Nodes), scene.Node{Key: otherNode, Title: "Other events", Size: scene.Outside})
	}
	first := slices.IndexFunc(drawn.Scene.Nodes, func(n scene.Node) bool { return len(byNode[n.Key]) > 0 })
	o.Foot = func(n scene.Node) templ.Component {
		if len(byNode[n.Key]) == 0 {
			return nil
		}
		own := nodeEvents{id: o.ID, key: n.Key, title: u.addr.Scenario.TitleOf(n.Key), can: eventsAtNode(u, next, n.Key)}
		if n.Key == otherNode {
			own.title = n.Title
		}
		own.isFirst = !u.second && n.Key == drawn.Scene.Nodes[first].Key
		own.blocked = func() []blockedEvents { return blockedEventsAtNode(u, n.Key) }
		own.fillSlots(planSlots(u.addr.Scenario.EventKinds, byNode[n.Key], own.title), !u.addr.Scenario.FromFile())
		return nodeEventsView(own)
	}
}

// nodeForEvent returns the key of the node that lists an event.
func nodeForEvent(u *Run, e engine.EventInfo) string {
	if slices.ContainsFunc(u.Stage().Scene.Nodes, func(n scene.Node) bool { return n.Key == e.Component }) {
		return e.Component
	}
	return otherNode
}

// eventsAtNode returns those of a page's events that can happen at a node of one of its runs.
func eventsAtNode(u *Run, next []Event, node string) (own []Event) {
	for _, e := range next {
		if u.second && e.Second != nil {
			e = *e.Second
		}
		if nodeForEvent(u, e.Event) == node && (e.Only == nil || e.Only == u) {
			own = append(own, e)
		}
	}
	return own
}

// blockedEvents holds the events that cannot happen for one reason.
type blockedEvents struct {
	lines  []string
	reason string
}

// blockedEventsAtNode returns the events of a node that cannot happen now. Those that the setup
// lacks are last.
func blockedEventsAtNode(u *Run, node string) (all []blockedEvents) {
	_, cannot := u.trace.Next(u.addr.Step)
	cannot = slices.DeleteFunc(cannot, func(c engine.Choice) bool { return nodeForEvent(u, c.Event) != node })
	cannot = moveToEnd(cannot, func(c engine.Choice) bool { return c.Event.Absent != "" })
	groups := groupBy(cannot, func(c engine.Choice) string { return c.Reason })
	for _, group := range groups[:min(len(groups), maxReasons)] {
		all = append(all, blockedEvents{blockedEventLines(u, group), setupwords.Spell(u.addr.Scenario, group[0].Reason)})
	}
	if len(groups) > maxReasons {
		all = append(all, blockedEvents{reason: "Further events are not listed."})
	}
	return all
}

// nodeEvents is what can happen next at one node.
type nodeEvents struct {
	id      string // the prefix of the IDs of its elements
	key     string
	title   string
	isFirst bool // the link "To the next events" leads here
	can     []Event
	blocked func() []blockedEvents // lazy, since a step leaves closed menus out

	slots         []eventSlot
	hasMenuButton bool
	folded        []Event // those that the slot of their kind does not show
}

// eventSlot is a fixed place for one event.
type eventSlot struct {
	event   *Event // nil: the slot is empty
	idle    string
	folds   bool // other events of its kind can happen too
	isSpare bool
}

// fillSlots puts the events into their slots. Labels come later than the step, so they only decide
// what the spare slot shows, and never replace an event there.
func (n *nodeEvents) fillSlots(plan slotPlan, hasSpare bool) {
	n.folded = slices.Clone(n.can)
	for _, planned := range plan.slots {
		slot, own := eventSlot{idle: planned.idle}, planned.matchingEvents(n.can)
		if len(own) > 0 {
			slot.event, slot.folds = &own[max(0, slices.IndexFunc(own, Event.comesNextInRun))], len(own) > 1
			n.folded = slices.DeleteFunc(n.folded, func(e Event) bool { return e.Event.Code == slot.event.Event.Code })
		}
		n.slots = append(n.slots, slot)
	}
	if plan.hasFaults || hasSpare && plan.mayOverflow() {
		n.slots = append(n.slots, eventSlot{event: mostUrgentEvent(n.folded), isSpare: true})
	}
	n.hasMenuButton = plan.mayOverflow() || len(n.folded) > 0
}

// matchingEvents returns the events of can that belong in the slot, in the slot's order.
func (s plannedSlot) matchingEvents(can []Event) (own []Event) {
	for _, info := range s.events {
		if i := slices.IndexFunc(can, func(e Event) bool { return e.Event.Code == info.Code }); i >= 0 {
			own = append(own, can[i])
		}
	}
	return own
}

// mostUrgentEvent returns the folded event that has to be in sight, or nil.
func mostUrgentEvent(folded []Event) *Event {
	if i := slices.IndexFunc(folded, Event.comesNextInRun); i >= 0 {
		return &folded[i]
	}
	for _, label := range labelsByUrgency {
		if i := slices.IndexFunc(folded, func(e Event) bool { return e.label == label }); i >= 0 {
			return &folded[i]
		}
	}
	return nil
}

func (n nodeEvents) menuID() string { return n.id + "events-" + n.key }

func (n nodeEvents) slotID(i int) string { return fmt.Sprintf("%sslot-%s-%d", n.id, n.key, i+1) }

// class returns the CSS class that tells controls.css how many slots share the row.
func (n nodeEvents) class() string { return fmt.Sprint("events slots", len(n.slots)) }

// overflowCounts returns how many regular events and how many faults have no slot.
func (n nodeEvents) overflowCounts() (regular, faults int) {
	for _, e := range n.folded {
		if e.isFault() {
			faults++
		}
	}
	return len(n.folded) - faults, faults
}

// buttonTexts returns the wordings of an event for a slot. It omits a brief that two events share.
func (n nodeEvents) buttonTexts(e Event) []slotText {
	brief := e.Words.Brief
	if slices.ContainsFunc(n.slots, func(s eventSlot) bool {
		return s.event != nil && !s.isSpare && s.event.Event.Code != e.Event.Code && s.event.Words.Brief == brief
	}) {
		brief = ""
	}
	return slotTexts(withoutSubject(e.Words.Sentence, n.title), brief, len(n.slots) != lowSlots)
}

// menuEvents returns the events that the menu lists: none where all have a slot, and faults last.
func (n nodeEvents) menuEvents() []Event {
	if !n.hasMenuButton {
		return nil
	}
	return moveToEnd(n.can, Event.isFault)
}

// moveToEnd returns a copy of a list in which the items that match come last.
func moveToEnd[T any](all []T, matches func(T) bool) []T {
	var first, last []T
	for _, item := range all {
		if matches(item) {
			last = append(last, item)
		} else {
			first = append(first, item)
		}
	}
	return append(first, last...)
}

var labelsByUrgency = []analysis.Label{analysis.DoesHarm, analysis.DecidesHarm, analysis.BeginsWay, analysis.PreventsHarm, analysis.EndsWell}

// labelStyles has the class of each label, its words for a narrow slot, and what it means.
var labelStyles = map[analysis.Label]struct{ class, short, means string }{
	analysis.DoesHarm:     {"harms", "does harm", "this event does the harm"},
	analysis.DecidesHarm:  {"decides", "harm follows", "left alone after it, every order does harm"},
	analysis.PreventsHarm: {"prevents", "no harm then", "no order does harm after it"},
	analysis.EndsWell:     {"ends-well", "no harm then", "no order does, and the run ends well"},
	analysis.BeginsWay:    {"begins-way", "to the harm", "it begins a way to the harm"},
}
