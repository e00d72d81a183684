package stepview

import (
	"fmt"
	"slices"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/scene"
	"interleave/engine/sentences"
	"interleave/engine/stage"
)

// otherNode is the key of the node that lists the events of components without a node.
const otherNode = "other-events"

// addEventButtons sets o.Head and o.Foot, so that each node of the given stage gets buttons for its next
// events. If some events belong to no node, it adds a node "Other events" to the stage.
func addEventButtons(r *Run, next []Event, drawn *stage.Stage, o *stage.Options) {
	byNode := map[string][]engine.EventInfo{}
	for _, e := range r.machine.Events() {
		if e.Absent == "" && r.offersEvent(e) {
			if r.offers(withVariables) {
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
	nodes := map[string]*nodeEvents{}
	for i, n := range drawn.Scene.Nodes {
		isOwnFault := func(e engine.EventInfo) bool { return e.Sign == engine.Fault && e.Component == n.Key }
		if len(byNode[n.Key]) > 0 || r.offers(withFaults) && slices.ContainsFunc(r.machine.Events(), isOwnFault) {
			nodes[n.Key] = newNodeEvents(r, n, byNode[n.Key], next)
			nodes[n.Key].id, nodes[n.Key].isFirst = o.ID, i == first && !r.isSecond
		}
	}
	offersVersions := o.Head != nil
	o.Head = func(n scene.Node) templ.Component {
		if !offersVersions {
			return nodeControls(versionControls{}, nodes[n.Key])
		}
		return nodeControls(newVersionControls(r, n.Key), nodes[n.Key])
	}
	o.Foot = func(n scene.Node) templ.Component {
		if len(byNode[n.Key]) == 0 {
			return nil
		}
		return nodeEventsView(*nodes[n.Key])
	}
}

// newNodeEvents returns the buttons of a node. all has the events that it has in this setup.
func newNodeEvents(r *Run, n scene.Node, all []engine.EventInfo, next []Event) *nodeEvents {
	s := r.addr.Scenario
	posed, plays := r.challenge, r.challenge.Name != ""
	own := &nodeEvents{key: n.Key, title: s.TitleOf(n.Key), enabled: eventsAtNode(r, next, n.Key), isFromFile: r.offers(withVariables), showsAll: plays}
	if n.Key == otherNode {
		own.title = n.Title
	}
	own.sections = func() []menuSection { return newMenuSections(r, n.Key, own.enabled) }
	for i, e := range own.enabled {
		own.enabled[i].revives = n.Condition != scene.Running && isRunningAfter(r, n.Key, e)
	}
	plan := planSlots(s.EventKinds, all)
	switch {
	case posed.IsTask():
		plan = planTaskSlots(posed, s.EventKinds, all)
	case !plays && !own.isFromFile:
		plan = plan.limited(n.Size != scene.Outside && r.trace.ComparesReplicas())
	}
	own.fillSlots(plan)
	for i, planned := range plan.slots {
		if slot := &own.slots[i]; slot.isBlank() && !own.isFromFile {
			slot.command, slot.idleReason = planned.idle, whyImpossible(r, planned.mainEvent())
		}
	}
	return own
}

// isRunningAfter reports whether a node is up and connected after an event.
func isRunningAfter(r *Run, node string, e Event) (isRunning bool) {
	_ = engine.Contain(func() { // the event's own button reports a panic
		next := engine.Trace{Machine: r.machine, Steps: []engine.Step{r.analysis.Peek(r.addr.Step, e.Event.Event)}}
		drawing, _ := next.Scene(0)
		isRunning = drawing.Node(node).Condition == scene.Running
	})
	return isRunning
}

// whyImpossible returns the tip of an idle button: its event, and why that cannot happen now.
func whyImpossible(r *Run, e engine.EventInfo) (tip string) {
	number, _ := r.machine.Find(e.Code)
	r.tryModelCall(func() {
		if _, _, reason := r.machine.Step(r.State(), number); reason != "" {
			tip = sentences.Spell(r.addr.Scenario, e.PageLabel()+"\nNot now: "+reason)
		}
	})
	return tip
}

// nodeForEvent returns the key of the stage node that lists e. That is the node of e's component, or otherNode if
// the component is not drawn.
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

// nodeEvents holds the event buttons and the event menu of one node.
type nodeEvents struct {
	id         string // the prefix of the IDs of its elements
	key        string
	title      string
	isFirst    bool // the link "To the next events" leads here
	isFromFile bool
	showsAll   bool // each enabled event gets a button, since no label tells which one matters
	isFixed    bool // its slots keep their number and their widths
	enabled    []Event
	sections   func() []menuSection // lazy, since a step leaves closed menus out

	slots     []eventSlot
	overflow  []Event        // enabled events that are only in the menu
	menuLabel analysis.Label // that of an event which has found no room for a button
}

// eventSlot is a fixed position for an event's button, so that buttons do not move between steps.
type eventSlot struct {
	event      *Event // nil: the slot is blank
	command    string
	idleReason string // why a blank slot cannot be used
	widest     string // the slot keeps room for this text
}

func (s eventSlot) isBlank() bool { return s.event == nil }

func (s eventSlot) hasOptionalFault() bool {
	return s.event != nil && s.event.isFault() && !s.event.comesNextInRun()
}

// fillSlots assigns the enabled events of n to the buttons that plan has for the node. Events without a button stay
// in n.overflow, the menu. Each event takes its own slot first, so that buttons stay where they are. The other
// events may then borrow a slot, beginning with the run's next event.
func (n *nodeEvents) fillSlots(plan slotPlan) {
	n.overflow, n.slots, n.isFixed = slices.Clone(n.enabled), make([]eventSlot, plan.size()), plan.limit > 0
	if plan.hasSpare() {
		n.slots[len(plan.slots)].widest = plan.widestSpareCommand()
	}
	alternative := n.fillOwnSlots(plan)
	for _, e := range moveToEnd(n.overflow, func(e Event) bool { return !e.comesNextInRun() }) {
		if n.needsButton(e) {
			n.findButton(e)
		}
	}
	n.showRevival()
	if alternative != nil && slices.ContainsFunc(n.overflow, func(e Event) bool { return e.Event.Code == alternative.Event.Code }) {
		_ = n.lendSlot(*alternative, eventSlot.isBlank) || n.lendSlot(*alternative, eventSlot.hasOptionalFault)
	}
	// A label displaces no button, because it may arrive after the page is shown. The menu then carries it.
	if e := mostUrgentEvent(n.overflow); e != nil && !n.lendSlot(*e, eventSlot.isBlank) {
		n.menuLabel = e.label
	}
	n.setButtonTexts()
}

// fillOwnSlots fills each planned slot with an enabled event that belongs there, and prefers the run's next event.
// If a slot has two choices of one action, it places the first and returns the second, which deserves a button too.
// It does so only for the first such slot.
func (n *nodeEvents) fillOwnSlots(plan slotPlan) (alternative *Event) {
	for i, planned := range plan.slots {
		n.slots[i].widest = planned.widest
		switch own := planned.matchingEvents(n.enabled); {
		case alternative == nil && n.areTwoChoices(own):
			n.place(i, own[0])
			alternative = &own[1]
		case len(own) > 0:
			n.place(i, own[max(0, slices.IndexFunc(own, Event.comesNextInRun))])
		}
	}
	return alternative
}

// areTwoChoices reports whether the events are two ways of taking one action, with different words on their buttons.
func (n *nodeEvents) areTwoChoices(events []Event) bool {
	if len(events) != 2 || events[1].isFault() {
		return false
	}
	return events[0].Event.Action == events[1].Event.Action && n.command(events[0]) != n.command(events[1])
}

// needsButton reports whether an event needs a button, and not only a menu item. That is so if n.showsAll is set,
// for the run's next event, and for an event whose action has no button yet, unless it is a fault.
func (n *nodeEvents) needsButton(e Event) bool {
	if n.showsAll || e.comesNextInRun() {
		return true
	}
	return !e.isFault() && !n.showsAction(e.Event.Action)
}

// findButton tries to give an event a button. It takes a blank slot, or else the slot of a fault. Failing that, it
// adds a slot, unless the number of slots is fixed. In that case only the run's next event gets a button, by
// displacing the event in the last slot.
func (n *nodeEvents) findButton(e Event) {
	if n.lendSlot(e, eventSlot.isBlank) {
		return
	}
	if !n.showsAll && n.lendSlot(e, eventSlot.hasOptionalFault) {
		return
	}
	switch {
	case !n.isFixed:
		n.slots = append(n.slots, eventSlot{})
		n.place(len(n.slots)-1, e)
	case e.comesNextInRun():
		n.place(len(n.slots)-1, e)
	}
}

// showRevival moves a restart or a reconnect out of the menu. It may displace any event but the run's next one.
func (n *nodeEvents) showRevival() {
	mayYield := func(s eventSlot) bool { return s.isBlank() || !s.event.comesNextInRun() && !s.event.revives }
	if i := slices.IndexFunc(n.overflow, func(e Event) bool { return e.revives }); i >= 0 {
		n.lendSlot(n.overflow[i], mayYield)
	}
}

// place moves e from the menu into a slot, and the event that was there into the menu.
func (n *nodeEvents) place(slot int, e Event) {
	if old := n.slots[slot].event; old != nil {
		n.overflow = append(n.overflow, *old)
	}
	n.slots[slot].event = &e
	n.overflow = slices.DeleteFunc(n.overflow, func(other Event) bool { return other.Event.Code == e.Event.Code })
}

func (n *nodeEvents) showsAction(action string) bool {
	return slices.ContainsFunc(n.slots, func(s eventSlot) bool { return s.event != nil && s.event.Event.Action == action })
}

// lendSlot puts e into the last free slot, and reports whether there is one.
func (n *nodeEvents) lendSlot(e Event, isFree func(eventSlot) bool) bool {
	for i, slot := range slices.Backward(n.slots) {
		if isFree(slot) {
			n.place(i, e)
			return true
		}
	}
	return false
}

func (n *nodeEvents) command(e Event) string {
	if n.isFromFile {
		if e.Words.Brief != "" && e.Words.Brief != e.Event.Action { // A variable names the step.
			e.Event.Label, e.Event.Brief = e.Words.Sentence, ""
		}
		return stateIndependentCommand(withLabelAsCommand(e.Event))
	}
	return eventCommand(e.Choice)
}

// setButtonTexts sets the text of each slot that has an event. If a text equals the text of an earlier button, the
// event's arguments are added to it.
func (n *nodeEvents) setButtonTexts() {
	taken := map[string]bool{}
	for i, slot := range n.slots {
		if slot.event == nil {
			continue
		}
		command := n.command(*slot.event)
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

// mostUrgentEvent returns the event whose label comes first in labelsByUrgency, or nil.
func mostUrgentEvent(overflow []Event) *Event {
	for _, label := range labelsByUrgency {
		if i := slices.IndexFunc(overflow, func(e Event) bool { return e.label == label }); i >= 0 {
			return &overflow[i]
		}
	}
	return nil
}

func (n nodeEvents) menuID() string { return n.id + "events-" + n.key }

func (n nodeEvents) slotID(i int) string { return fmt.Sprintf("%sslot-%s-%d", n.id, n.key, i+1) }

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

var labelsByUrgency = []analysis.Label{analysis.DoesHarm, analysis.DecidesHarm, analysis.PreventsHarm, analysis.EndsWell}

// A labelStyle is how an event's button shows a label.
type labelStyle struct{ class, text, means string }

var (
	harmLabel       = labelStyle{"harms", "causes failure", "the failure happens with this event"}
	towardsLabel    = labelStyle{"towards", "leads to failure", "it makes the failure inevitable"}
	rulesOutLabel   = labelStyle{"prevents", "avoids failure", "no interleaving fails after it"}
	breaksRuleLabel = labelStyle{"harms", "violation", "this event violates a property of the file"}
)

var labelStyles = map[analysis.Label]labelStyle{
	analysis.DoesHarm:     harmLabel,
	analysis.DecidesHarm:  towardsLabel,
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
