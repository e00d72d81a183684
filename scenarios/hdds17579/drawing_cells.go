package hdds17579

import (
	"fmt"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/ozone/raft"
	"interleave/scenarios/kit"
)

// panels returns the cells of each OM, and then those of the client.
func (m *model) panels() []engine.PanelView[state] {
	var all []engine.PanelView[state]
	for x := range int8(oms) {
		build := m.omPanel
		if !m.applying.Has(x) {
			build = m.voterPanel
		}
		if m.members.Has(x) {
			all = append(all, engine.PanelView[state]{
				Build: func(s *state, _ engine.Tallies) engine.Panel { return build(s, x) },
				Reads: func(part, s *state) {
					part.ring = s.ring
					part.oms[x] = s.oms[x]
					part.client.acked = s.client.acked
					part.partitioned = s.partitioned
					part.leaderUnknown = s.leaderUnknown
					part.service = s.service
				},
			})
		}
	}
	return append(all, engine.PanelView[state]{Build: m.clientPanel, Reads: func(part, s *state) {
		part.ring = s.ring
		part.client = s.client
	}})
}

// logSlots returns how many entries a log is drawn with.
func (m *model) logSlots() int8 { return min(m.firstTermWrites+m.laterWrites+m.maxTerms, raft.MaxLog) }

func (m *model) omPanel(s *state, x int8) engine.Panel {
	o, n := s.omAndLog(x)
	p := engine.Panel{
		Key: omNames[x], Kind: "om", Title: omNames[x],
		Tables: []engine.Table{
			m.stateStrip(s, x),
			m.logStrip(s, x),
			{Title: "readiness", Cells: m.readyCells(s, x)},
			{Key: "would", Title: "what a read would get now", Cells: m.readPreviewCells(s, x)},
			{Title: "log indexes", Cells: m.appliedCells(s, x)},
			{Title: "apply queue", Cells: []engine.Cell{
				{Key: "execution-queue", Label: "apply queue", Value: kit.List(writeIndexes(n, o.Executed, o.Handed)), List: true, Pinned: true},
				{Key: "stalled", Label: "locked buckets", Value: lockedBucketList(o.lockedBuckets), List: true},
				{Key: "permits", Label: "free permits for unflushed writes", Value: m.freePermits(s, x)},
			}},
			{Key: "buffer", Title: "double buffer", Cells: []engine.Cell{
				{Key: "current", Label: "double buffer", Value: kit.List(writeIndexes(n, o.Swapped, o.Executed)), List: true},
				{Key: "ready", Label: "batch being flushed", Value: kit.List(writeIndexes(n, o.Flushed, o.Swapped)), List: true},
				{Key: "paused", Label: "flushing is paused", Value: kit.YesNo(o.flushPaused)},
			}},
			{Key: "key-cache", Title: "table cache", Cells: m.keyCells(s, x, true)},
			{Key: "key", Title: "RocksDB", Cells: m.keyCells(s, x, false)},
			{Title: "process", Cells: m.processCells(s, x)},
		},
	}
	p.Tags = []string{strings.ToLower(n.Role.String())}
	return p
}

// stateStrip shows how far each entry has come on an OM. A write that is missing under a broken
// bracket is drawn as a hole.
func (m *model) stateStrip(s *state, x int8) engine.Table {
	o, n := s.omAndLog(x)
	t := engine.Table{Key: "state", Title: "entries", Shape: engine.Strip, Brackets: m.progressBrackets(s, x)}
	claimed := int8(0)
	for _, b := range t.Brackets {
		if b.Broken {
			claimed = max(claimed, int8(b.Through))
		}
	}
	for i := int8(1); i <= m.logSlots(); i++ {
		c := engine.Cell{Key: strconv.Itoa(int(i)), Label: m.slotName(s, i), Value: "-"}
		conf := n.At(i).Conf()
		if i > n.Last {
			t.Cells = append(t.Cells, c)
			continue
		}
		switch {
		case i > o.Handed:
			c.Says = "in the log"
		case conf:
			c.Value = "done"
			c.Slot = engine.SlotDone
		case i <= o.Flushed:
			c.Value = "flushed"
			c.Says = ""
			c.Slot = engine.SlotDone
		case i <= o.Executed:
			c.Value = "executed"
			c.Says = "applied, not flushed"
			c.Slot = engine.SlotDone
		case i <= claimed:
			c.Value = "queued"
			c.Says = "not applied"
			c.Slot = engine.SlotHole
		case i == o.Next(n) && m.isApplyBlocked(s, x):
			c.Value = "queued"
			c.Says = "blocked"
			c.Slot = engine.SlotWaiting
		default:
			c.Value = "queued"
			c.Says = "in the apply queue"
			c.Slot = engine.SlotPart
		}
		t.Cells = append(t.Cells, c)
	}
	return t
}

