package hdds16092

import (
	"cmp"
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/scene"
)

// drawScene draws the three OMs. One that cannot be stopped flushes at once, so it shows only its log,
// its RocksDB and its response.
func (m *model) drawScene(s *state, c scene.Context) scene.Scene {
	drawing := scene.Scene{Outlook: m.outlookText(s)}
	var disputed int8
	for x := range s.oms {
		disputed = cmp.Or(disputed, m.firstWrongResponse(&s.oms[x]))
	}
	for x := range int8(omCount) {
		v := omScene{model: m, o: &s.oms[x], x: x, d: om.Drawing(omArgs[x].Name), c: c, disputed: disputed}
		drawing.Nodes = append(drawing.Nodes, v.drawNode())
	}
	return drawing
}

// omScene draws one OM in one state.
type omScene struct {
	*model
	o *replica
	x int8
	d om.Drawing
	c scene.Context

	disputed int8 // an entry to which some OM has responded wrongly, or 0
}

func (s omScene) drawNode() scene.Node {
	node := scene.Node{Key: string(s.d), Role: s.roleText()}
	switch s.o.phase {
	case down:
		node.Condition = scene.Stopped
		if s.setup.Is("crash", "on") {
			node.Condition = "down" // the state does not say whether it has crashed or shut down
		}
	case terminated:
		node.Condition = scene.Terminated
	}
	row := []scene.Place{s.logPlace(), s.responsePlace()}
	folded := s.storagePlaces()
	if s.canStop(s.x) {
		row = slices.Insert(row, 1, s.indexPlaces()...)
	} else {
		node.Size = scene.Narrow
		folded = append([]scene.Place{s.dbPlace()}, s.deletedTablePlaces()...)
	}
	for i := range row {
		row[i].Placement = scene.InRow
	}
	node.Places = append(row, folded...)
	return node
}

func (s omScene) roleText() string {
	switch {
	case s.o.phase == stopping:
		return "STOPPING"
	case s.isUpgraded(s.o, s.x):
		return "RESTARTED WITH THE FIX"
	case s.o.phase == up && s.o.hasStopped:
		return "RESTARTED"
	}
	return ""
}

// logPlace draws the Raft log. An entry that is flushed beyond the transaction index is the defect.
func (s omScene) logPlace() scene.Place {
	var entries []scene.Item
	for i := int8(1); i <= s.lastEntry(); i++ {
		r := s.requests[i-1]
		name := opNames[r.op]
		if r.op == conf {
			name = "startup"
		}
		entry := s.d.LogEntry(i, name, scene.Plain)
		switch {
		case r.op == conf && i <= s.o.Handed, r.op != conf && i <= s.o.Rows:
			entry.Look = scene.Flushed
		case r.op != conf && i <= s.o.Executed:
			entry.Look = scene.Applied
		}
		entry.Flag = scene.Harm.If(s.c.IsBroken("progress") && !s.c.IsBroken("no-termination") && s.o.phase == up && i == s.o.Handed+1)
		entries = append(entries, entry)
	}
	index := s.d.Mark("transaction index", "Transaction index", s.o.Index, "index")
	index.Flag = s.indexFlag()
	log := s.d.Log(entries, s.d.Mark("flushed", "Flush", s.o.Rows, "rows"), index)
	log.Data = s.raftLog.LogData(s.lastEntry(),
		scene.Progress{Index: int(max(s.o.Handed, s.o.Rows)), Behind: "applied fewer", Volatile: true},
		scene.Progress{Index: int(s.o.Rows), Behind: "flushed fewer"},
		scene.Progress{Index: s.coveredTransaction(), Behind: "a lower index"})
	return log
}

// indexFlag returns the flag of a wrong transaction index. At first the index is itself the failure. Once a low
// index has made the OM terminate or respond wrongly, it is flagged as the cause.
func (s omScene) indexFlag() scene.Flag {
	switch {
	case s.c.IsBroken("index-true") && s.raftLog.Transaction(s.o.Index) > s.o.Rows:
		return scene.Harm
	case !s.c.IsBroken("index-covers") || !s.o.isIndexTooLow():
		return scene.NoFlag
	case s.o.phase == terminated || s.c.IsBroken("agreement") && s.firstWrongResponse(s.o) > 0:
		return scene.Cause
	}
	return scene.Harm
}

// storagePlaces draws the places that a key passes through: the cache, the double buffer and RocksDB.
func (s omScene) storagePlaces() []scene.Place {
	cache := s.d.LoseCache(s.d.Cache(s.keyItems(&s.o.cache, false)...), !s.o.isRunning())
	cache.Data = &scene.Data{
		Kind:     scene.Store,
		Content:  scene.Contents(cache.Items),
		Position: int(max(s.o.Executed, s.o.Rows)),
		Volatile: true,
	}
	db := s.dbPlace()
	buffer := s.d.Buffer("buffer", s.bufferedEntries(s.o))
	cache.Essential = true
	buffer.Essential = true
	db.Essential = true
	cache.Flows = true
	buffer.Flows = true
	buffer.Span = scene.Columns / 3
	cache.Heads = s.keyHeads()
	return append([]scene.Place{cache, buffer, db}, s.deletedTablePlaces()...)
}

