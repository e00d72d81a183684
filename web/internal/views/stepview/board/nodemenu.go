package board

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/sentences"
	"interleave/web/internal/controls"
	"interleave/web/internal/steprun"
)

const (
	maxReasons        = 30 // a section lists at most so many reasons why events cannot happen
	maxUnfoldedFaults = 3  // more faults of one action are folded into one entry
)

// A menuSection lists the faults of a node, or its other events.
type menuSection struct {
	title        string
	idPrefix     string // tells its entries from those of the same events in another section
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
// If the event that Next takes has no button, it comes first. If that is a fault, it is among the faults too, where
// a reader looks for it.
func newMenuSections(r *steprun.Run, n *nodeEvents) []menuSection {
	node := n.key
	enabled := slices.Clone(n.enabled)
	next := menuSection{title: "Next"}
	if n.menuHasNext {
		i := slices.IndexFunc(enabled, Event.comesNextInRun)
		next.kinds = []eventKind{{events: []Event{enabled[i]}}}
		if enabled[i].isFault() {
			next.idPrefix = "next-"
		} else {
			enabled = slices.Delete(enabled, i, i+1)
		}
	}
	_, cannot := r.Trace().Next(r.Addr().Step)
	cannot = slices.DeleteFunc(cannot, func(c engine.CandidateEvent) bool { return nodeForEvent(r, c.Event) != node || !r.OffersEvent(c.Event) })
	for _, f := range r.Injections() {
		if f.Event.Component != node {
			continue
		}
		cannot = slices.DeleteFunc(cannot, func(c engine.CandidateEvent) bool { return c.Event.Code == f.Event.Code })
		if f.Reason == "" {
			enabled = append(enabled, injectedEvent(r, r.Inject(f)))
		} else {
			cannot = append(cannot, f.CandidateEvent)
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

func newMenuSection(r *steprun.Run, ofFaults bool, enabled []Event, cannot []engine.CandidateEvent) (s menuSection) {
	enabled = slices.DeleteFunc(slices.Clone(enabled), func(e Event) bool { return e.isFault() != ofFaults })
	enabled = moveToEnd(enabled, func(e Event) bool { return e.Event.Action != "crash" }) // most readers look for it first
	for _, same := range groupBy(enabled, func(e Event) string { return e.Event.Action }) {
		kind := eventKind{events: same}
		if ofFaults && len(same) > maxUnfoldedFaults {
			kind.foldedAs = fmt.Sprintf("%s (%d ways)", sentences.Capitalize(controls.ActionNameInWords(same[0].Event)), len(same))
		}
		s.kinds = append(s.kinds, kind)
	}
	cannot = slices.DeleteFunc(slices.Clone(cannot), func(c engine.CandidateEvent) bool { return (c.Event.Sign == engine.Fault) != ofFaults })
	s.blocked = groupByReason(r, cannot)
	return s
}

// groupByReason groups events by the reason why they cannot happen now. Events that can never happen in this setup
// come last.
func groupByReason(r *steprun.Run, cannot []engine.CandidateEvent) (all []blockedEvents) {
	cannot = moveToEnd(cannot, func(c engine.CandidateEvent) bool { return c.Event.Absent != "" })
	groups := groupBy(cannot, func(c engine.CandidateEvent) string { return c.Reason })
	for _, group := range groups[:min(len(groups), maxReasons)] {
		all = append(all, blockedEvents{blockedEventLines(r, group), sentences.HumanizeSettings(r.Addr().Scenario, group[0].Reason)})
	}
	if len(groups) > maxReasons {
		all = append(all, blockedEvents{reason: "Further events are not listed."})
	}
	return all
}

// injectedEvent returns the button of an event that needs another setting.
func injectedEvent(r *steprun.Run, e steprun.LinkedEvent) Event {
	return Event{
		CandidateEvent: e.CandidateEvent,
		Preview:        "[]",
		Link:           e.Link,
		Hint:           e.Setting,
		Lost:           e.Lost,
		startsTail:     r.TakesAfterRun(e.Event.Event),
		changesSetting: true,
	}
}
