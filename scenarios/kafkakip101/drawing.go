package kafkakip101

import (
	"fmt"

	"interleave/engine/scene"
	"interleave/scenarios/kit/cluster"
)

// Each constant is appended to the message of a violated property, and names the cells to highlight. A placeholder
// such as {0} stands for an argument of that message.
const (
	highlightRecord      = " @ b{0}/log/{2}"
	highlightBothRecords = " @ b{1}/log/{0} b{3}/log/{0}"
)

// showBroker declares the places and cells of a broker.
func showBroker(t turn, c *cluster.Card) {
	role := "FOLLOWER"
	leads := t.I == t.Shared.leader
	if leads {
		role = fmt.Sprint("LEADER · epoch ", t.Shared.epoch)
	}
	c.Role(role, leads)
	committed := int(t.Me.highWatermark)
	c.Slots("log", "Log", t.Me.log, scene.Disk).Numbered("offset").
		Mark("watermark", "high watermark", t.Me.highWatermark).Term("High watermark").
		Holds(scene.Data{
			Position: committed,
			Unit:     [2]string{"record", "records"},
			Progress: []scene.Progress{{Index: committed, Behind: "committed fewer"}},
		})
	c.Value("in-sync", "In the ISR", t.Shared.isr.Has(t.I)).Term("ISR").Span(3).Minor()
	c.Value("must-ask", "Must ask first", t.Me.isTruncating).Term("Epoch request").Span(3).Minor()
	if t.Shared.isr.Has(t.I) && t.Me.log.Len() == t.Me.highWatermark && lacksAckedRecord(t.State, t.I) {
		c.Blame("in-sync", "watermark") // it has truncated there
	}
}

func lacksAckedRecord(s *state, i int8) bool {
	_, lacks := firstMissingAck(s, i)
	return lacks
}

func showProducer(s *state, c *cluster.Card) { c.Value("acked", "Acknowledged", s.Shared.acked) }
