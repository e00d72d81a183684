package stepview

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/sentences"
	"interleave/web/internal/faults"
	"interleave/web/internal/setupwords"
)

const (
	maxReasons        = 30 // a section lists at most so many reasons why events cannot happen
	maxUnfoldedFaults = 3  // more faults of one action are folded into one entry
)

// A menuSection lists the faults of a node, or its other events.
type menuSection struct {
	title        string
	kinds        []eventKind
	blocked      []blockedEvents
	showsReasons bool // the reasons are shown unfolded, because the node has no possible event
}

// An eventKind has the possible events of one action.
type eventKind struct {
	foldedAs string // the title of the folded list, such as "Cut (6 ways)"; "" if it is not folded
	events   []Event
}

// blockedEvents holds the events that cannot happen for one reason.
type blockedEvents struct {
	lines  []string
	reason string
}

// newMenuSections returns the faults of a node, whether or not their setting is on, and then its other events.
// If the event that Next takes has no button, it comes first.
func newMenuSections(r *Run, n *nodeEvents) []menuSection {
	node := n.key
	enabled := slices.Clone(n.enabled)
	next := menuSection{title: "Next"}
	if n.menuHasNext {
		i := slices.IndexFunc(enabled, Event.comesNextInRun)
		next.kinds = []eventKind{{events: []Event{enabled[i]}}}
		enabled = slices.Delete(enabled, i, i+1)
	}
	_, cannot := r.trace.PageNext(r.addr.Step)
	cannot = slices.DeleteFunc(cannot, func(c engine.Choice) bool { return nodeForEvent(r, c.Event) != node || !r.offersEvent(c.Event) })
	for _, f := range r.injections() {
		if f.Event.Component != node {
			continue
		}
		cannot = slices.DeleteFunc(cannot, func(c engine.Choice) bool { return c.Event.Code == f.Event.Code })
		if f.Reason == "" {
			enabled = append(enabled, injectedEvent(r, f))
		} else {
			cannot = append(cannot, f.Choice)
		}
	}
	ofFaults := newMenuSection(r, true, enabled, cannot)
	others := newMenuSection(r, false, enabled, cannot)
	ofFaults.title = "Inject a fault"
	others.title = "Other events"
	if next.isEmpty() {
		if len(enabled) == 0 {
			others.title = "No event can happen now"
			others.showsReasons = true
		} else if ofFaults.isEmpty() {
			others.title = "Events"
		}
	}
	return slices.DeleteFunc([]menuSection{next, ofFaults, others}, menuSection.isEmpty)
}

func (s menuSection) isEmpty() bool { return s.kinds == nil && s.blocked == nil }

func newMenuSection(r *Run, ofFaults bool, enabled []Event, cannot []engine.Choice) (s menuSection) {
	enabled = slices.DeleteFunc(slices.Clone(enabled), func(e Event) bool { return e.isFault() != ofFaults })
	enabled = moveToEnd(enabled, func(e Event) bool { return e.Event.Action != "crash" }) // most readers look for it first
	for _, same := range groupBy(enabled, func(e Event) string { return e.Event.Action }) {
		kind := eventKind{events: same}
		if ofFaults && len(same) > maxUnfoldedFaults {
			kind.foldedAs = fmt.Sprintf("%s (%d ways)", sentences.Capitalize(actionNameInWords(same[0].Event)), len(same))
		}
		s.kinds = append(s.kinds, kind)
	}
	cannot = slices.DeleteFunc(slices.Clone(cannot), func(c engine.Choice) bool { return (c.Event.Sign == engine.Fault) != ofFaults })
	s.blocked = groupByReason(r, cannot)
	return s
}

// groupByReason groups events by the reason why they cannot happen now. Events that can never happen in this setup
// come last.
func groupByReason(r *Run, cannot []engine.Choice) (all []blockedEvents) {
	cannot = moveToEnd(cannot, func(c engine.Choice) bool { return c.Event.Absent != "" })
	groups := groupBy(cannot, func(c engine.Choice) string { return c.Reason })
	for _, group := range groups[:min(len(groups), maxReasons)] {
		all = append(all, blockedEvents{blockedEventLines(r, group), sentences.Spell(r.addr.Scenario, group[0].Reason)})
	}
	if len(groups) > maxReasons {
		all = append(all, blockedEvents{reason: "Further events are not listed."})
	}
	return all
}

// injections returns the faults and elections, of all nodes, that the run's settings do not allow, but that
// another setting might allow after the step shown.
func (r *Run) injections() []faults.Injection {
	if r.cachedInjections == nil && r.offers(withFaults) {
		past := engine.Trace{Machine: r.machine, Steps: r.trace.Steps[:r.addr.Step+1]}
		// A panic is reported if the reader opens that setup.
		_ = engine.Contain(func() { r.cachedInjections = r.replays.Injections(r.setup, past) })
	}
	return r.cachedInjections
}

// injectedEvent returns the Event for f. Choosing it changes a setting, and then takes the fault or the election.
func injectedEvent(r *Run, f faults.Injection) Event {
	from := r.replays.Carry(r.addr, f.Setup)
	to := from.Then(f.Event.Event)
	command := "inject." + f.Change.Key + "." + f.Change.Choice + "." + f.Event.Code
	e := Event{Choice: f.Choice, Preview: "[]", Link: r.link(to, command)}
	if e.Link.Href != "" {
		e.Link.Href = address.With(e.Link.Href, injectionNote(from, to, from.Step-r.addr.Step, f))
	}
	e.startsTail = r.takesAfterRun(f.Event.Event)
	e.Words.Sentence = f.Event.Label
	for _, sw := range r.addr.Scenario.Settings {
		if sw.Key == f.Change.Key {
			e.Hint = "sets “" + sentences.Capitalize(sw.Title) + "” to " + setupwords.Chosen(f.Setup, sw).Title
		}
	}
	e.Lost = len(from.Loses(to)) > 0
	return e
}

// injectionNote returns a query string that makes the page after the injection f say what else has changed: a
// dropped branch, a changed setting, or inserted steps. from is the run in the new setup, into which the given
// number of steps were inserted, and to is that run followed by f.
func injectionNote(from, to address.Address, inserted int, f faults.Injection) string {
	allowed := ""
	if isElection(f.Event) {
		allowed = address.AllowedNote(f.Change)
	}
	return joinNonEmpty("&", from.DroppedNote(to), allowed, address.InsertedNote(inserted))
}
