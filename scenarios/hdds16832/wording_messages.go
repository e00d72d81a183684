package hdds16832

import (
	"fmt"

	"interleave/engine"
)

// messageLabel says what a message carries. It returns "" if the label that was recorded with the message says enough.
func (m *model) messageLabel(t engine.Transition[state], message engine.Message) string {
	x := t.At[0]
	s := t.After
	n := &s.ring[x]
	switch message.Text {
	case "write":
		return entryWords(n, n.Last)
	case "appendEntries":
		i := s.ring[t.At[1]].Last
		if n.At(i).Conf() {
			return m.indexRange(n, i) + ": " + s.entryLabel(x, i)
		}
		return fmt.Sprintf("%s: w%d", m.indexRange(n, i), n.Between(0, i))
	case "heartbeat":
		if n.Commit == t.Before.ring[x].Commit {
			return fmt.Sprint("leader of term ", n.Term)
		}
		return fmt.Sprint("commit index ", m.logIndex(n, n.Commit))
	case "installSnapshot":
		return "install a checkpoint"
	case "checkpoint":
		sender := &s.ring[t.Before.oms[x].install.From]
		return fmt.Sprint("checkpoint at index ", m.logIndex(sender, s.oms[x].flushed))
	case "bootstrap":
		return "add " + omTitles[x] + " as a peer"
	}
	return ""
}
