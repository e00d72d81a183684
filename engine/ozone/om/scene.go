package om

import (
	"fmt"
	"slices"
	"strconv"

	"interleave/engine/scene"
)

// The titles of the places that only an [OM] has.
const (
	PlaceFlushing = "Flushing"
	PlaceEvict    = "To evict"
)

// LogPlace draws the Raft log with the applied and flushed marks. last is the last entry that is in
// the log. With brief, requests get short names that say which snapshot or bucket they are about.
func (o *OM) LogPlace(r *Rules, last int8, brief bool) scene.Place {
	d := Drawing(r.Name())
	var entries []scene.Item
	for _, i := range indexRange(1, int8(len(r.Log))) {
		e := r.Log.At(i)
		entry := d.LogEntry(i, e.Op.String(), o.entryLook(i, last))
		if brief {
			entry.Sub = e.shortName()
		}
		entry.Cells = append(entry.Cells, "log/"+entry.Text)
		entries = append(entries, entry)
	}
	return d.Log(entries, d.Mark("applied", "Apply", o.Applied, "applied"), d.Mark("flushed", "Flush", o.Flushed, "flushed"))
}

func (o *OM) entryLook(i, last int8) scene.Look {
	switch {
	case i <= o.Flushed:
		return scene.Flushed
	case i <= o.Applied:
		return scene.Applied
	case o.Waiting && i == o.Applied+1:
		return scene.Blocked
	case i > last:
		return scene.Absent
	}
	return scene.Plain
}

// shortName returns the request in a few letters: "purge s1".
func (e Entry) shortName() string {
	snapshot := Snapshots[e.Snapshot]
	bucket := Buckets[e.Bucket]
	return [...]string{
		CreateSnapshot: "create " + snapshot,
		DeleteSnapshot: "delete " + snapshot,
		SnapshotPurge:  "purge " + snapshot,
		DeleteBucket:   "delete " + bucket,
		CreateBucket:   "create " + bucket,
		DeleteVolume:   "delete v",
		CreateKey:      "create k",
	}[e.Op]
}

// QueuePlaces draws, side by side, the three queues that an applied entry passes: the two halves of
// the double buffer, and the flushed entries that the cache has yet to evict.
func (o *OM) QueuePlaces(r *Rules, rows int) []scene.Place {
	d := Drawing(r.Name())
	look := scene.Memory
	hint := ""
	if why := o.flushBlockedLabel(r); why != "" {
		look = scene.Blocked
		hint = why
	}
	flushing := d.Queue(PlaceFlushing, "Flush", "buffer/ready", look, indexRange(o.Flushed+1, o.Swapped))
	flushing.Hint = hint
	flushing.Cells = append(flushing.Cells, d.Cells("buffer/paused", "reader", "state")...)
	places := []scene.Place{
		d.Buffer("buffer/current", indexRange(o.Swapped+1, o.Applied)),
		flushing,
		d.Queue(PlaceEvict, "Eviction", "evict-queue", scene.Disk, indexRange(o.Evicted+1, o.Flushed)),
	}
	for i := range places {
		places[i].Span = scene.Columns / len(places)
		places[i].Rows = rows
		places[i].Flows = i < len(places)-1
	}
	return places
}

// flushBlockedLabel returns a word for why the flush thread does not go on, such as "paused", or ""
// if it can.
func (o *OM) flushBlockedLabel(r *Rules) string {
	switch {
	case o.Process == Terminated:
		return "failed"
	case o.Paused && o.Swapped == o.Flushed:
		return "paused"
	case o.Swapped > o.Flushed && !o.BlocksFlush(r).Well():
		return "blocked"
	}
	return ""
}

