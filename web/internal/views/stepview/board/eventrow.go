package board

import (
	"slices"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/web/internal/controls"
	"interleave/web/internal/steprun"
)

// An EventRow lists the next events of two compared runs as buttons, because their nodes have none. It is always part
// of the page, since a revealed vote has the ordinary page of its step. eventrow.css says when it shows.
type EventRow struct {
	isVote bool
	nodes  []rowNode
}

// A rowNode has the buttons of one node.
type rowNode struct {
	title   string
	buttons []rowButton
}

type rowButton struct {
	Event
	command string
	onlyIn  string // the name of the only run in which the event can happen, or ""
}

// NewEventRow returns one button for each of the next events, grouped by node.
func NewEventRow(runs []*steprun.Run, next []Event) *EventRow {
	first := runs[0]
	row := &EventRow{isVote: first.VotedRun() != nil}
	names := steprun.TrackCaptions(runs)
	position := func(e Event) int {
		return slices.IndexFunc(first.Addr().Scenario.Components, func(c engine.Component) bool { return c.Key == e.Event.Component })
	}
	next = slices.Clone(next)
	slices.SortStableFunc(next, func(a, b Event) int { return position(a) - position(b) })
	for _, ofNode := range groupBy(next, func(e Event) string { return e.Event.Component }) {
		node := rowNode{title: first.Addr().Scenario.TitleOf(ofNode[0].Event.Component)}
		// In their tails, the two runs each list an event that can happen in both.
		for _, same := range groupBy(ofNode, func(e Event) string { return e.Event.Code }) {
			b := rowButton{Event: same[max(0, slices.IndexFunc(same, Event.comesNextInRun))]}
			b.command = controls.EventCommand(b.CandidateEvent)
			if slices.ContainsFunc(node.buttons, func(other rowButton) bool { return other.command == b.command }) {
				b.command = controls.CommandWithArguments(b.command, b.Event.Event)
			}
			if b.Only != nil && len(same) == 1 {
				b.onlyIn = names[slices.Index(runs, b.Only)]
			}
			node.buttons = append(node.buttons, b)
		}
		row.nodes = append(row.nodes, node)
	}
	return row
}

func (b rowButton) allAttributes() templ.Attributes {
	a := b.attributes("on-")
	a["title"] = b.tip()
	return a
}
