package om

// Version lists the mechanisms in which the versions of an OM's code differ.
type Version struct {
	// CountsMarkers makes the check of DeleteBucket take a delete marker in the
	// snapshotInfo cache for a snapshot
	// (OMBucketDeleteRequest.bucketContainsSnapshotInCache, unpatched).
	CountsMarkers bool
	// ReadsRawRows makes the check count every RocksDB row of the bucket as a snapshot, even if the cache has a
	// delete marker for that row (OMBucketDeleteRequest.bucketContainsSnapshotInTable).
	ReadsRawRows bool
	// AwaitFlushes is the number of flush notifications that DeleteBucket waits for when the cache has only delete
	// markers for its bucket. With 0 it never waits. The patch waits for 2 (OzoneManager.awaitDoubleBufferFlush).
	AwaitFlushes int8
	// IDsFromDB makes the flush of CreateSnapshot resolve the volume's and the
	// bucket's id from RocksDB and not through the table caches.
	IDsFromDB bool
}

// Rules holds what stays the same while an OM runs.
type Rules struct {
	Number  int8 // 1 is om1
	Log     Log
	Split   Split
	Version Version
}

// A snapshotCheck is the branch in which DeleteBucket's search for a snapshot of its bucket ends.
type snapshotCheck int8

const (
	noSnapshot snapshotCheck = iota
	liveInCache
	markerInCache
	rowInTable
	mustAwaitFlush // the search goes on in Resume
)

func (c snapshotCheck) isFound() bool { return c != noSnapshot && c != mustAwaitFlush }

// bucketContainsSnapshot is OMBucketDeleteRequest.bucketContainsSnapshot in the version of r. It has
// the bug of HDDS-17458, and its patch.
func (o *OM) bucketContainsSnapshot(r *Rules, bucket int8) snapshotCheck {
	snapshots := r.Log.snapshotsOf(bucket)
	hasValue, hasMarker := o.findSnapshotsInCache(snapshots)
	switch {
	case hasValue:
		return liveInCache
	case hasMarker && r.Version.CountsMarkers: // the bug: the marker stays until this OM evicts it
		return markerInCache
	case hasMarker && r.Version.AwaitFlushes > 0: // the patch
		return mustAwaitFlush
	case o.hasSnapshotInTable(snapshots, r.Version.ReadsRawRows): // the bug, too: the row stays until this OM flushes
		return rowInTable
	}
	return noSnapshot
}

// findSnapshotsInCache reports whether the snapshotInfoTable cache has a value for one of the
// snapshots, and whether it has a delete marker for one.
func (o *OM) findSnapshotsInCache(snapshots [MaxKeys]bool) (hasValue, hasMarker bool) {
	for s, isOfBucket := range snapshots {
		if isOfBucket {
			hasValue = hasValue || o.Snapshot.Cache[s].Live()
			hasMarker = hasMarker || o.Snapshot.Cache[s].Marker()
		}
	}
	return hasValue, hasMarker
}

// hasSnapshotInTable reports whether RocksDB has a row for one of the snapshots. Unless ignoresCache
// is set, a delete marker in the cache hides its row.
func (o *OM) hasSnapshotInTable(snapshots [MaxKeys]bool, ignoresCache bool) bool {
	for s, isOfBucket := range snapshots {
		if !isOfBucket || o.Snapshot.DB[s] == None {
			continue
		}
		if ignoresCache || !o.Snapshot.Cache[s].Marker() {
			return true
		}
	}
	return false
}

// snapshotsOf reports for each snapshot whether the log creates it in the bucket. Ozone selects them
// by the key prefix /volume/bucket/ of the snapshotInfoTable.
func (l Log) snapshotsOf(bucket int8) (of [MaxKeys]bool) {
	for _, e := range l {
		if e.Op == CreateSnapshot && e.Bucket == bucket {
			of[e.Snapshot] = true
		}
	}
	return of
}
