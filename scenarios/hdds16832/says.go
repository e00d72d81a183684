package hdds16832

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/raft"
)

// entrySays returns entry i of a log in words: "configuration om1 om2" or "write w1".
func entrySays(n *raft.Node, i int8) string {
	if e := n.At(i); e.Conf() {
		return "configuration " + setSays(e.Ring)
	}
	return fmt.Sprintf("write w%d", n.Between(0, i))
}

// entryName returns an entry as the value of a cell: "CONF a b" or "write".
func entryName(e raft.Entry) string {
	if e.Conf() {
		return "CONF " + setName(e.Ring)
	}
	return "write"
}

// indexes names entry i of a log by its log indexes, of which it has many at report scale.
func (m *model) indexes(n *raft.Node, i int8) string {
	return engine.Entries(m.index(n, i-1)+1, m.index(n, i))
}

func saysWrite(s *state, at engine.At) engine.Words {
	write := s.ring[at[0]].Writes() + 1
	return engine.Words{Sentence: fmt.Sprintf("client sends write w%d to %s", write, omTitles[at[0]]), Brief: fmt.Sprintf("write w%d to %s", write, omTitles[at[0]])}
}

func saysStepDown(_ *state, at engine.At) engine.Words {
	return engine.Words{Sentence: omTitles[at[0]] + " meets a higher term and steps down", Brief: "step down"}
}

func (m *model) saysApply(s *state, at engine.At) engine.Words {
	n, i := &s.ring[at[0]], s.oms[at[0]].applied+1
	return engine.Words{
		Sentence: fmt.Sprintf("%s applies %s: %s", omTitles[at[0]], m.indexes(n, i), entrySays(n, i)),
		Brief:    fmt.Sprintf("apply %d", m.index(n, i)),
	}
}

func (m *model) saysReplicate(s *state, at engine.At) engine.Words {
	n, i := &s.ring[at[0]], s.ring.Next(at[0], at[1])
	return engine.Words{
		Sentence: fmt.Sprintf("%s sends %s to %s: %s", omTitles[at[0]], m.indexes(n, i), omTitles[at[1]], entrySays(n, i)),
		Brief:    "send to " + omTitles[at[1]],
	}
}

func (m *model) saysCommit(s *state, at engine.At) engine.Words {
	return s.ring.CommitWords(omTitles, at[0], m.index)
}

func (m *model) saysLearn(s *state, at engine.At) engine.Words {
	return s.ring.LearnWords(omTitles, s.leader(), at[0], m.index)
}

func (m *model) saysSnapshot(s *state, at engine.At) engine.Words {
	n := &s.ring[at[0]]
	sentence := fmt.Sprintf("%s takes a Ratis snapshot at entry %d", omTitles[at[0]], m.index(n, s.oms[at[0]].applied))
	if through := m.purges(s, at[0]); through > 0 {
		sentence = fmt.Sprintf("%s takes a Ratis snapshot and purges %s", omTitles[at[0]], engine.Through(m.index(n, through)))
	}
	return engine.Words{Sentence: sentence, Brief: "take snapshot"}
}

func (m *model) saysInstall(s *state, at engine.At) engine.Words {
	from := s.oms[at[0]].install.From
	return engine.Words{Sentence: fmt.Sprintf("%s tries to download the checkpoint of %s", omTitles[at[0]], omTitles[from]), Brief: "download"}
}