// TablePlaces draws the table cache and RocksDB. Both have the same slots: the snapshots and buckets
// that the log names, and the volume and the key if a request is about them.
func (o *OM) TablePlaces(r *Rules) (cache, db scene.Place) {
	d := Drawing(r.Name())
	cache, db = d.Cache(), d.DB()
	add := func(key tableKey, t *Table, position int) {
		cache.Items = append(cache.Items, key.cacheItem(d, t.Cache[position]))
		db.Items = append(db.Items, key.dbItem(d, t.DB[position]))
	}
	for s, name := range Snapshots {
		if r.Log.hasSnapshotRequest(CreateSnapshot, int8(s)) {
			text := "snapshot" // the name is left out where it is not needed, since a phone has no room for it
			if r.Log.hasSnapshotRequest(CreateSnapshot, 1) {
				text += " " + name
			}
			add(tableKey{text, "snapshot-info", name, snapshotRowLabel}, &o.Snapshot, s)
		}
	}
	for b, name := range Buckets {
		if b == BucketB || r.Log.mentionsBucket(int8(b)) {
			add(tableKey{"bucket " + name, "bucket", name, presentRowLabel}, &o.Bucket, b)
		}
	}
	if slices.ContainsFunc(r.Log, func(e Entry) bool { return e.Op == DeleteVolume }) {
		add(tableKey{"volume v", "volume", "used-namespace", volumeRowLabel}, &o.Volume, 0)
	}
	if r.Log.hasSnapshotRequest(CreateKey, 0) {
		add(tableKey{"key k", "key", "k", presentRowLabel}, &o.Key, 0)
	}
	return d.LoseCache(cache, o.Process == Down), db
}

// tableKey is a key that has a slot in the cache and one in RocksDB.
type tableKey struct {
	text        string // "bucket b"
	table, cell string // the parts of the key of its cell
	describe    func(Row) string
}

func (k tableKey) cacheItem(d Drawing, c Cached) scene.Item {
	item := scene.Item{Text: k.text, Cells: d.Cells(k.table + "-cache/" + k.cell)}
	switch {
	case c.Live():
		item.Sub = k.describe(c.Row)
		item.Look = scene.Memory
	case c.Marker():
		item.Sub = markerText
		item.Term = "Delete marker"
		item.Look = scene.Deleted
	default:
		item.Sub = "not cached"
		item.Look = scene.Absent
	}
	return item
}

func (k tableKey) dbItem(d Drawing, row Row) scene.Item {
	item := scene.Item{Text: k.text, Sub: "no row", Look: scene.Absent, Cells: d.Cells(k.table + "/" + k.cell)}
	if row != None {
		item.Sub = k.describe(row)
		item.Look = scene.Disk
	}
	return item
}

func snapshotRowLabel(r Row) string {
	if r == Deleted {
		return "awaits purge"
	}
	return "active"
}

func presentRowLabel(Row) string { return "exists" }

func volumeRowLabel(r Row) string { return countText(int(usedNamespace(r)), "bucket", "buckets") }

func countText(n int, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return strconv.Itoa(n) + " " + many
}

// ResponsePlace draws what the OM has returned for entry i, or that it waits inside that entry.
func (o *OM) ResponsePlace(r *Rules, i int8) scene.Place {
	d := Drawing(r.Name())
	e := r.Log.At(i)
	item := scene.Item{Text: o.Answers[i].String(), Cells: d.Cells("answer/" + strconv.Itoa(int(i)))}
	switch {
	case o.Waiting && i == o.Applied+1:
		item.Text = "waits for " + countText(int(o.ToGo), "flush", "flushes")
		item.Look = scene.Blocked
		if o.ToGo == 0 {
			item.Text = "wait is over"
		}
		item.Cells = append(item.Cells, d.Cells("wait")...)
	case o.Answers[i] == NoAnswer:
		item.Text = "not applied yet"
		item.Look = scene.Absent
	}
	place := scene.ValuePlace(e.Op.String()+" returns", item)
	if r.Log.hasDuplicate(e) {
		place.Title = fmt.Sprintf("Entry %d returns", i)
	}
	if e.Op == DeleteBucket {
		place.Term = "DeleteBucket"
	}
	place.Essential = true
	return place
}

// Condition returns how a node shows the state of the process.
func (p Process) Condition() scene.Condition {
	return [...]scene.Condition{Up: scene.Running, Down: scene.Crashed, Terminated: scene.Terminated}[p]
}
