package om

import (
	"fmt"
	"strconv"
	"strings"

	"interleave/engine"
)

// Panel returns the cells of one OM. last is the last entry that is in the log, and role is LEADER or FOLLOWER.
// The table "what DeleteBucket would find now" is about the bucket watched.
func (o *OM) Panel(r *Rules, last int8, role string, watched int8) engine.Panel {
	name := r.Name()
	return engine.Panel{
		Key: name, Kind: "om", Title: name, Tags: []string{strings.ToLower(role)},
		Tables: []engine.Table{
			o.logStrip(r),
			{Key: "answer", Title: "responses to DeleteBucket", Cells: o.answerCells(r, true)},
			{Key: "check", Title: "what DeleteBucket would find now", Cells: o.snapshotCheckCells(r, watched)},
			{Key: "snapshot-info-cache", Title: "snapshots in the table cache", Cells: o.snapshotCells(r, true)},
			{Key: "snapshot-info", Title: "snapshots in RocksDB", Cells: o.snapshotCells(r, false)},
			{Key: "buffer", Title: "double buffer", Cells: o.bufferCells(r)},
			{Title: "eviction", Cells: []engine.Cell{{
				Key:   "evict-queue",
				Label: "flushed, not yet evicted",
				Value: o.evictQueueValue(),
				List:  true,
			}}},
			{Key: "bucket-cache", Title: "buckets in the table cache", Cells: o.bucketCells(r, true)},
			{Key: "bucket", Title: "buckets in RocksDB", Cells: o.bucketCells(r, false)},
			{Key: "volume-cache", Title: "volume in the table cache", Cells: []engine.Cell{{
				Key:   "used-namespace",
				Label: "usedNamespace in the cache",
				Value: o.cachedVolumeValue(),
				Says:  missingVolumeText(o.cachedVolumeValue()),
			}}},
			{Key: "volume", Title: "volume in RocksDB", Cells: []engine.Cell{{
				Key:    "used-namespace",
				Label:  "usedNamespace in RocksDB",
				Value:  o.storedVolumeValue(),
				Says:   missingVolumeText(o.storedVolumeValue()),
				Pinned: true,
			}}},
			{Key: "key-cache", Title: "key in the table cache", Cells: o.keyCells(r, true)},
			{Key: "key", Title: "key in RocksDB", Cells: o.keyCells(r, false)},
			{Title: "process", Cells: o.processCells(r, last, role)},
			{Key: "answer", Title: "other responses", Cells: o.answerCells(r, false)},
		},
	}
}

// logStrip shows how far each entry has come on this OM.
func (o *OM) logStrip(r *Rules) engine.Table {
	t := engine.Table{Key: "log", Title: "log", Shape: engine.Strip}
	for i := int8(1); int(i) <= len(r.Log); i++ {
		c := engine.Cell{Key: strconv.Itoa(int(i)), Label: fmt.Sprintf("entry %d", i), Value: "-", Says: "not applied"}
		switch {
		case i <= o.Flushed:
			c.Value = "flushed"
			c.Says = ""
			c.Slot = engine.SlotDone
		case i <= o.Applied:
			c.Value = "applied"
			c.Says = "applied, not flushed"
			c.Slot = engine.SlotPart
		case o.Waiting && i == o.Applied+1:
			c.Value = "waiting"
			c.Says = ""
			c.Slot = engine.SlotWaiting
		}
		t.Cells = append(t.Cells, c)
	}
	return t
}

// answerCells returns a cell for the answer to each DeleteBucket if deletes is set. Otherwise it returns a cell for
// the answer to each other request.
func (o *OM) answerCells(r *Rules, deletes bool) []engine.Cell {
	var cells []engine.Cell
	for i := int8(1); int(i) <= len(r.Log); i++ {
		e := r.Log.At(i)
		if (e.Op == DeleteBucket) != deletes {
			continue
		}
		c := engine.Cell{Key: strconv.Itoa(int(i)), Label: r.Log.responseLabel(i), Value: o.Answers[i].String(), Pinned: deletes}
		if o.Waiting && i == o.Applied+1 {
			c.Value = "WAITING"
		}
		c.Says = answerText(c.Value)
		cells = append(cells, c)
	}
	return cells
}

