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
		{Key: "read", Label: "read", Value: m.readName(s), Says: m.readSays(s), Pinned: true},
		{Key: "acked", Label: "list of acknowledged writes", Value: kit.List(joinWrites(m.acknowledged(s), " ")), List: true},
	}
	if m.buckets {
		cells = append(cells, engine.Cell{Key: "layout", Label: "a key was built for the old layout", Value: kit.YesNo(s.client.layout)})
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

// acknowledged returns the numbers of the writes for which the client was told OK.
func (m *model) acknowledged(s *state) []int8 {
	var writes []int8
	for w := int8(1); w <= m.writes(); w++ {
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
	switch i := m.placeAnywhere(s, w); {
	case i > 0 && s.client.acked&(1<<i) != 0:
		return "OK"
	case i > 0 && m.pending(s, w):
		return "pending"
	case i > 0:
		return "no answer"
	case w > m.early && w <= m.early+int8(s.client.refused):
		return "BUCKET_NOT_FOUND"
	}
	return notSent
}

// writeSays has the results of a write that need an explanation.
var writeSays = map[string]string{notSent: "not sent", "pending": "waits for an answer"}

func (m *model) writeCells(s *state) []engine.Cell {
	var cells []engine.Cell
	for w := int8(1); w <= m.writes(); w++ {
		result := m.writeResult(s, w)
		cells = append(cells, engine.Cell{Key: strconv.Itoa(int(w)), Label: "write " + writeName(w), Value: result, Says: writeSays[result]})
	}
	return cells
}

// pending reports whether the leader that took a write still leads its term.
func (m *model) pending(s *state, w int8) bool {
	for x := range s.ring {
		n := &s.ring[x]
		if i := m.place(n, w); i > 0 && n.Role == raft.Leader && n.At(i).Term == n.Term {
			return true
		}
	}
	return false
}

func (m *model) readName(s *state) string {
	r := &s.client.read
	at := fmt.Sprintf("%s at %s", modeNames[r.mode], omNames[r.om])
	switch r.phase {
	case idle:
		return "idle"
	case routed:
		return at + ", in Ratis"
	case starting:
		return fmt.Sprintf("%s, read index %d, waits for the startup of %s", at, r.index, omNames[r.source])
	case waiting:
		return fmt.Sprintf("%s, read index %d", at, r.index)
	case rejected:
		return at + ", to be sent again"
	}
	return at + ", answered"
}

// readSays is the read in words.
func (m *model) readSays(s *state) string {
	r := &s.client.read
	what := modeArgs[r.mode].Title + " from " + omNames[r.om]
	switch r.phase {
	case idle:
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

// answerSays are values of an answer in words.
var answerSays = map[string]string{
	"-": "nothing yet", "FOUND": "found", "KEY_NOT_FOUND": "key not found", blocked: "none, its bucket was locked",
	faultNames[notLeader]: "not the leader", faultNames[notReady]: "not ready, retry", faultNames[readFailed]: "the read failed, retry",
}

// answerCells are what the last read brought for each key, and for a listing.
func (m *model) answerCells(s *state) []engine.Cell {
	r := &s.client.read
	value := func(w int8) string {
		switch r.phase {
		case rejected:
			return faultNames[r.why]
		case answered:
			if r.isBlocked(w) {
				return blocked
			}
			if i := m.place(&s.ring[r.om], w); i > 0 && i <= r.found {
				return "FOUND"
			}
			return "KEY_NOT_FOUND"
		}
		return "-"
	}
	var cells []engine.Cell
	listed := 0
	for w := int8(1); w <= m.early+m.late; w++ {
		c := engine.Cell{Key: "w" + strconv.Itoa(int(w)), Label: fmt.Sprintf("answer about key w%d", w), Value: value(w), Says: answerSays[value(w)], Pinned: true}
		if c.Value == "FOUND" {
			listed++
		}
		cells = append(cells, c)
	}
	size := "-"
	switch r.phase {
	case rejected:
		size = faultNames[r.why]
	case answered:
		size = strconv.Itoa(listed) // in the buckets that are not locked
		if r.isBlocked(1) && r.isBlocked(2) {
			size = blocked
		}
	}
	return append(cells, engine.Cell{Key: "list", Label: "number of keys", Value: size, Says: answerSays[size]})
}
