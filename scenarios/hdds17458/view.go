package hdds17458

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/om"
)

// panels returns the panels of the view: the log, each OM, and what a client has read.
func (m *model) panels() []engine.PanelView[state] {
	all := []engine.PanelView[state]{{Build: m.logPanel, Reads: func(part, s *state) { part.last = s.last }}}
	for i := range m.omCount {
		all = append(all, engine.PanelView[state]{
			Build: func(s *state, _ engine.Tallies) engine.Panel { return m.omPanel(s, i) },
			Reads: func(part, s *state) { part.oms[i], part.last, part.leader = s.oms[i], s.last, s.leader },
		})
	}
	if m.setup.Is("leader-change", "on") {
		all = append(all, engine.PanelView[state]{Build: m.clientPanel, Reads: func(part, s *state) { part.reads = s.reads }})
	}
	return all
}

func (m *model) omPanel(s *state, i int) engine.Panel {
	role := "FOLLOWER"
	if int(s.leader) == i {
		role = "LEADER"
	}
	return s.oms[i].Panel(&m.rules[i], s.last, role, om.BucketB)
}

func (m *model) logPanel(s *state, _ engine.Tallies) engine.Panel {
	t := engine.Table{Title: "log", Shape: engine.Strip}
	for i := int8(1); int(i) <= len(m.log); i++ {
		c := engine.Cell{Key: fmt.Sprint(i), Label: fmt.Sprintf("entry %d", i), Value: m.log.At(i).String(), Says: m.log.At(i).Says(), Slot: engine.SlotDone}
		if i > s.last {
			c.Says, c.Value, c.Slot = c.Says+", not in the log yet", "-", engine.SlotAbsent
		}
		t.Cells = append(t.Cells, c)
	}
	return engine.Panel{Key: "log", Kind: "log", Title: "log", Tables: []engine.Table{t}}
}

func (m *model) clientPanel(s *state, _ engine.Tallies) engine.Panel {
	t := engine.Table{Key: "read", Title: "what the client sees"}
	for i := range m.omCount {
		t.Cells = append(t.Cells, engine.Cell{Key: omArgs[i].Name, Label: "bucket b, as " + omArgs[i].Name + " answers", Value: readResultNames[s.reads[i]], Says: readResultTexts[s.reads[i]]})
	}
	return engine.Panel{Key: "client", Kind: "client", Title: "client", Tables: []engine.Table{t}}
}
