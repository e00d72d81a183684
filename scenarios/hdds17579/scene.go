package hdds17579

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/scene"
)

// draw returns the scene of a state: the client above the OMs of the ring.
func (m *model) draw(s *state, c scene.Context) scene.Scene {
	nodes := []scene.Node{m.drawClient(s, c)}
	for x := range int8(oms) {
		if m.members.Has(x) {
			nodes = append(nodes, m.drawOM(s, x, c))
		}
	}
	return scene.Scene{Nodes: nodes, Outlook: m.outlook(s)}
}

// isStaleRead reports whether a rule about the freshness of reads is broken.
func isStaleRead(c scene.Context) bool {
	return slices.ContainsFunc(c.Broken, func(rule string) bool { return strings.HasPrefix(rule, "fresh-") && rule != "fresh-answer" })
}

func (m *model) drawClient(s *state, c scene.Context) scene.Node {
	lastWrite := scene.Item{Text: "none", Flag: scene.Harm.If(c.IsBroken("write-admission"))}
	read := scene.Item{Text: m.readResult(s), Cells: []string{"client/read", "client/acked"}, Flag: scene.Harm.If(isStaleRead(c) || c.IsBroken("read-answered"))}
	for w := int8(1); w <= m.writes(); w++ {
		lastWrite.Cells = append(lastWrite.Cells, "client/write/"+strconv.Itoa(int(w)))
		read.Cells = append(read.Cells, "client/answer/"+writeName(w))
		if result := m.writeResult(s, w); result != notSent {
			lastWrite.Text = writeName(w) + " " + result
		}
	}
	if m.buckets {
		lastWrite.Cells = append(lastWrite.Cells, "client/layout")
	}
	if s.client.layout {
		lastWrite.Text += ", old layout"
	}
	if s.client.read.isOpen() {
		read.Look = scene.Held
	}
	acknowledged := scene.Item{Text: "none", Cells: []string{"client/acked"}}
	if writes := m.acknowledged(s); writes != nil {
		acknowledged.Text = writeList(writes)
	}
	places := []scene.Place{scene.ValuePlace("Acknowledged", acknowledged), scene.ValuePlace("Last write", lastWrite)}
	places[0].Essential, places[1].Essential = true, m.buckets || !m.hasReads()
	if m.hasReads() {
		places = append(places, scene.ValuePlace("Read", read))
		places[2].Essential = true
	}
	return scene.Node{Key: "client", Size: scene.Outside, Places: places}
}

// readResult says what has become of the client's read. An answer names the keys that it has, and
// the acknowledged ones that it lacks.
func (m *model) readResult(s *state) string {
	r := &s.client.read
	switch {
	case r.phase == idle:
		return "none"
	case r.phase == rejected:
		return faultNames[r.why]
	case r.phase == waiting:
		return fmt.Sprintf("waits on %s for index %d", omNames[r.om], r.index)
	case r.phase == starting:
		return fmt.Sprintf("waits on %s for the startup entry", omNames[r.om])
	case r.phase == routed:
		return fmt.Sprintf("in Ratis on %s", omNames[r.om])
	}
	found, missed := m.lookupKeys(s, r.om, r.found)
	var parts []string
	if found != nil {
		parts = append(parts, writeList(found)+" found")
	}
	if missed != nil {
		parts = append(parts, writeList(missed)+" KEY_NOT_FOUND")
	}
	if parts == nil {
		return "no keys yet"
	}
	return strings.Join(parts, "; ")
}

// outlook says what a leader that is not ready waits for, and whether the last read was fresh.
func (m *model) outlook(s *state) string {
	l := m.leader(s)
	if l < 0 {
		return ""
	}
	o, n := s.of(l)
	if m.status(s, l) == om.LeaderNotReady {
		waitsFor := "reached its startup entry"
		switch {
		case o.Handed < n.StartIndex() && !o.Calling:
		case !o.CaughtUp(n):
			waitsFor = "applied the writes of earlier terms"
		case o.Flushed < n.Transaction(n.StartIndex()):
			waitsFor = "flushed the writes of earlier terms"
		default:
			return ""
		}
		return fmt.Sprintf("%s is not ready until it has %s.", omNames[l], waitsFor)
	}
	if r := &s.client.read; r.phase == answered {
		if found, missed := m.lookupKeys(s, r.om, r.found); found != nil && missed == nil {
			return fmt.Sprintf("The read on %s has found every acknowledged write.", omNames[r.om])
		}
	}
	return ""
}

// differs compares the writes that the OMs have applied. An OM that only votes applies none, and
// does not count.
func (m *model) differs(s *state) engine.Reason {
	ahead, behind := om1, om1
	for x := range int8(oms) {
		if !m.whole.Has(x) {
			continue
		}
		if s.oms[x].Executed > s.oms[ahead].Executed {
			ahead = x
		}
		if s.oms[x].Executed < s.oms[behind].Executed {
			behind = x
		}
	}
	if ahead == behind {
		return engine.Reason{}
	}
	applied := func(x int8) int { return s.ring[x].Between(0, s.oms[x].Executed) }
	if applied(behind) == 0 {
		return engine.Because("{0:om} has applied {1|write|writes}, {2:om} none", int(ahead), applied(ahead), int(behind))
	}
	return engine.Because("{0:om} has applied {1|write|writes}, {2:om} only {3}", int(ahead), applied(ahead), int(behind), applied(behind))
}
