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
		if e.Absent == "" && r.offersEvent(e) {
			if r.addr.Scenario.FromFile() {
				e = withLabelAsCommand(e)
			}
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
		own.isFromFile = r.addr.Scenario.FromFile()
		own.isFirst = !r.isSecond && n.Key == drawn.Scene.Nodes[first].Key
		own.blocked = func() []blockedEvents { return blockedEventsAtNode(r, n.Key) }
		posed, plays := r.addr.Plays()
		if own.showsAll = plays; posed.IsTask() {
			own.fillSlots(planTaskSlots(posed, r.addr.Scenario.EventKinds, byNode[n.Key]))
		} else {
			own.fillSlots(planSlots(r.addr.Scenario.EventKinds, byNode[n.Key]))
		}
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
	cannot = slices.DeleteFunc(cannot, func(c engine.Choice) bool { return nodeForEvent(r, c.Event) != node || !r.offersEvent(c.Event) })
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
	id         string // the prefix of the IDs of its elements
	key        string
	title      string
	isFirst    bool // the link "To the next events" leads here
	isFromFile bool
	showsAll   bool // each enabled event gets a button, since no label tells which one matters
	enabled    []Event
	blocked    func() []blockedEvents // lazy, since a step leaves closed menus out

	slots         []eventSlot
	hasMenuButton bool
	overflow      []Event // enabled events that are only in the menu
}

// eventSlot is a fixed position for an event's button, so that buttons do not move between steps.
type eventSlot struct {
	event   *Event // nil: the slot is empty
	command string // on the button, or the grey verb of an empty slot
	widest  string // the slot keeps room for this text
	isSpare bool   // it takes an event whose own slot is occupied
}

// fillSlots puts n's enabled events into the slots of plan. Events that find their slot occupied
// get spare slots as [eventsForSpareSlots] says, and the rest goes into n.overflow.
func (n *nodeEvents) fillSlots(plan slotPlan) {
	n.overflow = slices.Clone(n.enabled)
	for _, planned := range plan.slots {
		slot := eventSlot{command: planned.verb, widest: widerText(planned.widest, planned.verb)}
		if own := planned.matchingEvents(n.enabled); len(own) > 0 {
			slot.event = &own[max(0, slices.IndexFunc(own, Event.comesNextInRun))]
		}
		n.addSlot(slot)
	}
	spare := n.eventsForSpareSlots()
	if len(spare) == 0 && plan.mayOverflow() {
		spare = []*Event{nil}
	}
	for _, e := range spare {
		n.addSlot(eventSlot{event: e, widest: plan.widestSpareCommand(), isSpare: true})
	}
	n.setButtonTexts()
	n.hasMenuButton = plan.mayOverflow() || len(n.overflow) > 0
}

func (n *nodeEvents) addSlot(slot eventSlot) {
	if slot.event != nil {
		n.overflow = slices.DeleteFunc(n.overflow, func(e Event) bool { return e.Event.Code == slot.event.Event.Code })
	}
	n.slots = append(n.slots, slot)
}

// eventsForSpareSlots returns the events of n.overflow that get a button all the same: one of each
// action that has none yet, unless it is a fault, and the most urgent of the others. That one comes
// last, because its label may arrive after the page is shown, and must move nothing.
func (n *nodeEvents) eventsForSpareSlots() (spare []*Event) {
	shown := map[string]bool{}
	for _, slot := range n.slots {
		if slot.event != nil {
			shown[slot.event.Event.Action] = true
		}
	}
	var others []Event
	for _, e := range n.overflow {
		if !n.showsAll && (shown[e.Event.Action] || e.isFault()) {
			others = append(others, e)
		} else {
			shown[e.Event.Action], spare = true, append(spare, &e)
		}
	}
	if urgent := mostUrgentEvent(others); urgent != nil {
		spare = append(spare, urgent)
	}
	return spare
}

// setButtonTexts sets the command of each slot that has an event. One that would read like an
// earlier button also names its arguments.
func (n *nodeEvents) setButtonTexts() {
	taken := map[string]bool{}
	for i, slot := range n.slots {
		if slot.event == nil {
			continue
		}
		command := eventCommand(slot.event.Choice)
		if n.isFromFile {
			command = stateIndependentCommand(withLabelAsCommand(slot.event.Event))
		}
		if taken[command] {
			command = commandWithArguments(command, slot.event.Event)
		}
		n.slots[i].command, taken[command] = command, true
	}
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

// A labelStyle is how an event's button shows a label.
type labelStyle struct{ class, text, means string }

var (
	harmLabel       = labelStyle{"harms", analysis.DoesHarm.String(), "this event does it"}
	towardsLabel    = labelStyle{"towards", analysis.BeginsWay.String(), "it begins a way to the harm, or makes the harm certain"}
	rulesOutLabel   = labelStyle{"prevents", analysis.PreventsHarm.String(), "no order does harm after it"}
	breaksRuleLabel = labelStyle{"harms", "breaks a rule", "this event breaks a rule of the file"}
)

var labelStyles = map[analysis.Label]labelStyle{
	analysis.DoesHarm:    harmLabel,
	analysis.DecidesHarm: towardsLabel, analysis.BeginsWay: towardsLabel,
	analysis.PreventsHarm: rulesOutLabel, analysis.EndsWell: rulesOutLabel,
}

// labelStyle returns the label on the button of e, or false if it has none. An opened file has no
// outlook, so there the label says that e breaks a rule.
func (e Event) labelStyle(isFromFile bool) (labelStyle, bool) {
	if isFromFile && e.Breaks != "" {
		return breaksRuleLabel, true
	}
	style, ok := labelStyles[e.label]
	return style, ok
}