func (s omScene) dbPlace() scene.Place {
	db := s.d.DB(s.keyItems(&s.o.db, true)...)
	db.Data = s.storedData(db)
	db.Heads = s.keyHeads()
	return db
}

// storedData returns the data of a table in RocksDB.
func (s omScene) storedData(table scene.Place) *scene.Data {
	return &scene.Data{Kind: scene.Store, Content: scene.Contents(table.Items), Position: int(s.o.Rows)}
}

// coveredTransaction returns the last transaction that the transaction index covers. It ignores CONF entries,
// because only a snapshot moves the index onto them. Otherwise an OM that has taken no snapshot would seem to lag.
func (s omScene) coveredTransaction() int { return int(s.raftLog.Transaction(s.o.Index)) }

// indexPlaces draws the places that an index passes through: memory, a Ratis snapshot and RocksDB.
func (s omScene) indexPlaces() []scene.Place {
	o := s.o
	applied := scene.Item{
		ID:    s.d.ID("index", "applied"),
		Text:  indexText(o.Applied),
		Sub:   "in memory",
		Look:  scene.Memory,
		Cells: s.d.Cells("applied", "state"),
	}
	if !o.isRunning() {
		applied.Text = "–"
		applied.Sub = "not running"
		applied.Look = scene.Absent
	}
	applied.Flag = scene.Cause.If(s.indexFlag() == scene.Harm && o.Applied < o.Flushed)
	taken := scene.Item{Text: "–", Sub: "none", Look: scene.Absent, Cells: s.d.Cells("snapshot")}
	switch {
	case o.Taking && o.Read == om.Kept:
		taken.Sub = "writes nothing"
		taken.Look = scene.Plain
	case o.Taking:
		taken.ID = s.d.ID("index", "read")
		taken.From = applied.ID
		taken.Text = indexText(o.Read)
		taken.Sub = "was read"
		taken.Look = scene.Blocked
	}
	stored := scene.Item{ID: s.d.ID("index", indexText(o.Index)), From: s.d.ID("index", "read"), Text: indexText(o.Index), Sub: "in RocksDB",
		Look: scene.Disk, Flag: s.indexFlag(), Cells: s.d.Cells("index")}
	place := func(title string, item scene.Item, flows bool) scene.Place {
		return scene.Place{Title: title, Term: title, Span: scene.Columns / 3, Flows: flows, Essential: true, Items: []scene.Item{item}}
	}
	index := place("Transaction index", stored, false)
	index.Main = stored.Flag == scene.Cause // the row that it misses is only involved
	snapshot := place("Ratis snapshot", taken, true)
	snapshot.Compare = scene.CompareNever
	inMemory := place("Applied index", applied, true)
	inMemory.Data = &scene.Data{Kind: scene.Counters, Counts: []int{int(o.Applied)}, Volatile: true}
	index.Data = &scene.Data{Kind: scene.Counters, Counts: []int{s.coveredTransaction()}}
	return []scene.Place{inMemory, snapshot, index}
}

func (s omScene) namesKey(k int) bool {
	return slices.ContainsFunc(s.requests, func(r request) bool { return r.op == renameKey || r.op != conf && int(r.key) == k })
}

func (s omScene) keyHeads() (heads []string) {
	for k, name := range keyNames {
		if s.namesKey(k) {
			heads = append(heads, "key "+name)
		}
	}
	return heads
}

// keyItems draws the keys that the log names, as RocksDB has them or as a lookup finds them.
func (s omScene) keyItems(t *tables, isDB bool) []scene.Item {
	table := "key-cache/"
	look := scene.Memory
	if isDB {
		table = "key/"
		look = scene.Disk
	}
	var items []scene.Item
	for k, name := range keyNames {
		if !s.namesKey(k) {
			continue
		}
		item := scene.Item{
			Text:  "key " + name,
			Sub:   "absent",
			Look:  scene.Absent,
			Cells: s.d.Cells(table+name, table+name+"-update", table+"open"),
		}
		switch row := t.keyTable[k]; {
		case row.blocks != noBlocks:
			item.Sub = "updateID " + indexText(row.updateID)
			item.Term = "UpdateID"
			item.Look = look
			isReadable := isDB || s.o.isRunning()
			if isReadable && (s.setup.Is("log", "replace") || s.setup.Is("log", "publish")) {
				item.Text = blockNames[row.blocks] + " blocks"
			}
		case t.openKeyTable[k]:
			item.Sub = "open"
			item.Look = look
		}
		if isDB {
			item.Flag = s.keyFlag(k)
		}
		items = append(items, item)
	}
	return items
}

// keyFlag marks a row that the log does not imply, or one that is too new for a repeated entry.
func (s omScene) keyFlag(k int) scene.Flag {
	row := s.o.db.keyTable[k]
	if s.c.IsBroken("state-agreement") && s.hasFlushedLog(s.o) && row.blocks != s.expected.keyTable[k].blocks {
		return scene.Harm
	}
	return scene.Cause.If(s.c.IsBroken("no-termination") && s.o.phase == terminated && row.rejectsUpdateID(s.o.Index+1))
}