// slotName returns the label of an index, from the entry that the newest log has there.
func (m *model) slotName(s *state, i int8) string {
	switch n := &s.ring[s.ring.Newest()]; {
	case i > n.Last:
		return fmt.Sprintf("entry %d", i)
	case n.At(i).Conf():
		return "startup entry"
	default:
		return m.entryValue(n, i)
	}
}

// progressBrackets returns up to which index an OM claims to be ready or to have applied its log.
// The bracket for the read index is shown only for reads through Ratis, and that for the last
// applied index only if the version looks at it.
func (m *model) progressBrackets(s *state, x int8) []engine.Bracket {
	o, n := s.omAndLog(x)
	var all []engine.Bracket
	if m.leaderStatus(s, x) == om.LeaderReady {
		all = append(all, engine.Bracket{Label: "reports ready", Through: int(n.StartIndex()), Broken: !s.hasAppliedEarlierTerms(x)})
	}
	if m.readOptions.Linearizable {
		level := o.Level(n, m.versions[x].NotifiesInOrder)
		all = append(all, engine.Bracket{Label: "ReadIndex passed", Through: int(level), Broken: n.Transaction(level) > o.Executed})
	}
	if m.versions[x].NeedsTerm || m.versions[x].NeedsIndex {
		all = append(all, engine.Bracket{Label: "last applied index", Through: int(o.Applied), Broken: n.Transaction(o.Applied) > o.Flushed})
	}
	return all
}

// logStrip shows the term and the content of each entry in an OM's log.
func (m *model) logStrip(s *state, x int8) engine.Table {
	n := &s.ring[x]
	t := engine.Table{Key: "log", Title: "log", Shape: engine.Strip}
	for i := int8(1); i <= m.logSlots(); i++ {
		c := engine.Cell{Key: strconv.Itoa(int(i)), Label: fmt.Sprintf("entry %d in the log", i), Value: "-"}
		if i <= n.Last {
			c.Value = fmt.Sprintf("%d %s", n.At(i).Term, m.entryValue(n, i))
			c.Slot = engine.SlotPart
			c.Says = m.slotWords(n, i)
			if i <= n.Commit || !m.applying.Has(x) {
				c.Slot = engine.SlotDone
			}
		}
		t.Cells = append(t.Cells, c)
	}
	return t
}

// slotWords names an entry briefly enough to fit a slot: "w1" or "startup entry".
func (m *model) slotWords(n *raft.Node, i int8) string {
	if n.At(i).Conf() {
		return "startup entry"
	}
	return m.entryValue(n, i)
}

func (m *model) entryValue(n *raft.Node, i int8) string {
	if w := m.writeAt(n, i); w > 0 {
		return "w" + strconv.Itoa(int(w))
	}
	return "CONF"
}

func (m *model) readyCells(s *state, x int8) []engine.Cell {
	o, n := s.omAndLog(x)
	start := "-"
	ratis := "-"
	if n.Role == raft.Leader {
		start = strconv.Itoa(int(n.StartIndex()))
		ratis = kit.YesNo(o.StartupDone(&m.versions[x], n))
	}
	return []engine.Cell{
		{Key: "status", Label: "leader status", Value: m.leaderStatus(s, x).String(), Says: statusWords[m.leaderStatus(s, x)], Pinned: true},
		{Key: "ratis-ready", Label: "Ratis calls it ready", Value: ratis, Derived: true},
		{Key: "start-index", Label: "index of its startup entry", Value: start},
	}
}

// readPreviewCells shows what a read of each mode of the setup would get now.
func (m *model) readPreviewCells(s *state, x int8) []engine.Cell {
	var cells []engine.Cell
	for mode, on := range m.readModes {
		if !on {
			continue
		}
		c := engine.Cell{Key: modeNames[mode], Label: "answer to " + modeArgs[mode].Title + " now", Derived: true, Ahead: true, Pinned: true}
		way := m.readOptions.Route(&m.versions[x], om.Mode(mode), m.leaderStatus(s, x))
		c.Value = way.String()
		c.Says = wayWords[way]
		switch {
		case s.oms[x].down:
			c.Value = "-"
			c.Says = ""
		case way == om.Local:
			c.Value = m.localAnswerValue(s, x)
			c.Says = m.localAnswerWords(s, x)
		case way == om.Ratis:
			c.Value = "through Ratis"
		}
		cells = append(cells, c)
	}
	return cells
}

