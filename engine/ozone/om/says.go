package om

import (
	"fmt"
	"slices"
)

// Says returns the entry in plain words, such as "delete bucket b".
func (e Entry) Says() string {
	snapshot := Snapshots[e.Snapshot]
	bucket := Buckets[e.Bucket]
	switch e.Op {
	case CreateSnapshot:
		return "create snapshot " + snapshot
	case DeleteSnapshot:
		return "delete snapshot " + snapshot
	case SnapshotPurge:
		return "purge snapshot " + snapshot
	case CreateBucket:
		return "create bucket " + bucket
	case DeleteVolume:
		return "delete the volume"
	case CreateKey:
		return "create key k in bucket " + bucket
	}
	return "delete bucket " + bucket
}

// hasDuplicate reports whether the log has the same request more than once.
func (l Log) hasDuplicate(e Entry) bool {
	first := slices.Index(l, e)
	return slices.Contains(l[first+1:], e)
}

// responseLabel returns the label of the answer to entry i. It includes the number of the entry if the
// log has the same request twice.
func (l Log) responseLabel(i int8) string {
	if l.hasDuplicate(l.At(i)) {
		return fmt.Sprintf("response to %s, entry %d", l.At(i).Op, i)
	}
	return "response to " + l.At(i).String()
}

// markerText is a delete marker in words.
const markerText = "delete marker"

func cachedSnapshotText(c Cached) string {
	if c.Marker() {
		return markerText
	}
	return snapshotRowText(c.Row)
}

// snapshotRowText describes the row of a snapshot.
func snapshotRowText(r Row) string {
	switch r {
	case Active:
		return "exists"
	case Deleted:
		return "deleted, not purged"
	}
	return "no entry"
}

// bucketRowText describes the row of a bucket, on an OM that has come through the given entry.
func (l Log) bucketRowText(bucket int8, r Row, through int8) string {
	if r > None {
		return "exists"
	}
	for i, e := range l {
		if e.Bucket == bucket && e.Op != DeleteVolume {
			if e.Op == CreateBucket && int8(i) >= through {
				return "not created yet"
			}
			break
		}
	}
	return "deleted"
}

func keyRowText(r Row) string {
	if r > None {
		return "exists"
	}
	return "no entry"
}

// missingVolumeText returns "no volume" for the value of a volume that does not exist, and otherwise
// "".
func missingVolumeText(value string) string {
	if value[0] >= '0' && value[0] <= '9' {
		return ""
	}
	return "no volume"
}

func answerText(value string) string {
	switch value {
	case "-":
		return "none yet"
	case "WAITING":
		return "waiting"
	}
	return ""
}

func (p Process) describe() string {
	return [...]string{"running", "down", "terminated"}[p]
}
