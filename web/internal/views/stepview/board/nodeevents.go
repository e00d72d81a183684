package board

import (
	"fmt"
	"slices"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/render/diagram"
	"interleave/engine/scene"
	"interleave/web/internal/controls"
	"interleave/web/internal/faults"
	"interleave/web/internal/steprun"
)

// otherNode lists the events of components without a node.
var otherNode = scene.Node{Key: "other-events", Title: "Other events", Size: scene.Outside}

// addEventButtons sets o.Head and o.Foot, so that each node of the given diagram gets buttons for its next
// events, and a menu. If some events belong to no node, it adds a node "Other events" to the diagram.
func addEventButtons(r *steprun.Run, next []Event, drawn *diagram.Diagram, o *diagram.Options) {
	nodes := map[string]*nodeEvents{}
	hasFirst := r.IsSecond()
	for _, n := range newEventNodes(r, next) {
		nodes[n.key] = n
		n.id = o.ID
		if n.hasButtons && !hasFirst {
			n.isFirst = true
			hasFirst = true
		}
	}
	if nodes[otherNode.Key] != nil {
		drawn.Scene.Nodes = append(slices.Clip(drawn.Scene.Nodes), otherNode)
	}
	offersVersions := o.Head != nil
	o.Head = func(n scene.Node) templ.Component {
		if !offersVersions {
			return nodeControls(versionControls{}, nodes[n.Key])
		}
		return nodeControls(newVersionControls(r, n.Key), nodes[n.Key])
	}
	o.Foot = func(n scene.Node) templ.Component {
		switch own := nodes[n.Key]; {
		case own == nil || !own.hasButtons:
			return nil
		case own.isGrid:
			return buttonGrid{nodeEventsView(*own)}
		default:
			return nodeEventsView(*own)
		}
	}
}

// newEventNodes returns the buttons and the menu of each node that has events, or could have a fault.
func newEventNodes(r *steprun.Run, next []Event) (nodes []*nodeEvents) {
	byNode := map[string][]engine.EventInfo{}
	for _, e := range r.Machine().Events() {
		if e.Absent == "" && r.OffersEvent(e) {
			if r.Offers(steprun.FeatureVariables) {
				e = controls.WithLabelAsCommand(e)
			}
			node := nodeForEvent(r, e)
			byNode[node] = append(byNode[node], e)
		}
	}
	for _, n := range append(slices.Clip(r.Diagram().Scene.Nodes), otherNode) {
		isOwnFault := func(e engine.EventInfo) bool { return e.Sign == engine.Fault && e.Component == n.Key }
		if len(byNode[n.Key]) > 0 || r.Offers(steprun.FeatureFaults) && slices.ContainsFunc(r.Machine().Events(), isOwnFault) {
			nodes = append(nodes, newNodeEvents(r, n, byNode[n.Key], next))
		}
	}
	chooseGrids(r, nodes)
	offersElection := hasRunSlots(r) && steprun.NewHaltTest(r.Setup()).Holds(r.State())
	bounded := r.BoundedEvents()
	for _, n := range nodes {
		if n.isMenuOnly {
			n.menuHasNext = slices.ContainsFunc(n.enabled, Event.comesNextInRun)
			continue
		}
		n.fillSlots()
		if offersElection {
			n.showInjectedElection(r)
		}
		if next := slices.IndexFunc(n.enabled, func(e Event) bool { return e.Ahead }); next >= 0 {
			n.showGuest(&n.enabled[next])
		}
		n.showBoundedEvents(r, bounded)
		n.describeSlots(r)
	}
	return nodes
}

// newNodeEvents returns the menu of a node, and the plan of its buttons. all lists every event that the node has
// in this setup, and next lists the events of all nodes that can happen now.
func newNodeEvents(r *steprun.Run, n scene.Node, all []engine.EventInfo, next []Event) *nodeEvents {
	own := &nodeEvents{
		key:            n.Key,
		node:           n,
		title:          r.Addr().Scenario.TitleOf(n.Key),
		isFromFile:     r.Offers(steprun.FeatureVariables),
		isMenuOnly:     r.HasOnlyMenus(),
		hasLabels:      r.Challenge().Name == "",
		hasOneElection: hasRunSlots(r) && r.VotedRun() == nil,
		kinds:          r.Addr().Scenario.EventKinds,
		enabled:        eventsAtNode(r, next, n.Key),
	}
	if !own.isMenuOnly {
		own.planSlots(r, all)
	}
	if n.Key == otherNode.Key {
		own.title = n.Title
	}
	own.sections = func() []menuSection { return newMenuSections(r, own) }
	return own
}

