package kafkakip101

import (
	"fmt"

	"interleave/engine/scene"
	"interleave/scenarios/kit/cluster"
)

func (r record) String() string { return fmt.Sprintf("m%d (epoch %d)", r.value, r.epoch) }
func (a ack) String() string    { return fmt.Sprint("m", a.value) }

func (m message) String() string {
	switch {
	case m.kind == fetch:
		return fmt.Sprintf("fetch (from offset %d)", m.offset)
	case m.kind == records && m.record.value == 0:
		return fmt.Sprintf("empty response (high watermark %d)", m.offset)
	case m.kind == records:
		return fmt.Sprintf("m%d (high watermark %d)", m.record.value, m.offset)
	case m.kind == outOfRange:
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

func sayProduce(t turn) string { return fmt.Sprint("appends m", t.Shared.written+2) }

func sayRequest(t turn) string {
	if t.Me.mustAsk {
		return fmt.Sprintf("asks where epoch %d ends", t.Me.log.Last().epoch)
	}
	return fmt.Sprint("fetches from offset ", t.Me.log.Len())
}

func showBroker(t turn, c *cluster.Card) {
	role, leads := "FOLLOWER", t.I == t.Shared.leader
	if leads {
		role = fmt.Sprint("LEADER · epoch ", t.Shared.epoch)
	}
	c.Role(role, leads)
	c.Slots("log", "Log", t.Me.log, scene.Disk).Hint("from offset 0").Mark("watermark", "high watermark", t.Me.watermark).Term("High watermark")
	c.Value("in-sync", "In the ISR", t.Shared.inSync.Has(t.I)).Term("ISR").Span(3).Minor()
	c.Value("must-ask", "Must ask first", t.Me.mustAsk).Term("Epoch request").Span(3).Minor()
	if t.Shared.inSync.Has(t.I) && t.Me.log.Len() == t.Me.watermark && !lacks(t.State, t.I, "lacks").Well() {
		c.Blame("in-sync", "watermark") // it has truncated there
	}
}

func showProducer(s *state, c *cluster.Card) { c.Value("acked", "Acknowledged", s.Shared.acked) }
