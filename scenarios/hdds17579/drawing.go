package hdds17579

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/ozone/raft"
	"interleave/engine/scene"
)

// drawScene returns the scene of a state: the client above the OMs of the ring.
func (m *model) drawScene(s *state, c scene.Context) scene.Scene {
	nodes := []scene.Node{m.drawClient(s, c)}
	for x := range int8(oms) {
		if m.members.Has(x) {
			nodes = append(nodes, m.drawOM(s, x, c))
		}
	}
	return scene.Scene{Nodes: nodes, Outlook: m.sceneCaption(s)}
}

// isStaleRead reports whether a property about the freshness of reads is violated.
func isStaleRead(c scene.Context) bool {
	return slices.ContainsFunc(c.Broken, func(property string) bool { return strings.HasPrefix(property, "fresh-") && property != "fresh-answer" })
}

func (m *model) drawClient(s *state, c scene.Context) scene.Node {
	node := scene.Node{Key: "client", Size: scene.Outside, Places: []scene.Place{m.drawWrites(s, c)}}
	if m.hasReads() {
		node.Places = append(node.Places, m.drawRead(s, c))
	}
	return node
}

// drawWrites shows the acknowledged writes. If the client's last write is not acknowledged, it shows that write
// instead, and lists the acknowledged writes in the hint.
//
// The item stands only for the writes that were sent, so that "w1 OK" is never taken for an answer to w2.
func (m *model) drawWrites(s *state, c scene.Context) scene.Place {
	place := scene.Place{Title: "Writes", Shape: scene.Value, Essential: true, Recalls: true}
	item := scene.Item{Text: "none", Cells: []string{"client/acked"}, Flag: m.writesFlag(c)}
	acknowledged := ""
	last := ""
	if writes := m.acknowledgedWrites(s); writes != nil {
		acknowledged = writeList(writes) + " OK"
		item.Text = acknowledged
	}
	for w := int8(1); w <= m.maxWrites(); w++ {
		cell := "client/write/" + strconv.Itoa(int(w))
		result := m.writeResult(s, w)
		if result == notSent && m.wasInSomeLog(c, w) {
			result = noAnswer
		}
		if result == notSent {
			place.Cells = append(place.Cells, cell)
			continue
		}
		item.Cells = append(item.Cells, cell)
		last = ""
		if result != "OK" {
			last = writeName(w) + " " + result
		}
	}
	if last != "" {
		item.Text = last
		place.Hint = acknowledged
	}
	if m.writesNeedBucket {
		item.Cells = append(item.Cells, "client/layout")
	}
	if s.client.builtForOldLayout {
		place.Hint = item.Text
		item.Text = "old bucket layout"
	}
	place.Items = []scene.Item{item}
	return place
}

// writesFlag marks a write that was admitted too early. A write that does not need the bucket still succeeds, so
// it is not marked if the run also has a real failure.
func (m *model) writesFlag(c scene.Context) scene.Flag {
	hasOtherFailure := isStaleRead(c) || c.IsBroken("service-gate", "service-run", "becomes-ready", "read-answered")
	if hasOtherFailure && !m.writesNeedBucket {
		return scene.NoFlag
	}
	return scene.Harm.If(c.IsBroken("write-admission"))
}

// wasInSomeLog reports whether a log had a write at an earlier step. A state forgets a write that a new leader has
// overwritten in every log.
func (m *model) wasInSomeLog(c scene.Context, w int8) bool {
	for step := 0; step < c.Step && c.StateAt != nil; step++ {
		if earlier := c.StateAt(step).(state); m.indexInAnyLog(&earlier, w) > 0 {
			return true
		}
	}
	return false
}

func (m *model) drawRead(s *state, c scene.Context) scene.Place {
	item := scene.Item{Cells: []string{"client/read", "client/acked"}, Flag: scene.Harm.If(isStaleRead(c) || c.IsBroken("read-answered"))}
	for w := int8(1); w <= m.maxWrites(); w++ {
		item.Cells = append(item.Cells, "client/answer/"+writeName(w))
	}
	if r := &s.client.read; r.isOpen() || r.phase == rejected {
		item.Look = scene.Blocked
	}
	place := scene.Place{Title: "Read", Shape: scene.Value, Essential: true}
	item.Text, place.Hint = m.readResult(s)
	if w := m.writeAckedAfterRead(s); w > 0 {
		item.Text = "sent before " + writeName(w) + "’s OK"
		place.Hint = "on " + omNames[s.client.read.om]
	}
	place.Items = []scene.Item{item}
	place.Ticked = item.Text == keysFound
	return place
}

// writeAckedAfterRead returns the first write that the read has missed, if the state proves that the read was sent
// before that write was acknowledged. Otherwise it returns 0.
//
// The state does not say when a read was sent. But a read that misses an earlier write is stale, unless it is exempt.
func (m *model) writeAckedAfterRead(s *state) int8 {
	r := &s.client.read
	if r.phase != answered || r.isStale() {
		return 0
	}
	if r.lockedBuckets != 0 || m.mayHaveBeenExempt(s, r) {
		return 0
	}
	_, missed, _ := m.lookupKeys(s, r)
	if missed == nil {
		return 0
	}
	return missed[0]
}

// mayHaveBeenExempt reports whether a follower or a deposed leader may have answered a read from its own state: see
// indexOwedOnArrival. The OM's role may have changed since.
func (m *model) mayHaveBeenExempt(s *state, r *read) bool {
	answersLocally := func(status om.Status) bool {
		return m.readOptions.Route(&m.versions[r.om], r.mode, status) == om.Local
	}
	if !slices.ContainsFunc([]om.Status{om.NotLeader, om.LeaderNotReady, om.LeaderReady}, answersLocally) {
		return false
	}
	if r.om != s.leader() {
		return true
	}
	switch s.ring[r.om].Term {
	case 1: // it has always led
		return false
	case 2: // it may have been a follower, but no other leader can have deposed it
		return answersLocally(om.NotLeader)
	}
	return true
}

