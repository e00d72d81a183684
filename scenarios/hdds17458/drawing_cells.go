package hdds17458

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/om"
)

// panels returns the panels of the view: the log, each OM, and what a client has read.
func (m *model) panels() []engine.PanelView[state] {
	all := []engine.PanelView[state]{{Build: m.logPanel, Reads: func(part, s *state) { part.lastSubmitted = s.lastSubmitted }}}
	for i := range m.omCount {
		all = append(all, engine.PanelView[state]{
			Build: func(s *state, _ engine.Tallies) engine.Panel { return m.omPanel(s, i) },
			Reads: func(part, s *state) {
				part.oms[i] = s.oms[i]
				part.lastSubmitted = s.lastSubmitted
				part.leader = s.leader
			},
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
	return s.oms[i].Panel(&m.rules[i], s.lastSubmitted, role, om.BucketB)
}

func (m *model) logPanel(s *state, _ engine.Tallies) engine.Panel {
	t := engine.Table{Title: "log", Shape: engine.Strip}
	for i := int8(1); int(i) <= len(m.log); i++ {
		c := engine.Cell{
			Key:   fmt.Sprint(i),
			Label: fmt.Sprintf("entry %d", i),
			Value: m.log.At(i).String(),
			Says:  m.log.At(i).Says(),
			Slot:  engine.SlotDone,
		}
		if i > s.lastSubmitted {
			c.Says += ", not in the log yet"
			c.Value = "-"
			c.Slot = engine.SlotAbsent
		}
		t.Cells = append(t.Cells, c)
	}
	return engine.Panel{Key: "log", Kind: "log", Title: "log", Tables: []engine.Table{t}}
}

func (m *model) clientPanel(s *state, _ engine.Tallies) engine.Panel {
	t := engine.Table{Key: "read", Title: "what the client sees"}
	for i := range m.omCount {
		t.Cells = append(t.Cells, engine.Cell{
			Key:   omArgs[i].Name,
			Label: "bucket b, as " + omArgs[i].Name + " answers",
			Value: readResultNames[s.reads[i]],
			Says:  readResultTexts[s.reads[i]],
		})
	}
	return engine.Panel{Key: "client", Kind: "client", Title: "client", Tables: []engine.Table{t}}
}

var (
	readResultNames = [...]string{"-", "found", "BUCKET_NOT_FOUND"}
	readResultTexts = [...]string{"not asked yet", "the bucket exists", "no such bucket"}
)

// These suffixes end the reason of a violated property, and name the cells to highlight. Their placeholders
// refer to the numbers of that reason.
const (
	highlightProcess   = " @ om{0}/state"
	highlightAnswer    = " @ om{1}/answer/{0}"
	highlightAnswerOf3 = " @ om{3}/answer/{0}"
	highlightAnswerOf5 = " @ om{5}/answer/{0}"
	highlightBuckets   = " @ om{0}/bucket/b om{1}/bucket/b om{0}/volume/used-namespace om{1}/volume/used-namespace"
	highlightVolumes   = " @ om{0}/volume/used-namespace om{1}/volume/used-namespace"
	highlightSnapshots = " @ om{0}/snapshot-info/s1 om{1}/snapshot-info/s1"
)

// omToHighlight returns which of two OMs that disagree on entry i is shown as wrong: x if the log
// does not imply its answer, and otherwise y.
func (m *model) omToHighlight(i, x, y int, answerOfX om.Answer) int {
	if answerOfX != m.expected[i] {
		return x
	}
	return y
}