// planSlots decides where the node's events have their buttons.
func (n *nodeEvents) planSlots(r *steprun.Run, all []engine.EventInfo) {
	s := r.Addr().Scenario
	groups := groupByKind(s.EventKinds, all)
	if r.Challenge().IsTask() {
		groups = groupByButton(r.Challenge(), s.EventKinds, all)
	}
	limit := slotLimit(r, n.node, groups)
	n.hasButtons = len(all) > 0
	if n.hasButtons && r.Kind().Offers(steprun.FeatureFaults) {
		work, remedies := groups.apartFromAddedFaults(r.Replays().Replay(s.Default(), nil).Machine.Events())
		if len(work) == 0 {
			n.hasButtons = false
			n.plan = slotPlan{remedies.joined()}
			return
		}
		if planSlots(work, limit).fitsOneLine() && len(remedies) > 0 {
			limit = slotsPerLine
		}
		groups = slices.Concat(work, remedies)
	}
	n.plan = planSlots(groups, limit).withDistinctIdleTexts(s.TitleOf)
}

// slotLimit returns how many slots a node may have for its groups of events.
func slotLimit(r *steprun.Run, n scene.Node, groups slotPlan) int {
	if !hasRunSlots(r) {
		return maxSlots
	}
	if len(r.Addr().Scenario.EventKinds) == 0 {
		return maxSlots // no actions are known to exclude each other
	}
	return runSlots
}

// hasRunSlots reports whether a node is limited to runSlots buttons, as on the page "Run". In a challenge or an
// opened file, a node gets as many lines of buttons as its events need.
func hasRunSlots(r *steprun.Run) bool {
	return r.Challenge().Name == "" && !r.Offers(steprun.FeatureVariables)
}

func isReplica(r *steprun.Run, n scene.Node) bool {
	return n.Size != scene.Outside && r.Trace().ComparesReplicas()
}

// nodeForEvent returns the key of the diagram node that lists e. That is the node of e's component, or otherNode if
// the component is not drawn.
func nodeForEvent(r *steprun.Run, e engine.EventInfo) string {
	if slices.ContainsFunc(r.Diagram().Scene.Nodes, func(n scene.Node) bool { return n.Key == e.Component }) {
		return e.Component
	}
	return otherNode.Key
}

// eventsAtNode returns those of the given events that can happen at a node in run r.
func eventsAtNode(r *steprun.Run, next []Event, node string) (own []Event) {
	for _, e := range next {
		if r.IsSecond() && e.Second != nil {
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
	node       scene.Node
	title      string
	isFirst    bool // the link "To the next events" leads here
	hasButtons bool // if false, the node has only a menu, and one button, such as Restart, beside its name
	isMenuOnly bool // see [steprun.Run.HasOnlyMenus]
	isFromFile bool
	isGrid     bool // see chooseGrids
	hasLabels  bool // buttons may say "causes failure" and the like; false in a challenge
	// hasOneElection is set if the elections of a split button share one part. A player of a challenge and a class
	// that votes must be able to choose between them, and the part would tell a class what Next takes.
	hasOneElection bool

	kinds    []engine.EventKind
	plan     slotPlan
	enabled  []Event
	bounded  []faults.Injection   // the node's events that a bound of the model forbids
	sections func() []menuSection // a function, because closed menus are not sent with each step

	slots       []eventSlot
	menuLabel   analysis.Label // the most urgent label among the events that are only in the menu
	onlyInMenu  int            // possible events without a button, except faults
	menuHasNext bool           // the event that Next takes is only in the menu
}

// A buttonGrid is the footer of a node whose buttons form a grid. The diagram detects its method IsGrid, and then
// chooses a layout that suits a grid.
type buttonGrid struct{ templ.Component }

func (buttonGrid) IsGrid() {}

// describeSlots sets the width and the text of each slot, and the signs for events that are only in the menu.
func (n *nodeEvents) describeSlots(r *steprun.Run) {
	n.setButtonTexts()
	for i, planned := range n.plan {
		slot := &n.slots[i]
		slot.widest = planned.widest
		if slot.isBlank() && n.hasButtons {
			slot.parts = []slotPart{n.idlePart(r, planned)}
		} else if planned.kind.Splits {
			n.keepTakenPart(r, i)
			slot.labelParts(r.Addr().Scenario)
		}
	}
	n.arrangeLines()
	inMenu := slices.DeleteFunc(slices.Clone(n.enabled), n.hasButton)
	n.menuLabel = mostUrgentLabel(inMenu)
	n.menuHasNext = slices.ContainsFunc(inMenu, Event.comesNextInRun)
	n.onlyInMenu = len(slices.DeleteFunc(inMenu, Event.isFault)) + n.countBoundedInMenu()
}

var (
	nextMark   = labelStyle{sign: "▶", text: "its first event comes next"}
	eventsMark = labelStyle{text: "an event can happen"} // it only colours the dots
)

// menuMark returns the mark on the button of the node's menu, for the events that are only in the menu. It returns
// the zero style if there is nothing to mark.
func (n nodeEvents) menuMark() labelStyle {
	switch style, hasLabel := labelStyles[n.menuLabel]; {
	case n.isMenuOnly && len(n.enabled) > 0:
		return eventsMark
	case n.menuHasNext:
		return nextMark
	case hasLabel:
		return labelStyle{class: style.class, sign: style.sign, text: "one event " + style.text}
	case n.onlyInMenu > 0:
		return labelStyle{sign: fmt.Sprint("+", n.onlyInMenu), text: fmt.Sprint(n.onlyInMenu, " more can happen")}
	}
	return labelStyle{}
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
