package runjson

import "interleave/engine"

// Passage describes what a step does with a message.
type Passage struct {
	From  string `json:"from" says:"the sender; empty: not known"`
	To    string `json:"to" says:"the receiver; empty: not known"`
	Text  string `json:"text" says:"the message"`
	Label string `json:"label" says:"its short name, as on an arrow"`
	Phase string `json:"phase" says:"sent, received, lost, discarded, duplicated, or delivered if it arrives in the step that sends it"`
	Sent  int    `json:"sent" says:"the step that has sent it; 0: none of the run"`
}

func newPassage(t engine.Transit, sent int) Passage {
	return Passage{t.From, t.To, t.Text, t.Label, t.Phase.String(), sent}
}

// messagesOfStep returns the messages that step n sends to a known receiver, and all that it does
// with messages.
func messagesOfStep(trace engine.Trace, n int) (sent []engine.Message, traffic []Passage) {
	for _, p := range trace.MessageEvents(n) {
		if p.Leaves() && p.From != "" && p.To != "" {
			sent = append(sent, p.Message)
		}
		traffic = append(traffic, newPassage(p.Transit, p.Start))
	}
	return Some(sent), traffic
}

// MessagesInFlight returns the messages that are in the network after step n.
func MessagesInFlight(trace engine.Trace, n int) []Passage {
	var all []Passage
	for _, f := range trace.InFlight(n) {
		all = append(all, newPassage(f.Transit, f.Start))
	}
	return all
}
