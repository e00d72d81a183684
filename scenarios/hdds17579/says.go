package hdds17579

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/ozone/raft"
)

// entryName is what an entry is in words: "startup entry of term 2", "create key w1".
func (m *model) entryName(n *raft.Node, i int8) string {
	w := m.write(n, i)
	if w == 0 {
		return fmt.Sprintf("startup entry of term %d", n.At(i).Term)
	}
	return m.request(w)
}

// request is what a write asks for.
func (m *model) request(write int8) string {
	switch {
	case write == 1 && m.refuses:
		return "create bucket w1"
	case write == 1 && m.buckets:
		return "create bucket w1 again"
	}
	return fmt.Sprintf("create key w%d", write)
}

func (m *model) saysWrite(s *state, at engine.At) engine.Words {
	w := m.nextWrite(&s.ring[at[0]])
	sentence := fmt.Sprintf("client asks %s to %s", omNames[at[0]], m.request(w))
	switch {
	case !m.lacksBucket(s, at[0]):
	case m.refuses:
		sentence += ": BUCKET_NOT_FOUND"
	default:
		sentence += ", built for the old layout"
	}
	return engine.Words{Sentence: sentence, Brief: fmt.Sprintf("write w%d to %s", w, omNames[at[0]])}
}

func (m *model) saysReplicate(s *state, at engine.At) engine.Words {
	i := s.ring.Next(at[0], at[1])
	return engine.Words{
		Sentence: fmt.Sprintf("%s sends entry %d to %s: %s", omNames[at[0]], i, omNames[at[1]], m.entryName(&s.ring[at[0]], i)),
		Brief:    fmt.Sprintf("send %d to %s", i, omNames[at[1]]),
	}
}

func (m *model) saysElect(s *state, at engine.At) engine.Words {
	x := at[0]
	if m.members.Len() == 1 {
		return engine.Words{Sentence: omNames[x] + " becomes the leader", Brief: "elect"}
	}
	v := m.voter(s, at)
	how, brief := "with the vote of ", "elect with "+omNames[v]
	if at[1] == 0 {
		how, brief = "in place of ", "elect"
	}
	return engine.Words{Sentence: omNames[x] + " becomes the leader, " + how + omNames[v], Brief: brief}
}

// saysRead says what will become of the read: the status decides that when it
// arrives.
func (m *model) saysRead(s *state, at engine.At) engine.Words {
	x, mode := at[0], om.Mode(at[1])
	sentence := fmt.Sprintf("client sends %s %s: ", omNames[x], modeArgs[mode].Title)
	switch way := m.options.Route(&m.code[x], mode, m.status(s, x)); way {
	case om.Local:
		sentence += m.found(s, x)
	case om.Ratis:
		sentence += "it goes to Ratis"
	default:
		sentence += waySays[way]
	}
	return engine.Words{Sentence: sentence, Brief: m.readCommand(at)}
}

// readCommand returns the command for a read. It names the mode only if the setup has several.
func (m *model) readCommand(at engine.At) string {
	for _, other := range modeArgs {
		if other.N != at[1] && m.offers(engine.At{at[0], other.N}) == "" {
			return fmt.Sprintf("read %s: %s", omNames[at[0]], shortModes[om.Mode(at[1])])
		}
	}
	return "read from " + omNames[at[0]]
}

var shortModes = [...]string{om.NoHint: "no hint", om.DefaultRead: "default", om.LeaderOnly: "leader", om.AllowFollower: "follower", om.LocalLease: "lease"}

// writeName returns the name of a write, and of the key that it creates: "w1".
func writeName(write int8) string { return "w" + strconv.Itoa(int(write)) }

func joinWrites(writes []int8, separator string) string {
	names := make([]string, len(writes))
	for i, w := range writes {
		names[i] = writeName(w)
	}
	return strings.Join(names, separator)
}

// writeList names some writes in little room: "w1, w2" or "w1 to w4".
func writeList(writes []int8) string {
	if n := len(writes); n > 2 && int(writes[n-1]-writes[0]) == n-1 {
		return writeName(writes[0]) + " to " + writeName(writes[n-1])
	}
	return joinWrites(writes, ", ")
}

