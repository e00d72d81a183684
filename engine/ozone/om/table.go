package om

// A Row is the value of a key in RocksDB or in a table cache.
type Row int8

// The values of a row. Which of them apply depends on the table. A snapshot is Active or Deleted, and a bucket
// or a key is Present. The row of a volume is its usedNamespace plus one (see volumeRow).
const (
	None         Row = 0
	Present      Row = 1
	Active       Row = 1
	Deleted      Row = 2
	deleteMarker Row = -1 // a cached null value: the key is deleted
)

// Cached is the entry of a table cache for one key. The zero value is no entry.
type Cached struct {
	Row   Row
	Epoch int8 // index of the log entry that wrote it; 0: loaded from RocksDB
}

// Live reports whether the cache has a value for the key.
func (c Cached) Live() bool { return c.Row > None }

// Marker reports whether the cache has a delete marker for the key.
func (c Cached) Marker() bool { return c.Row == deleteMarker }

// Table is one table of an OM: its cache and its RocksDB column family.
type Table struct {
	Cache [MaxKeys]Cached
	DB    [MaxKeys]Row
}

// put writes a value to the cache with an epoch.
func (t *Table) put(key int8, row Row, epoch int8) { t.Cache[key] = Cached{row, epoch} }

// putMarker writes a delete marker to the cache.
func (t *Table) putMarker(key, epoch int8) { t.Cache[key] = Cached{deleteMarker, epoch} }

// getPartial looks a key up in a table with a PARTIAL cache. A cached value or delete marker decides,
// and otherwise RocksDB does (TypedTable.get).
func (t *Table) getPartial(key int8) Row {
	switch c := t.Cache[key]; {
	case c.Live():
		return c.Row
	case c.Marker():
		return None
	}
	return t.DB[key]
}

// getFull looks a key up in a table with a FULL cache, which holds every key. Without a cached value
// the key does not exist, whatever RocksDB has.
func (t *Table) getFull(key int8) Row {
	if c := t.Cache[key]; c.Live() {
		return c.Row
	}
	return None
}

// fillCache fills a FULL cache from RocksDB, as an OM does when it starts.
func (t *Table) fillCache() {
	for k, row := range t.DB {
		t.Cache[k] = Cached{Row: row}
	}
}

// clearCache empties a PARTIAL cache.
func (t *Table) clearCache() { t.Cache = [MaxKeys]Cached{} }

// evict removes the cache entries whose epoch is in from..to. It returns the epoch of the last entry that it
// removed, or 0. A key that a later log entry has overwritten has a later epoch, so it stays
// (PartialTableCache.evictCache).
func (t *Table) evict(from, to int8) (removed int8) {
	for k, c := range t.Cache {
		if c.Epoch >= from && c.Epoch <= to && c.Row != None {
			t.Cache[k] = Cached{}
			removed = c.Epoch
		}
	}
	return removed
}

// volumeRow returns the row of a volume with the given usedNamespace.
func volumeRow(used int8) Row { return Row(used + 1) }

// usedNamespace is the inverse of volumeRow.
func usedNamespace(r Row) int8 { return int8(r) - 1 }
