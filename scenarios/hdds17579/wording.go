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

// entryName returns an entry in words: "startup entry of term 2" or "create key w1".
func (m *model) entryName(n *raft.Node, i int8) string {
	w := m.writeAt(n, i)
	if w == 0 {
		return fmt.Sprintf("startup entry of term %d", n.At(i).Term)
	}
	return m.requestName(w)
}

// requestName returns what a write asks for, such as "create key w1".
func (m *model) requestName(write int8) string {
	switch {
	case write == 1 && m.failsWithoutBucket:
		return "create bucket w1"
	case write == 1 && m.writesNeedBucket:
		return "create bucket w1 again"
	}
	return fmt.Sprintf("create key w%d", write)
}

// writeName returns the name of a write, and of the key that it creates: "w1".
func writeName(write int8) string { return "w" + strconv.Itoa(int(write)) }

func joinWrites(writes []int8, separator string) string {
	names := make([]string, len(writes))
	for i, w := range writes {
		names[i] = writeName(w)
	}
	return strings.Join(names, separator)
}

// writeList names some writes briefly: "w1, w2" or "w1 to w4".
func writeList(writes []int8) string {
	if n := len(writes); n > 2 && int(writes[n-1]-writes[0]) == n-1 {
		return writeName(writes[0]) + " to " + writeName(writes[n-1])
	}
	return joinWrites(writes, ", ")
}

// lookupKeys sorts the keys by what a read gets for them: those that it finds, the acknowledged ones
// that it misses, and the written ones that a lock keeps it from.
func (m *model) lookupKeys(s *state, r *read) (found, missed, locked []int8) {
	for w := int8(1); w <= m.maxWrites(); w++ {
		i := m.indexInAnyLog(s, w)
		if i == 0 {
			continue
		}
		switch {
		case r.isBlocked(w):
			locked = append(locked, w)
		case i <= r.foundThrough && m.writeAt(&s.ring[r.om], i) == w:
			found = append(found, w)
		case s.client.acked.has(i):
			missed = append(missed, w)
		}
	}
	return found, missed, locked
}

// localRead returns the read that an OM would answer from its own state now.
func (s *state) localRead(x int8) *read {
	return &read{om: x, foundThrough: s.oms[x].Executed, lockedBuckets: s.oms[x].lockedBuckets}
}

// localAnswerValue returns what an OM would answer from its own state, as the value of a cell.
func (m *model) localAnswerValue(s *state, x int8) string {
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

// localAnswerWords returns what an OM would answer from its own state, in words: "w1 found, but not
// w2".
func (m *model) localAnswerWords(s *state, x int8) string {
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

// wayWords has the words for what an OM does with a read.
var wayWords = [...]string{
	om.RejectNotLeader: "not the leader",
	om.RejectNotReady:  "not ready, retry",
	om.Local:           "answered at once",
	om.Ratis:           "goes to Ratis",
}

// viewWords names the entries up to an index, which a service has seen.
func viewWords(index int8) string {
	if index == 0 {
		return "no write"
	}
	return engine.Through(int(index))
}

// indexInAnyLog returns the index of a write in the first log that has it, or 0.
func (m *model) indexInAnyLog(s *state, write int8) int8 {
	for x := range s.ring {
		if i := m.indexOfWrite(&s.ring[x], write); i > 0 {
			return i
		}
	}
	return 0
}

// entryRange names the writes in (after, through] of a log by their indexes: "entries 2, 3".
func entryRange(n *raft.Node, after, through int8) string {
	all := strings.ReplaceAll(writeIndexes(n, after, through), " ", ", ")
	if strings.Contains(all, ",") {
		return "entries " + all
	}
	return "entry " + all
}

// writeIndexes lists the indexes of the writes in (after, through] of a log: "2 3".
func writeIndexes(n *raft.Node, after, through int8) string {
	var all []string
	for i := after + 1; i <= through; i++ {
		if !n.At(i).Conf() {
			all = append(all, strconv.Itoa(int(i)))
		}
	}
	return strings.Join(all, " ")
}

// staleReadFinding names the acknowledged writes that the client's answer lacks.
func (m *model) staleReadFinding(s *state) engine.Reason {
	const prefix = "Stale read: {0:om} returns KEY_NOT_FOUND for "
	r := &s.client.read
	asNewestLog := *r // a deposed leader's own log may lack the write
	asNewestLog.om = s.omWithNewestLog()
	missed := m.answeredWrites(s, &asNewestLog, r.foundThrough, r.owedThrough)
	text := prefix + "the acknowledged writes w{2} to w{3}" + highlightMissedAnswers
	switch {
	case missed.len() <= 1:
		text = prefix + "the acknowledged write w{2}" + highlightMissedAnswers
	case missed.len() == 2:
		text = prefix + "the acknowledged writes w{2} and w{3}" + highlightMissedAnswers
	case r.lockedBuckets != 0:
		text = prefix + "every second acknowledged write from w{2} to w{3}" + highlightMissedAnswers
	}
	first, last := missed.bounds()
	return engine.Because(text, int(r.om), answerCellsIndex(r, missed), first, last)
}

// omWithNewestLog returns an OM whose log has every acknowledged write.
func (s *state) omWithNewestLog() (newest int8) {
	for x := range int8(oms) {
		log, best := &s.ring[x], &s.ring[newest]
		if cmp.Or(cmp.Compare(log.At(log.Last).Term, best.At(best.Last).Term), cmp.Compare(log.Last, best.Last)) > 0 {
			newest = x
		}
	}
	return newest
}