// snapshotCheckCells returns the cells for what DeleteBucket would find now: the two lookups, and what
// this version makes of them.
func (o *OM) snapshotCheckCells(r *Rules, bucket int8) []engine.Cell {
	cache := "-"
	db := "-"
	for s, of := range r.Log.snapshotsOf(bucket) {
		switch c := o.Snapshot.Cache[s]; {
		case of && c.Live():
			cache = "live"
		case of && c.Marker() && cache == "-":
			cache = "marker"
		}
		if of && o.Snapshot.DB[s] != None {
			db = "row"
		}
	}
	cacheText := map[string]string{"-": "none", "marker": markerText, "live": "yes"}[cache]
	dbText := map[string]string{"-": "none", "row": "yes"}[db]
	answer := o.answerIfAppliedNow(r, bucket)
	return []engine.Cell{
		{Key: "cache", Label: "snapshot found in the cache", Value: cache, Says: cacheText, Derived: true},
		{Key: "db", Label: "snapshot found in RocksDB", Value: db, Says: dbText, Derived: true},
		{Key: "answer", Label: "response if applied now", Value: answer, Says: answerText(answer), Derived: true, Ahead: true},
	}
}

// answerIfAppliedNow returns the cell value for what a DeleteBucket would answer in this state.
func (o *OM) answerIfAppliedNow(r *Rules, bucket int8) string {
	found := o.bucketContainsSnapshot(r, bucket)
	switch {
	case o.Process != Up:
		return "-"
	case o.Bucket.getFull(bucket) == None:
		return BucketNotFound.String()
	case found == mustAwaitFlush:
		return "WAITING"
	case found.isFound():
		return ContainsSnapshot.String()
	}
	return OK.String()
}

func (o *OM) snapshotCells(r *Rules, cache bool) []engine.Cell {
	var cells []engine.Cell
	for s, name := range Snapshots {
		if !r.Log.hasSnapshotRequest(CreateSnapshot, int8(s)) {
			continue
		}
		if cache {
			c := o.Snapshot.Cache[s]
			cells = append(cells, engine.Cell{
				Key:   name,
				Label: "snapshot " + name + " in the cache",
				Value: cacheCellValue(c, "active", "deleted"),
				Says:  cachedSnapshotText(c),
			})
			continue
		}
		value := [...]string{engine.Absent, "ACTIVE", "DELETED"}[o.Snapshot.DB[s]]
		cells = append(cells, engine.Cell{
			Key:   name,
			Label: "snapshot " + name + " in RocksDB",
			Value: value,
			Says:  snapshotRowText(o.Snapshot.DB[s]),
		})
	}
	return cells
}

// hasSnapshotRequest reports whether the log has the request op for a snapshot.
func (l Log) hasSnapshotRequest(op Op, snapshot int8) bool {
	for _, e := range l {
		if e.Op == op && e.Snapshot == snapshot {
			return true
		}
	}
	return false
}

// cacheCellValue returns the cell value of a cache entry: "-", "active@1" or "marker@3".
func cacheCellValue(c Cached, values ...string) string {
	switch {
	case c.Live():
		return fmt.Sprintf("%s@%d", values[c.Row-1], c.Epoch)
	case c.Marker():
		return fmt.Sprintf("marker@%d", c.Epoch)
	}
	return "-"
}

func (o *OM) bucketCells(r *Rules, cache bool) []engine.Cell {
	var cells []engine.Cell
	for b, name := range Buckets {
		if b == BucketC && !r.Log.mentionsBucket(BucketC) {
			continue
		}
		if !cache {
			value := [...]string{engine.Absent, "present"}[o.Bucket.DB[b]]
			cells = append(cells, engine.Cell{
				Key:    name,
				Label:  "bucket " + name + " in RocksDB",
				Value:  value,
				Says:   r.Log.bucketRowText(int8(b), o.Bucket.DB[b], o.Flushed),
				Pinned: b == BucketB,
			})
			continue
		}
		c := o.Bucket.Cache[b]
		value := engine.Absent
		switch {
		case c.Live():
			value = "present"
		case c.Marker():
			value = cacheCellValue(c)
		}
		cells = append(cells, engine.Cell{
			Key:   name,
			Label: "bucket " + name + " in the cache",
			Value: value,
			Says:  r.Log.bucketRowText(int8(b), c.Row, o.Applied),
		})
	}
	return cells
}