// deletedTablePlaces draws the deletedTable, or nothing if the log deletes no key.
func (s omScene) deletedTablePlaces() []scene.Place {
	if !slices.ContainsFunc(s.requests, func(r request) bool { return r.op == deleteKey }) {
		return nil
	}
	deletedTable := s.o.db.deletedTable
	item := scene.Item{Text: "none", Look: scene.Absent, Cells: s.d.Cells("deleted")}
	if !deletedTable.isEmpty() {
		item.Text = deletedTableText(deletedTable)
		item.Look = scene.Disk
	}
	item.Flag = scene.Harm.If(s.c.IsBroken("blocks-kept", "state-agreement") && !deletedTable.isSubsetOf(s.expected.deletedTable))
	place := scene.ValuePlace("To be deleted", item)
	place.Data = s.storedData(place)
	place.Essential = s.canStop(s.x)
	place.Span = scene.Columns / 2
	return []scene.Place{place}
}

// deletedTableText names the blocks of a deletedTable that is not empty.
func deletedTableText(table blockSet) string {
	switch {
	case !table.has(newBlocks):
		return "old blocks"
	case !table.has(oldBlocks):
		return "new blocks"
	}
	return "old and new"
}

// firstWrongResponse returns the first entry to which the OM has given a wrong response, or 0. The right response is
// what results from applying each entry of the log exactly once.
func (m *model) firstWrongResponse(o *replica) int8 {
	once := m.initial
	for i := int8(1); i <= m.lastEntry(); i++ {
		due := once.execute(i, m.requests[i-1])
		a := o.answers[i]
		if a != noAnswer && a != due {
			return i
		}
	}
	return 0
}

// responsePlace draws the OM's last response. If an OM has responded wrongly, all show that entry.
func (s omScene) responsePlace() scene.Place {
	stray := s.firstWrongResponse(s.o)
	shown := cmp.Or(stray, s.disputed, s.lastEntry())
	for shown > 0 && s.o.answers[shown] == noAnswer {
		shown--
	}
	item := scene.Item{Text: "none yet", Look: scene.Absent, Cells: s.d.Cells("state")}
	if shown > 0 {
		item.Text = fmt.Sprintf("entry %d: %s", shown, answerNames[s.o.answers[shown]])
		item.Look = scene.Plain
		item.Cells = append(item.Cells, s.d.Cells("answer/"+indexText(shown))...)
	}
	item.Flag = scene.Harm.If(s.c.IsBroken("agreement") && stray > 0)
	if s.o.phase == terminated {
		item.Text = "IllegalArgumentException"
		item.Look = scene.Plain
		item.Flag = scene.Harm.If(s.c.IsBroken("no-termination"))
	}
	place := scene.ValuePlace("Result", item)
	place.Essential = true
	place.Data = s.responseData()
	return place
}

// responseData has the response to each request. An OM that has terminated shows its exception instead.
func (s omScene) responseData() *scene.Data {
	data := &scene.Data{Unknown: s.o.phase == terminated}
	for i, r := range s.requests {
		if r.op == conf {
			continue
		}
		if a := s.o.answers[i+1]; a == noAnswer {
			data.Content = append(data.Content, "")
		} else {
			data.Content = append(data.Content, answerNames[a])
			data.Position++
		}
	}
	return data
}

// outlookText returns a sentence on the first OM that is between a flush and the advance of its
// applied index, or has restarted well. It returns "" if there is none.
func (m *model) outlookText(s *state) string {
	for x := range s.oms {
		o := &s.oms[x]
		name := omArgs[x].Name
		switch {
		case o.Applied < o.Flushed:
			return fmt.Sprintf("%s has transaction index %d in RocksDB, but its applied index in memory is still %d.", name, o.Index, o.Applied)
		case o.hasStopped && o.phase == up && o.Taken >= o.Rows && m.everyOMFlushesLog(s).Well():
			return fmt.Sprintf("%s is up again. Its transaction index %d covers all that it has flushed, so it has no entry to repeat.", name, o.Index)
		}
	}
	return ""
}

// compareReplicas compares each OM with om1: how far it has applied and flushed, and its rows. The
// transaction indexes may differ by a CONF entry, which has no rows.
func (m *model) compareReplicas(s *state) engine.Reason {
	first := &s.oms[0]
	for x := 1; x < omCount; x++ {
		switch o := &s.oms[x]; {
		case o.Handed != first.Handed:
			return engine.Because("om1 has applied {1|entry|entries}, om{0} has applied {2}", x+1, int(first.Handed), int(o.Handed))
		case o.Rows != first.Rows:
			return engine.Because("om1 has flushed {1|entry|entries}, om{0} has flushed {2}", x+1, int(first.Rows), int(o.Rows))
		case o.db != first.db:
			return engine.Because("om1 and om{0} have different rows in RocksDB", x+1)
		}
	}
	return engine.Reason{}
}