const keysFound = "found"

// readResult returns the result of the client's read, and the OM or the keys that the result is about. For an
// answered read, it names the acknowledged keys that are missing, or else the keys that were found.
func (m *model) readResult(s *state) (result, about string) {
	r := &s.client.read
	where := "on " + omNames[r.om]
	switch r.phase {
	case noRead:
		return "none", ""
	case rejected:
		return answerWords[exceptionNames[r.rejection]], ""
	case inRatis:
		return "in Ratis", where
	case awaitsStartup:
		return "waits for the leader", where
	case awaitsReadIndex:
		return fmt.Sprintf("waits for index %d", r.readIndex), where
	}
	switch found, missed, locked := m.lookupKeys(s, r); {
	case missed != nil:
		return "KEY_NOT_FOUND", writeList(missed)
	case found != nil:
		return keysFound, writeList(found)
	case locked != nil:
		return "blocked by the lock", writeList(locked)
	}
	return "no keys yet", where
}

// sceneCaption says what a leader that is not ready waits for, and whether the last read was fresh.
func (m *model) sceneCaption(s *state) string {
	l := s.leader()
	r := &s.client.read
	found, missed, locked := m.lookupKeys(s, r)
	hasMissedWrite := r.phase == answered && missed != nil
	if hasMissedWrite && r.om != l && !r.isStale() && m.mayLag(s, r) {
		return fmt.Sprintf("The read on %s has missed a write. Such a read may lag, except on the current leader.", omNames[r.om])
	}
	if l < 0 {
		return ""
	}
	o, n := s.omAndLog(l)
	if m.leaderStatus(s, l) == om.LeaderNotReady {
		var lacks string
		switch {
		case o.Handed < n.StartIndex() && !o.Calling:
			lacks = "reached the startup entry of its term"
		case !o.CaughtUp(n):
			lacks = "applied the writes of earlier terms"
		case o.Flushed < lastEarlierWrite(n):
			lacks = "flushed the writes of earlier terms"
		default:
			return ""
		}
		return fmt.Sprintf("%s is not ready: it has not %s.", omNames[l], lacks)
	}
	if r.phase == answered && found != nil && missed == nil && locked == nil {
		return fmt.Sprintf("The read on %s has found every acknowledged write.", omNames[r.om])
	}
	return ""
}

// mayLag reports whether a read need not be linearizable, or its OM answers it from its own state.
func (m *model) mayLag(s *state, r *read) bool {
	return !m.readOptions.Linearizable || m.readOptions.Route(&m.versions[r.om], r.mode, m.leaderStatus(s, r.om)) == om.Local
}

// compareApplied compares the writes that the OMs have applied. An OM that only votes applies none, and
// does not count.
func (m *model) compareApplied(s *state) engine.Reason {
	ahead, behind := om1, om1
	for x := range int8(oms) {
		if !m.applying.Has(x) {
			continue
		}
		if s.oms[x].Executed > s.oms[ahead].Executed {
			ahead = x
		}
		if s.oms[x].Executed < s.oms[behind].Executed {
			behind = x
		}
	}
	if ahead == behind {
		return engine.Reason{}
	}
	applied := func(x int8) int { return s.ring[x].Between(0, s.oms[x].Executed) }
	if applied(behind) == 0 {
		return engine.Because("{0:om} has applied {1|write|writes}, {2:om} none", int(ahead), applied(ahead), int(behind))
	}
	return engine.Because("{0:om} has applied {1|write|writes}, {2:om} only {3}", int(ahead), applied(ahead), int(behind), applied(behind))
}

// Each constant is appended to the message of a violated property, and names the cells to highlight. Argument {0}
// of that message is the OM. For a stale read, argument {1} comes from answerCellsIndex.
const (
	highlightStatus               = " @ {0:om}/status"
	highlightStatusAndExecuted    = highlightStatus + " {0:om}/executed"
	highlightStatusAndFlushed     = highlightStatus + " {0:om}/flushed"
	highlightStatusAndLastApplied = highlightStatus + " {0:om}/applied"
	highlightService              = " @ {0:om}/service"
	highlightSecondWrite          = " @ client/write/2"
	highlightLayout               = " @ client/layout"
	highlightRead                 = " @ client/read"
	highlightMissedAnswers        = " @ {1:answers} {0:om}/executed"
)

// answerCellsIndex returns where answerCellKeys has the cells of the writes that a read has missed.
func answerCellsIndex(r *read, missed writeSet) int {
	first, last := missed.bounds()
	index := first*raft.MaxLog + last
	if r.lockedBuckets != 0 {
		index += raft.MaxLog * raft.MaxLog
	}
	return index
}

// answerCellKeys has the cell keys for each range of writes, so that a finding can highlight the answers for a range
// with a single number. The cells for the writes i to k are at index i*raft.MaxLog + k. The second half of the list
// has the same ranges, but only with the writes that go to the same bucket as write i.
var answerCellKeys = func() []string {
	const half = raft.MaxLog * raft.MaxLog
	all := make([]string, 2*half)
	for stride := 1; stride <= 2; stride++ {
		for i := 1; i < raft.MaxLog; i++ {
			cells := ""
			for k := i; k < raft.MaxLog; k += stride {
				cells += fmt.Sprintf("client/answer/w%d ", k)
				all[(stride-1)*half+i*raft.MaxLog+k] = cells
			}
		}
	}
	return all
}()