// lookupKeys sorts the keys by what a read gets for them: those that it finds, the acknowledged ones
// that it misses, and the written ones that a lock keeps it from.
func (m *model) lookupKeys(s *state, r *read) (found, missed, locked []int8) {
	for w := int8(1); w <= m.writes(); w++ {
		switch i := m.placeAnywhere(s, w); {
		case i == 0:
		case r.isBlocked(w):
			locked = append(locked, w)
		case i <= r.found && m.write(&s.ring[r.om], i) == w:
			found = append(found, w)
		case s.client.acked&(1<<i) != 0:
			missed = append(missed, w)
		}
	}
	return found, missed, locked
}

// localRead returns the read that an OM would answer from its own state now.
func (s *state) localRead(x int8) *read {
	return &read{om: x, found: s.oms[x].Executed, locked: s.oms[x].stalled}
}

// lookup returns what an OM would answer from its own state, as the value of a cell.
func (m *model) lookup(s *state, x int8) string {
	found, missed, locked := m.lookupKeys(s, s.localRead(x))
	var parts []string
	if found != nil {
		parts = append(parts, joinWrites(found, " ")+" FOUND")
	}
	if missed != nil {
		parts = append(parts, joinWrites(missed, " ")+" KEY_NOT_FOUND")
	}
	if locked != nil {
		parts = append(parts, joinWrites(locked, " ")+" "+blocked)
	}
	if parts == nil {
		return "KEY_NOT_FOUND, and nothing was acknowledged"
	}
	return strings.Join(parts, ", ")
}

// found returns the same in words: "w1 found, but not w2".
func (m *model) found(s *state, x int8) string {
	found, missed, locked := m.lookupKeys(s, s.localRead(x))
	var parts []string
	switch {
	case found != nil && missed != nil:
		parts = append(parts, writeList(found)+" found, but not "+writeList(missed))
	case found != nil:
		parts = append(parts, writeList(found)+" found")
	case missed != nil:
		parts = append(parts, writeList(missed)+" not found")
	}
	if locked != nil {
		parts = append(parts, writeList(locked)+" blocked")
	}
	return cmp.Or(strings.Join(parts, ", "), "nothing to find yet")
}

// waySays is what an OM does with a read, in words.
var waySays = [...]string{om.RejectNotLeader: "not the leader", om.RejectNotReady: "not ready, retry", om.Local: "answered at once", om.Ratis: "goes to Ratis"}

// seen returns what an OM knows that has seen all entries through one.
func seen(index int8) string {
	if index == 0 {
		return "no write"
	}
	return engine.Through(int(index))
}

// placeAnywhere is the index of a write in the first log that has it.
func (m *model) placeAnywhere(s *state, write int8) int8 {
	for x := range s.ring {
		if i := m.place(&s.ring[x], write); i > 0 {
			return i
		}
	}
	return 0
}

func (m *model) saysIndex(s *state, at engine.At) engine.Words {
	x := at[0]
	l := x
	if s.ring[x].Role != raft.Leader {
		l = m.known(s, x)
	}
	n := &s.ring[l]
	sentence := fmt.Sprintf("%s takes %d as the read index", omNames[x], n.Commit)
	if m.members.Len() > 1 && !s.oms[l].StartupDone(&m.code[l], n) {
		sentence = fmt.Sprintf("%s holds the read until Ratis calls %s ready", omNames[x], omNames[l])
	}
	return engine.Words{Sentence: sentence, Brief: "take index"}
}

// entries names the transactions in (after, through]: "entries 1, 2".
func (m *model) entries(n *raft.Node, after, through int8) string {
	all := strings.ReplaceAll(m.indexes(n, after, through), " ", ", ")
	if strings.Contains(all, ",") {
		return "entries " + all
	}
	return "entry " + all
}

// indexes lists the transactions in (after, through].
func (m *model) indexes(n *raft.Node, after, through int8) string {
	var all []string
	for i := after + 1; i <= through; i++ {
		if !n.At(i).Conf() {
			all = append(all, strconv.Itoa(int(i)))
		}
	}
	return strings.Join(all, " ")
}