func (m *model) appliedCells(s *state, x int8) []engine.Cell {
	o, n := s.omAndLog(x)
	indexCell := func(key, label string, i int8) engine.Cell {
		return engine.Cell{Key: key, Label: label, Value: strconv.Itoa(int(i))}
	}
	cells := []engine.Cell{
		indexCell("ratis-applied", "applied index in Ratis", o.Handed),
		indexCell("executed", "last applied write", o.Executed),
		{
			Key:   "applied",
			Label: "last applied index",
			Value: fmt.Sprintf("%d:%d", n.At(o.Applied).Term, o.Applied),
			Says:  fmt.Sprintf("%d, term %d", o.Applied, n.At(o.Applied).Term),
		},
		indexCell("flushed", "last flushed write", o.Flushed),
		indexCell("read-notified", "highest ReadIndex that passes", o.Level(n, m.versions[x].NotifiesInOrder)),
		indexCell("commit", "commit index", n.Commit),
	}
	for i := range cells[:3] {
		cells[i].Pinned = true
	}
	return cells
}

func (m *model) freePermits(s *state, x int8) string {
	if m.flows[x].Permits == 0 {
		return "-"
	}
	return strconv.Itoa(s.oms[x].Free(&m.flows[x], &s.ring[x]))
}

// keyCells shows the keys in the table cache, or else those in RocksDB. The model evicts a key when it
// is flushed.
func (m *model) keyCells(s *state, x int8, cache bool) []engine.Cell {
	o, n := s.omAndLog(x)
	var cells []engine.Cell
	for w := int8(1); w <= m.maxWrites(); w++ {
		i := m.indexOfWrite(n, w)
		name := "w" + strconv.Itoa(int(w))
		c := engine.Cell{Key: name, Label: "key " + name + " in RocksDB", Value: engine.Absent, Says: "no row"}
		switch {
		case cache && i > o.Flushed && i <= o.Executed:
			c.Value = fmt.Sprintf("present@%d", i)
			c.Says = "exists"
		case cache:
			c.Value = "-"
		case i > 0 && i <= o.Flushed:
			c.Value = "present"
			c.Says = "exists"
		}
		if cache {
			c.Label = "key " + name + " in the table cache"
		}
		cells = append(cells, c)
	}
	return cells
}

func (m *model) processCells(s *state, x int8) []engine.Cell {
	o, n := s.omAndLog(x)
	process := "UP"
	link := "up"
	if o.down {
		process = "DOWN"
	}
	if s.partitioned.Has(x) {
		link = "cut"
	}
	service := "-"
	serves := "none"
	if r := &s.service; r.om == newOptionalOM(x) {
		service = fmt.Sprintf("runs on a state through %d", r.sawThrough)
		serves = "running, sees " + viewWords(r.sawThrough)
		if r.done {
			service = fmt.Sprintf("ran on a state through %d", r.sawThrough)
			serves = "done, saw " + viewWords(r.sawThrough)
		}
	}
	cells := []engine.Cell{
		{Key: "role", Label: "role", Value: n.Role.String(), Says: strings.ToLower(n.Role.String())},
		{Key: "term", Label: "term", Value: strconv.Itoa(int(n.Term)), Pinned: true},
		{Key: "calling", Label: "is in notifyLeaderReady", Value: kit.YesNo(o.Calling)},
		{Key: "service", Label: "background service", Value: service, Says: serves},
		{Key: "state", Label: "process", Value: process, Says: map[string]string{"UP": "running", "DOWN": "down"}[process]},
		{Key: "link", Label: "connection", Value: link, Says: map[string]string{"up": "connected", "cut": "partitioned"}[link]},
	}
	if m.usesReadIndex {
		leader := "none"
		if l := m.knownLeader(s, x); l >= 0 {
			leader = omNames[l]
		}
		cells = append(cells, engine.Cell{Key: "leader", Label: "its leader", Value: leader})
	}
	return cells
}

func (m *model) voterPanel(s *state, x int8) engine.Panel {
	log := m.logStrip(s, x)
	log.Shape = engine.Rows // it stands beside no other log
	return engine.Panel{
		Key: omNames[x], Kind: "voter", Title: omNames[x], Tags: []string{"voter"},
		Tables: []engine.Table{log, {Title: "process", Cells: m.processCells(s, x)[:2]}},
	}
}

func lockedBucketList(locked bucketSet) string {
	var names []string
	for b, name := range bucketNames {
		if locked.has(int8(b)) {
			names = append(names, name)
		}
	}
	return kit.List(strings.Join(names, " "))
}
