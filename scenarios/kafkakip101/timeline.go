package kafkakip101

import (
	"fmt"
	"slices"

	"interleave/engine"
)

// timeline shows whether a follower truncates its log before it has learned the new high watermark.
func timeline() engine.Timeline[state] {
	return engine.Timeline[state]{
		Names: map[string]string{
			"elect":   "Elected",
			"shrink":  "Shrinks ISR",
			"crash":   "Crashes",
			"restart": "Restarts",
			"lose":    "Message lost",
		},
		KeyEvent: keyEvent, MessageLabel: messageLabel,
		Window: "an acknowledged record is above the high watermark",
		Nodes:  brokers,
		InWindow: func(s *state, i int8) bool {
			return i < s.Size() && slices.ContainsFunc(s.Shared.acked.Members(), func(a ack) bool {
				return hasRecord(s, i, a) && a.offset >= s.Node(i).highWatermark
			})
		},
		Values: []engine.MainValue{
			{Key: "watermark", Label: "High watermark"},
			{Key: "log/1", Label: "Record at offset 1"},
			{Key: "role", Label: "Role"},
		},
	}
}

func keyEvent(t engine.Transition[state]) (key engine.KeyEvent) {
	was, is := t.Before.Node(t.At[0]), t.After.Node(t.At[0])
	name := brokers[t.At[0]].Name
	logEnd := fmt.Sprint(brokers[t.At[0]].Name, "/log/", is.log.Len())
	switch end := is.log.Len(); {
	case t.Action == "elect":
		key.Caption = describeElection(t)
	case t.Action == "crash":
		key.Caption = describeCrash(t.Before, t.At[0])
	case t.Action == "restart" && is.isTruncating:
		key.Caption = name + " restarts, and keeps its log until it has asked the leader"
	case end < was.log.Len() && t.Action == "restart":
		key.Name = fmt.Sprint("Restarts, truncates m", was.log.At(end).value)
		key.Subject = logEnd
		key.Caption = fmt.Sprintf("%s restarts, and %s: its own high watermark is only %d", name, describeTruncation(was, is), was.highWatermark)
	case end < was.log.Len():
		key.Name = fmt.Sprint("Truncates m", was.log.At(end).value)
		key.Subject = logEnd
		key.Caption = name + " " + describeTruncation(was, is) + " after the leader’s answer"
	case t.Action == "receive" && was.isTruncating && !is.isTruncating:
		key.Name = "Keeps its log"
		key.Caption = name + " keeps its log after the leader’s answer"
	case t.After.Shared.acked != t.Before.Shared.acked:
		key.Name = fmt.Sprint("Acks m", is.log.At(is.highWatermark-1).value)
		key.Subject = "producer/acked"
		verb := map[string]string{"produce": "appends and ", "shrink": "shrinks the ISR, and "}[t.Action] + "acknowledges"
		key.Caption = fmt.Sprintf("%s %s m%d, at high watermark %d", name, verb, is.log.At(is.highWatermark-1).value, is.highWatermark)
	case t.Action == "produce":
		key.Name = fmt.Sprint("Appends m", is.log.Last().value)
		key.Caption = fmt.Sprintf("The leader %s appends record m%d", name, is.log.Last().value)
	case end > was.log.Len():
		key.Name = fmt.Sprint("Fetches m", is.log.Last().value)
		key.Caption = fmt.Sprintf("%s fetches m%d, with high watermark %d", name, is.log.Last().value, is.highWatermark)
	case is.highWatermark > was.highWatermark:
		key.Name = fmt.Sprint("High watermark ", is.highWatermark)
		key.Caption = fmt.Sprintf("%s raises its high watermark to %d", name, is.highWatermark)
	}
	return key
}
