package engine

import (
	"cmp"
	"fmt"
	"slices"
)

// A Passage records how one step sends, delivers or loses one message.
type Passage struct {
	Transit     // its Label is never empty
	Step    int // the step in which it happens
	Start   int // the step that sent the message, or 0 if no step of the run did
}

// Leaves reports whether the message is sent in this step, even if it is also lost or delivered.
func (p Passage) Leaves() bool { return p.Start == p.Step && p.Phase != Duplicated }

// Fate returns what the step does with the message, such as "sent", "sent and lost" or "received,
// sent in step 3".
func (p Passage) Fate() string {
	switch {
	case p.Start == 0 || p.Phase == Sent || p.Phase == Delivered:
		return p.Phase.String()
	case p.Start == p.Step:
		return "sent and " + p.Phase.String()
	}
	return fmt.Sprintf("%s, sent in step %d", p.Phase, p.Start)
}

// MessageEvents returns an entry for each message that step n sends, receives, loses, discards or
// duplicates, in the order in which the model has recorded them. Every output takes its messages
// from here or from [Trace.Flights].
//
// A message that is sent and ends in the same step has one entry: [Delivered], [Lost] or
// [Discarded].
func (t Trace) MessageEvents(n int) []Passage {
	effects := t.Steps[n].Effects
	var all []Passage
	add := func(transit Transit) {
		transit.Label = cmp.Or(t.messageLabel(n, transit.Message), transit.Label, transit.Text)
		all = append(all, Passage{transit, n, int(transit.start)})
	}
	next := 0
	addMessages := func(end int) {
		for ; next < min(end, len(effects.Messages)); next++ {
			if m := effects.Messages[next]; !isRecordedAsTransit(effects.Transits, m) {
				add(Transit{Message: m, Phase: Delivered, start: int32(n)})
			}
		}
	}
	for _, transit := range effects.Transits {
		addMessages(int(transit.position))
		endsFlight := transit.Phase != Sent && transit.Phase != Duplicated
		if endsFlight && int(transit.copy.step) == n { // it was sent in this step too, so update that entry
			if i := slices.IndexFunc(all, func(p Passage) bool { return p.Phase == Sent && p.copy == transit.copy }); i >= 0 {
				all[i].Phase = transit.Phase
				all[i].To = transit.To
				if transit.Phase == Received {
					all[i].Phase = Delivered
				}
				continue
			}
		}
		add(transit)
	}
	addMessages(len(effects.Messages))
	return all
}

// isRecordedAsTransit reports whether transits has the sending of m, so that [Trace.MessageEvents] does
// not list it twice.
func isRecordedAsTransit(transits []Transit, m Message) bool {
	return slices.ContainsFunc(transits, func(t Transit) bool { return t.Phase == Sent && t.Message == m })
}

// Flight is the path of one message through a run.
type Flight struct {
	Transit        // the latest transit; its phase is [Sent] while the message is in flight
	Start, End int // the steps that sent and ended it; 0 if the run has no such step
}

// Since returns since when a message is in flight: "sent in step 3", or "there from the start".
func (f Flight) Since() string {
	if f.Start == 0 {
		return "there from the start"
	}
	return fmt.Sprintf("sent in step %d", f.Start)
}

// Flights returns each message of the run with the steps that sent and ended it, including those in
// flight at the start. A duplicate has its own entry, which starts at the step that sent the
// original. A message that is read without being removed has an entry for each reader.
func (t Trace) Flights() []Flight {
	var all []Flight
	waiting := map[copyID]int{}
	for i, transit := range t.initialTransits() {
		all = append(all, Flight{Transit: transit})
		waiting[transit.copy] = i
	}
	for n := range t.Steps {
		for _, p := range t.MessageEvents(n) {
			f := Flight{p.Transit, p.Start, n}
			if p.Phase == Sent || p.Phase == Duplicated {
				f.Phase = Sent
				f.End = 0
				waiting[p.copy] = len(all)
			} else if i, ok := waiting[p.copy]; ok {
				all[i] = f
				delete(waiting, p.copy)
				continue
			}
			all = append(all, f)
		}
	}
	return all
}

// InFlight returns the messages that are in the network after step n.
func (t Trace) InFlight(n int) []Flight {
	t.Steps = t.Steps[:n+1]
	return slices.DeleteFunc(t.Flights(), func(f Flight) bool { return f.End > 0 })
}

// Named returns m with "somebody" for an unknown sender and "anyone" for an unknown receiver.
func (m Message) Named() Message {
	return Message{cmp.Or(m.From, "somebody"), cmp.Or(m.To, "anyone"), m.Text}
}

// PassageLine returns what a step does with a message as one line: "om1 to om2: append (received,
// sent in step 3)". A message that is sent and received in one step has no parentheses.
func (s *Scenario) PassageLine(p Passage) string {
	if p.Phase == Delivered {
		return s.Sent(p.Named())
	}
	return s.Sent(p.Named()) + " (" + p.Fate() + ")"
}

// messageLabel returns the [Timeline.MessageLabel] of a message of step n, or "".
func (t Trace) messageLabel(n int, m Message) string {
	c, ok := t.Machine.(interface {
		messageLabel(event int, before, after State, m Message) string
	})
	if !ok || n == 0 {
		return ""
	}
	defer repanicWithEvents(t.lazyEventCodes(n))
	return c.messageLabel(t.Steps[n].Event, t.Steps[n-1].State, t.Steps[n].State, m)
}

func (c *compiled[S]) messageLabel(event int, before, after State, m Message) string {
	label := c.model.Timeline.MessageLabel
	if label == nil {
		return ""
	}
	defer repanicWithName(func() string { return "the label of a message" })
	step := c.steps[event]
	return label(Transition[S]{step.action.Name, step.at, new(before.(S)), new(after.(S))}, m)
}
