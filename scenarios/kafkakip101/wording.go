package kafkakip101

import (
	"fmt"

	"interleave/engine"
)

// withWording adds to each step its label, and its sentence if that has values.
func withWording(steps []step) []step {
	wording := map[string]step{
		"produce": {Label: "{0} appends a record", Says: describeProduce},
		"request": {Label: "{0} sends a request to the leader", Says: describeRequest},
		"shrink":  {Label: "{0} drops crashed followers from the ISR"},
		"elect":   {Label: "{0} becomes the leader"},
	}
	for i := range steps {
		s := &steps[i]
		w := wording[steps[i].Name]
		s.Label = w.Label
		s.Says = w.Says
	}
	return steps
}

// eventKinds groups the actions into the buttons that the diagram shows on a node.
var eventKinds = []engine.EventKind{
	{Actions: []string{"produce", "request"}, Idle: "produce",
		IdleByAction: map[string]string{"request": "fetch"}},
	{Actions: []string{"receive"}, Idle: "receive", Widest: "receive empty response (b2)"},
	{Actions: []string{"elect", "shrink"}, Idle: "elect", OneAtATime: true},
	{Actions: []string{"crash", "restart"}, Idle: "crash", OneAtATime: true},
}

// names has the words for the values of records in findings.
var names = engine.Names{"record": {"nothing", "m1", "m2", "m3", "m4"}}

func (r record) String() string { return fmt.Sprintf("m%d (epoch %d)", r.value, r.epoch) }

func (a ack) String() string { return fmt.Sprint("m", a.value) }

func (m message) String() string {
	switch {
	case m.kind == fetchRequest:
		return fmt.Sprintf("fetch (from offset %d)", m.offset)
	case m.kind == fetchResponse && m.record.value == 0:
		return fmt.Sprintf("empty response (high watermark %d)", m.offset)
	case m.kind == fetchResponse:
		return fmt.Sprintf("m%d (high watermark %d)", m.record.value, m.offset)
	case m.kind == offsetOutOfRange:
		return fmt.Sprintf("out of range (the log ends at %d)", m.offset)
	case m.kind == epochRequest:
		return fmt.Sprintf("epoch request (where does epoch %d end?)", m.epoch)
	case m.offset == undefined:
		return "epoch response (undefined)"
	case m.epoch == undefined:
		return fmt.Sprintf("epoch response (it ends at offset %d)", m.offset)
	}
	return fmt.Sprintf("epoch response (epoch %d ends at %d)", m.epoch, m.offset)
}

func describeProduce(t turn) string { return fmt.Sprint("appends m", t.Shared.produced+2) }

func describeRequest(t turn) string {
	if t.Me.isTruncating {
		return fmt.Sprintf("asks where epoch %d ends", t.Me.log.Last().epoch)
	}
	return fmt.Sprint("fetches from offset ", t.Me.log.Len())
}

// noteProduced draws the producer's request.
func noteProduced(t turn) { t.Message("producer", t.Name(), "produce") }

// noteAcknowledged draws the acknowledgement of r, and adds it to the event's sentence.
func noteAcknowledged(t turn, r record) {
	t.Message(t.Name(), "producer", "ack")
	t.Say("acknowledges m{0}", r.value)
}

// noteTruncation adds a truncation to the event's sentence and to the broker's server log. The
// records from the offset end on must still be there.
func noteTruncation(t turn, end int8) {
	clause := "truncates from m{0} on"
	if end == t.Me.log.Len()-1 {
		clause = "truncates m{0}"
	}
	t.Say(clause, t.Me.log.At(end).value)
	t.Log(t.Name(), engine.Info, "Log", "Truncating log topic-0 to offset %d.", end)
}
