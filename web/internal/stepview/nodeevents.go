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

// maxReasons limits how many reasons a node lists for events that cannot happen.
const maxReasons = 30

// addEventButtons sets o.Foot, so that each node of the given stage gets buttons for its next
// events. If some events belong to no node, it adds a node "Other events" to the stage.
func addEventButtons(r *Run, next []Event, drawn *stage.Stage, o *stage.Options) {
	byNode := map[string][]engine.EventInfo{}
	for _, e := range r.machine.Events() {
		if e.Absent == "" {
			node := nodeForEvent(r, e)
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
		own := nodeEvents{id: o.ID, key: n.Key, title: r.addr.Scenario.TitleOf(n.Key), enabled: eventsAtNode(r, next, n.Key)}
		if n.Key == otherNode {
			own.title = n.Title
		}
		own.isFirst = !r.isSecond && n.Key == drawn.Scene.Nodes[first].Key
		own.blocked = func() []blockedEvents { return blockedEventsAtNode(r, n.Key) }
		own.fillSlots(planSlots(r.addr.Scenario.EventKinds, byNode[n.Key], own.title), !r.addr.Scenario.FromFile())
		return nodeEventsView(own)
	}
}

// nodeForEvent returns the key of the stage node that lists e: that of e's component, or otherNode
// if the component is not drawn.
func nodeForEvent(r *Run, e engine.EventInfo) string {
	if slices.ContainsFunc(r.Stage().Scene.Nodes, func(n scene.Node) bool { return n.Key == e.Component }) {
		return e.Component
	}
	return otherNode
}

// eventsAtNode returns those of the given events that can happen at a node in run r.
func eventsAtNode(r *Run, next []Event, node string) (own []Event) {
	for _, e := range next {
		if r.isSecond && e.Second != nil {
			e = *e.Second
		}
		if nodeForEvent(r, e.Event) == node && (e.Only == nil || e.Only == r) {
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

// blockedEventsAtNode returns the events of a node that cannot happen now, grouped by reason. Those
// that can never happen in this setup come last.
func blockedEventsAtNode(r *Run, node string) (all []blockedEvents) {
	_, cannot := r.trace.Next(r.addr.Step)
	cannot = slices.DeleteFunc(cannot, func(c engine.Choice) bool { return nodeForEvent(r, c.Event) != node })
	cannot = moveToEnd(cannot, func(c engine.Choice) bool { return c.Event.Absent != "" })
	groups := groupBy(cannot, func(c engine.Choice) string { return c.Reason })
	for _, group := range groups[:min(len(groups), maxReasons)] {
		all = append(all, blockedEvents{blockedEventLines(r, group), setupwords.Spell(r.addr.Scenario, group[0].Reason)})
	}
	if len(groups) > maxReasons {
		all = append(all, blockedEvents{reason: "Further events are not listed."})
	}
	return all
}

// nodeEvents holds the event buttons and the event menu of one node.
type nodeEvents struct {
	id      string // the prefix of the IDs of its elements
	key     string
	title   string
	isFirst bool // the link "To the next events" leads here
	enabled []Event
	blocked func() []blockedEvents // lazy, since a step leaves closed menus out

	slots         []eventSlot
	hasMenuButton bool
	overflow      []Event // enabled events that get no regular slot
}

// eventSlot is a fixed position for an event's button, so that buttons do not move between steps.
type eventSlot struct {
	event       *Event // nil: the slot is empty
	idleText    string // shown while the slot is empty
	hasOverflow bool   // other events of its kind can happen too
	isSpare     bool   // it is the extra slot for the most urgent overflow event
}

// fillSlots puts n's enabled events into the button positions (slots) of plan, and the rest into
// n.overflow. It adds a spare slot for the most urgent of those if plan.hasFaults, or if hasSpare
// is set and plan may overflow. Labels such as "does the harm" may arrive after the page is shown,
// so they affect only the spare slot, and never replace a visible event.
func (n *nodeEvents) fillSlots(plan slotPlan, hasSpare bool) {
	n.overflow = slices.Clone(n.enabled)
	for _, planned := range plan.slots {
		slot, own := eventSlot{idleText: planned.idleText}, planned.matchingEvents(n.enabled)
		if len(own) > 0 {
			slot.event, slot.hasOverflow = &own[max(0, slices.IndexFunc(own, Event.comesNextInRun))], len(own) > 1
			n.overflow = slices.DeleteFunc(n.overflow, func(e Event) bool { return e.Event.Code == slot.event.Event.Code })
		}
		n.slots = append(n.slots, slot)
	}
	if plan.hasFaults || hasSpare && plan.mayOverflow() {
		n.slots = append(n.slots, eventSlot{event: mostUrgentEvent(n.overflow), isSpare: true})
	}
	n.hasMenuButton = plan.mayOverflow() || len(n.overflow) > 0
}

// matchingEvents returns those of the given events that share the button position s, in the order
// of s.events.
func (s plannedSlot) matchingEvents(enabled []Event) (own []Event) {
	for _, info := range s.events {
		if i := slices.IndexFunc(enabled, func(e Event) bool { return e.Event.Code == info.Code }); i >= 0 {
			own = append(own, enabled[i])
		}
	}
	return own
}

// mostUrgentEvent returns the one of the given events that most deserves a button: the run's next
// event, or else the one whose label comes first in labelsByUrgency, or else nil.
func mostUrgentEvent(overflow []Event) *Event {
	if i := slices.IndexFunc(overflow, Event.comesNextInRun); i >= 0 {
		return &overflow[i]
	}
	for _, label := range labelsByUrgency {
		if i := slices.IndexFunc(overflow, func(e Event) bool { return e.label == label }); i >= 0 {
			return &overflow[i]
		}
	}
	return nil
}

func (n nodeEvents) menuID() string { return n.id + "events-" + n.key }

func (n nodeEvents) slotID(i int) string { return fmt.Sprintf("%sslot-%s-%d", n.id, n.key, i+1) }

// class returns CSS classes such as "events slots3", which tell controls.css how many button
// positions share the row.
func (n nodeEvents) class() string { return fmt.Sprint("events slots", len(n.slots)) }

// overflowCounts counts the node's enabled events that have no regular button position: those that
// are faults, such as a crash, and the others.
func (n nodeEvents) overflowCounts() (regular, faults int) {
	for _, e := range n.overflow {
		if e.isFault() {
			faults++
		}
	}
	return len(n.overflow) - faults, faults
}

// buttonTexts returns the wordings of e's button, longest first; CSS shows the one that fits. It
// omits e.Words.Brief if another event's button has the same brief text.
func (n nodeEvents) buttonTexts(e Event) []slotText {
	brief := e.Words.Brief
	if slices.ContainsFunc(n.slots, func(s eventSlot) bool {
		return s.event != nil && !s.isSpare && s.event.Event.Code != e.Event.Code && s.event.Words.Brief == brief
	}) {
		brief = ""
	}
	return slotTexts(withoutSubject(e.Words.Sentence, n.title), brief, len(n.slots) != twoRowSlots)
}

// menuEvents returns the enabled events with faults last, or nil if the node has no menu button.
func (n nodeEvents) menuEvents() []Event {
	if !n.hasMenuButton {
		return nil
	}
	return moveToEnd(n.enabled, Event.isFault)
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

// labelStyles holds the CSS class of each label, its text for a narrow slot, and its explanation.
var labelStyles = map[analysis.Label]struct{ class, short, means string }{
	analysis.DoesHarm:     {"harms", "does harm", "this event does the harm"},
	analysis.DecidesHarm:  {"decides", "harm follows", "left alone after it, every order does harm"},
	analysis.PreventsHarm: {"prevents", "no harm then", "no order does harm after it"},
	analysis.EndsWell:     {"ends-well", "no harm then", "no order does, and the run ends well"},
	analysis.BeginsWay:    {"begins-way", "to the harm", "it begins a way to the harm"},
}
