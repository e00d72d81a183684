package kafkakip101

import (
	"fmt"
	"slices"

	"interleave/engine"
)

// timeline shows whether a follower truncates its log before it has learned the new high watermark.
func timeline() engine.Timeline[state] {
	return engine.Timeline[state]{
		Names:    map[string]string{"elect": "Elected", "shrink": "Shrinks ISR", "crash": "Crashes", "restart": "Restarts", "lose": "Message lost"},
		KeyEvent: keyEvent, MessageLabel: messageLabel,
		Window: "an acknowledged record is above the high watermark",
		Nodes:  brokers,
		InWindow: func(s *state, i int8) bool {
			return i < s.Size() && slices.ContainsFunc(s.Shared.acked.Members(), func(a ack) bool {
				return hasRecord(s, i, a) && a.offset >= s.Node(i).highWatermark
			})
		},
		Values: []engine.MainValue{{Key: "watermark", Label: "High watermark"}, {Key: "log/1", Label: "Record at offset 1"}, {Key: "role", Label: "Role"}},
	}
}

func keyEvent(t engine.Transition[state]) (key engine.KeyEvent) {
	was, is := t.Before.Node(t.At[0]), t.After.Node(t.At[0])
	logEnd := fmt.Sprint(brokers[t.At[0]].Name, "/log/", is.log.Len())
	switch end := is.log.Len(); {
	case t.Action == "elect":
	case end < was.log.Len() && t.Action == "restart":
		key.Name, key.Subject = fmt.Sprint("Restarts, truncates m", was.log.At(end).value), logEnd
	case end < was.log.Len():
		key.Name, key.Subject = fmt.Sprint("Truncates m", was.log.At(end).value), logEnd
	case t.After.Shared.acked != t.Before.Shared.acked:
		key.Name, key.Subject = fmt.Sprint("Acks m", is.log.At(is.highWatermark-1).value), "producer/acked"
	case t.Action == "produce":
		key.Name = fmt.Sprint("Appends m", is.log.Last().value)
	case end > was.log.Len():
		key.Name = fmt.Sprint("Fetches m", is.log.Last().value)
	case is.highWatermark > was.highWatermark:
		key.Name = fmt.Sprint("High watermark ", is.highWatermark)
	}
	return key
}