// mentionsBucket reports whether an entry of the log is about a bucket.
func (l Log) mentionsBucket(bucket int8) bool {
	for _, e := range l {
		if e.Bucket == bucket && e.Op != DeleteVolume {
			return true
		}
	}
	return false
}

func (o *OM) keyCells(r *Rules, cache bool) []engine.Cell {
	if !r.Log.hasSnapshotRequest(CreateKey, 0) {
		return nil
	}
	if cache {
		return []engine.Cell{{
			Key:   "k",
			Label: "key c/k in the cache",
			Value: cacheCellValue(o.Key.Cache[keyK], "present"),
			Says:  keyRowText(o.Key.Cache[keyK].Row),
		}}
	}
	return []engine.Cell{{
		Key:   "k",
		Label: "key c/k in RocksDB",
		Value: [...]string{engine.Absent, "present"}[o.Key.DB[keyK]],
		Says:  keyRowText(o.Key.DB[keyK]),
	}}
}

func (o *OM) cachedVolumeValue() string {
	switch c := o.Volume.Cache[volumeV]; {
	case c.Live():
		return strconv.Itoa(int(usedNamespace(c.Row)))
	case c.Marker():
		return cacheCellValue(c)
	}
	return engine.Absent
}

func (o *OM) storedVolumeValue() string {
	if o.Volume.DB[volumeV] == None {
		return engine.Absent
	}
	return strconv.Itoa(int(usedNamespace(o.Volume.DB[volumeV])))
}

func (o *OM) bufferCells(r *Rules) []engine.Cell {
	var batches []string
	for from := o.Flushed + 1; from <= o.Swapped; {
		to := r.Split.batchEnd(r.Log, from, o.Swapped)
		batches = append(batches, joinIndexes(from, to))
		from = to + 1
	}
	return []engine.Cell{
		{Key: "current", Label: "waits to be flushed", Value: listOrEmptyText(joinIndexes(o.Swapped+1, o.Applied)), List: true},
		{Key: "ready", Label: "is being flushed", Value: listOrEmptyText(strings.Join(batches, " / ")), List: true},
		{Key: "paused", Label: "flush thread is paused", Value: yesOrNo(o.Paused)},
	}
}

func (o *OM) evictQueueValue() string {
	var batches []string
	for from := o.Evicted + 1; from <= o.Flushed; {
		to := o.flushedBatchEnd(from)
		batches = append(batches, joinIndexes(from, to))
		from = to + 1
	}
	return listOrEmptyText(strings.Join(batches, " / "))
}

func (o *OM) processCells(r *Rules, last int8, role string) []engine.Cell {
	wait := "-"
	reader := "-"
	if o.Waiting {
		wait = strconv.Itoa(int(o.ToGo))
	}
	if o.Reader > 0 {
		reader = Snapshots[o.Reader-1]
	}
	begun := o.Applied
	if o.Waiting {
		begun++
	}
	return []engine.Cell{
		{Key: "wait", Label: "flushes to wait for", Value: wait},
		{Key: "state", Label: "process", Value: o.Process.String(), Says: o.Process.describe()},
		{Key: "role", Label: "role", Value: role, Says: strings.ToLower(role)},
		{Key: "applied", Label: "applied", Value: strconv.Itoa(int(o.Applied)), Says: engine.Through(int(o.Applied))},
		{Key: "flushed", Label: "flushed", Value: strconv.Itoa(int(o.Flushed)), Says: engine.Through(int(o.Flushed))},
		{Key: "execution-queue", Label: "entries still to apply", Value: listOrEmptyText(joinIndexes(begun+1, last)), List: true},
		{Key: "reader", Label: "snapshot that a client reads", Value: reader},
	}
}

// joinIndexes lists from..to, joined by spaces.
func joinIndexes(from, to int8) string {
	var all []string
	for i := from; i <= to; i++ {
		all = append(all, strconv.Itoa(int(i)))
	}
	return strings.Join(all, " ")
}

func listOrEmptyText(members string) string {
	if members == "" {
		return "empty"
	}
	return members
}

func yesOrNo(is bool) string {
	if is {
		return "yes"
	}
	return "no"
}
