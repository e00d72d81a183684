package hdds17579

import (
	"fmt"
	"strconv"

	"interleave/engine"
	"interleave/engine/ozone/raft"
	"interleave/scenarios/kit"
)

// clientPanel shows what the clients have: the writes and the read.
func (m *model) clientPanel(s *state, _ engine.Tallies) engine.Panel {
	cells := []engine.Cell{
		{Key: "read", Label: "read", Value: m.readValue(s), Says: m.readWords(s), Pinned: true},
		{Key: "acked", Label: "list of acknowledged writes", Value: kit.List(joinWrites(m.acknowledgedWrites(s), " ")), List: true},
	}
	if m.writesNeedBucket {
		cells = append(cells, engine.Cell{
			Key:   "layout",
			Label: "a key was built for the old layout",
			Value: kit.YesNo(s.client.builtForOldLayout),
		})
	}
	return engine.Panel{
		Key: "client", Kind: "client", Title: "client",
		Tables: []engine.Table{
			{Title: "read", Cells: cells},
			{Key: "answer", Title: "what the client was told", Cells: m.answerCells(s)},
			{Key: "write", Title: "writes", Cells: m.writeCells(s)},
		},
	}
}

// acknowledgedWrites returns the numbers of the writes for which the client was told OK.
func (m *model) acknowledgedWrites(s *state) []int8 {
	var writes []int8
	for w := int8(1); w <= m.maxWrites(); w++ {
		if m.writeResult(s, w) == "OK" {
			writes = append(writes, w)
		}
	}
	return writes
}

// notSent is the result of a write that the client has not sent.
const notSent = "-"

// writeResult returns what the client has heard of a write. If its leader steps down before it has
// applied the write, there is no answer, whatever becomes of the entry.
func (m *model) writeResult(s *state, w int8) string {
	switch i := m.indexInAnyLog(s, w); {
	case i > 0 && s.client.acked.has(i):
		return "OK"
	case i > 0 && m.isPending(s, w):
		return "pending"
	case i > 0:
		return noAnswer
	case w > m.firstTermWrites && w <= m.firstTermWrites+s.client.bucketNotFound:
		return "BUCKET_NOT_FOUND"
	}
	return notSent
}

// noAnswer is the result of a write that no leader will acknowledge.
const noAnswer = "no answer"

// writeResultWords has the results of a write that need an explanation.
var writeResultWords = map[string]string{notSent: "not sent", "pending": "waits for an answer"}

func (m *model) writeCells(s *state) []engine.Cell {
	var cells []engine.Cell
	for w := int8(1); w <= m.maxWrites(); w++ {
		result := m.writeResult(s, w)
		cells = append(cells, engine.Cell{
			Key:   strconv.Itoa(int(w)),
			Label: "write " + writeName(w),
			Value: result,
			Says:  writeResultWords[result],
		})
	}
	return cells
}

// isPending reports whether the leader that took a write still leads its term.
func (m *model) isPending(s *state, w int8) bool {
	for x := range s.ring {
		n := &s.ring[x]
		if i := m.indexOfWrite(n, w); i > 0 && n.Role == raft.Leader && n.At(i).Term == n.Term {
			return true
		}
	}
	return false
}

func (m *model) readValue(s *state) string {
	r := &s.client.read
	at := fmt.Sprintf("%s at %s", modeNames[r.mode], omNames[r.om])
	switch r.phase {
	case noRead:
		return "idle"
	case inRatis:
		return at + ", in Ratis"
	case awaitsStartup:
		return fmt.Sprintf("%s, read index %d, waits for the startup of %s", at, r.readIndex, omNames[r.indexFrom])
	case awaitsReadIndex:
		return fmt.Sprintf("%s, read index %d", at, r.readIndex)
	case rejected:
		return at + ", to be sent again"
	}
	return at + ", answered"
}

// readWords returns the client's read and its progress in words.
func (m *model) readWords(s *state) string {
	r := &s.client.read
	what := modeArgs[r.mode].Title + " from " + omNames[r.om]
	switch r.phase {
	case noRead:
		return "nothing"
	case answered:
		return what + ", answered"
	case rejected:
		return what + ", to be retried"
	}
	return what + ", waits"
}

// blocked is the answer about a key whose bucket was locked.
const blocked = "BLOCKED"

// answerWords has the words for each value of an answer.
var answerWords = map[string]string{
	"-":                        "nothing yet",
	"FOUND":                    "found",
	"KEY_NOT_FOUND":            "key not found",
	blocked:                    "none, its bucket was locked",
	exceptionNames[notLeader]:  "not the leader",
	exceptionNames[notReady]:   "not ready, retry",
	exceptionNames[readFailed]: "the read failed, retry",
}

// answerCells shows what the last read has returned for each key, and for a listing.
func (m *model) answerCells(s *state) []engine.Cell {
	r := &s.client.read
	value := func(w int8) string {
		switch r.phase {
		case rejected:
			return exceptionNames[r.rejection]
		case answered:
			if r.isBlocked(w) {
				return blocked
			}
			if i := m.indexOfWrite(&s.ring[r.om], w); i > 0 && i <= r.foundThrough {
				return "FOUND"
			}
			return "KEY_NOT_FOUND"
		}
		return "-"
	}
	var cells []engine.Cell
	listed := 0
	for w := int8(1); w <= m.maxWrites(); w++ {
		c := engine.Cell{
			Key:    "w" + strconv.Itoa(int(w)),
			Label:  fmt.Sprintf("answer about key w%d", w),
			Value:  value(w),
			Says:   answerWords[value(w)],
			Pinned: true,
		}
		if c.Value == "FOUND" {
			listed++
		}
		cells = append(cells, c)
	}
	size := "-"
	switch r.phase {
	case rejected:
		size = exceptionNames[r.rejection]
	case answered:
		size = strconv.Itoa(listed) // in the buckets that are not locked
		if r.isBlocked(1) && r.isBlocked(2) {
			size = blocked
		}
	}
	return append(cells, engine.Cell{Key: "list", Label: "number of keys", Value: size, Says: answerWords[size]})
}
