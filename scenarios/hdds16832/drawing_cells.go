package hdds16832

import (
	"fmt"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/raft"
	"interleave/scenarios/kit"
)

// panels returns the cells of the log, of each OM and of the client.
func (m *model) panels() []engine.PanelView[state] {
	// logs are those of all OMs. They show who leads, for which a process must be up.
	logs := func(part, s *state) {
		part.ring = s.ring
		for x := range s.oms {
			part.oms[x].process = s.oms[x].process
			part.oms[x].applied = s.oms[x].applied
		}
	}
	all := []engine.PanelView[state]{{Build: m.logPanel, Reads: logs}}
	for x := range int8(oms) {
		all = append(all, engine.PanelView[state]{
			Build: func(s *state, t engine.Tallies) engine.Panel { return m.omPanel(s, x, t) },
			Reads: func(part, s *state) {
				logs(part, s)
				part.oms[x] = s.oms[x]
				part.config = s.config
				part.partitioned = s.partitioned
			},
		})
	}
	return append(all, engine.PanelView[state]{Build: m.clientPanel, Reads: logs})
}

// omWithShownLog returns the leader, or else the OM with the newest log. The log of a deposed leader
// may be longer, but its last entries will be overwritten.
func (s *state) omWithShownLog() int8 {
	if l := s.leader(); l >= 0 {
		return l
	}
	return s.ring.Newest()
}

func (m *model) logPanel(s *state, _ engine.Tallies) engine.Panel {
	n := &s.ring[s.omWithShownLog()]
	t := engine.Table{Title: "log", Shape: engine.Strip}
	for i := int8(1); i <= m.maxEntries; i++ {
		c := engine.Cell{Key: strconv.Itoa(int(i)), Label: fmt.Sprintf("entry %d", i), Value: "-", Slot: engine.SlotAbsent}
		if i <= n.Last {
			c.Value = entryValue(n.At(i))
			c.Says = entryWords(n, i)
			c.Slot = engine.SlotDone
			if m.setup.Is("scale", "report") {
				c.Says = fmt.Sprintf("%s, up to index %d", c.Says, m.logIndex(n, i))
			}
		}
		t.Cells = append(t.Cells, c)
	}
	return engine.Panel{Key: "log", Kind: "log", Title: "log", Tables: []engine.Table{t}}
}

// writeProgress returns how many writes the client has sent, and how many of them an OM has applied.
func (s *state) writeProgress() (acknowledged, sent int) {
	n := &s.ring[s.omWithShownLog()]
	applied := int8(0)
	for i := range s.oms {
		applied = max(applied, s.oms[i].applied)
	}
	return n.Between(0, applied), n.Writes()
}

// clientPanel shows the writes in the order of the log.
func (m *model) clientPanel(s *state, _ engine.Tallies) engine.Panel {
	acknowledged, sent := s.writeProgress()
	t := engine.Table{Key: "write", Title: "writes"}
	for k := 1; k <= m.maxWrites(); k++ {
		c := engine.Cell{Key: strconv.Itoa(k), Label: fmt.Sprintf("write w%d", k), Value: "-", Says: "not sent"}
		switch {
		case k <= acknowledged:
			c.Value = "OK"
			c.Says = ""
		case k <= sent:
			c.Value = "pending"
			c.Says = "waits for an answer"
		}
		t.Cells = append(t.Cells, c)
	}
	return engine.Panel{Key: "client", Kind: "client", Title: "client", Tables: []engine.Table{t}}
}

// peersValue lists a set of OMs by their keys: "a b".
func peersValue(p raft.Peers) string { return joinPeers(p, omKeys) }

// peersWords lists a set of OMs by their titles: "om1 om2".
func peersWords(p raft.Peers) string { return joinPeers(p, omTitles) }

func joinPeers(p raft.Peers, names []string) string {
	var all []string
	for i, name := range names {
		if p.Has(int8(i)) {
			all = append(all, name)
		}
	}
	return kit.List(strings.Join(all, " "))
}
