package hdds17579

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/raft"
)

// messageLabel says what a message carries. It returns "" if the label that was recorded with the message says enough.
func (m *model) messageLabel(t engine.Transition[state], message engine.Message) string {
	x := t.At[0]
	s := t.After
	n := &s.ring[x]
	switch message.Text {
	case "submitRequest":
		return m.requestLabel(t)
	case "OK":
		return writeName(m.writeAt(n, s.oms[x].Executed)) + " OK"
	case "answer":
		result, _ := m.readResult(s)
		return result
	case "appendEntries":
		i := s.ring[t.At[1]].Last
		if n.At(i).Conf() {
			return fmt.Sprintf("entry %d: startup", i)
		}
		return fmt.Sprintf("entry %d: w%d", i, m.writeAt(n, i))
	case "heartbeat":
		if n.Commit == t.Before.ring[x].Commit {
			return fmt.Sprint("leader of term ", n.Term)
		}
		return fmt.Sprint("commit index ", n.Commit)
	case "readIndex":
		return "which read index?"
	case exceptionNames[notLeader]:
		return "not the leader"
	case exceptionNames[notReady]:
		return "not ready"
	case exceptionNames[readFailed]:
		return "read failed"
	}
	return ""
}

// requestLabel names a request to an OM. A read asks for every key, and is named after the
// acknowledged ones.
func (m *model) requestLabel(t engine.Transition[state]) string {
	switch t.Action {
	case "write":
		return "write " + writeName(m.nextWriteNumber(&t.Before.ring[t.At[0]]))
	case "read":
		r := &t.After.client.read
		if found, missed, locked := m.lookupKeys(t.After, r); r.phase == answered && found == nil && missed != nil && locked != nil {
			return "read " + writeList(missed) + " (" + writeList(locked) + " locked)"
		}
		return m.readLabel(t.Before)
	}
	return "keys to delete"
}

func (m *model) readLabel(s *state) string {
	const mostNamed = 3
	// The most up-to-date log has every acknowledged write.
	log := slices.MaxFunc(s.ring[:], func(a, b raft.Node) int {
		return cmp.Or(cmp.Compare(a.At(a.Last).Term, b.At(b.Last).Term), cmp.Compare(a.Last, b.Last))
	})
	var keys []string
	for i := range s.client.acked.last() + 1 {
		if s.client.acked.has(i) {
			keys = append(keys, writeName(m.writeAt(&log, i)))
		}
	}
	if len(keys) == 0 || len(keys) > mostNamed {
		return "read all keys"
	}
	return "read " + strings.Join(keys, ", ")
}
