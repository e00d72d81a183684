package om

import (
	"fmt"
	"slices"
)

// Says is the entry in plain words: "delete bucket b".
func (e Entry) Says() string {
	snapshot, bucket := Snapshots[e.Snapshot], Buckets[e.Bucket]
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

// repeats reports whether the log has the same request more than once.
func (l Log) repeats(e Entry) bool {
	first := slices.Index(l, e)
	return slices.Contains(l[first+1:], e)
}

// asked is the label of the answer to entry i. It has the number of the entry where
// the log has the same request again.
func (l Log) asked(i int8) string {
	if l.repeats(l.At(i)) {
		return fmt.Sprintf("response to %s, entry %d", l.At(i).Op, i)
	}
	return "response to " + l.At(i).String()
}

// markerSays is a delete marker in words.
const markerSays = "delete marker"

func snapshotSays(c Cached) string {
	if c.Marker() {
		return markerSays
	}
	return rowSays(c.Row)
}

// rowSays is the row of a snapshot in words.
func rowSays(r Row) string {
	switch r {
	case Active:
		return "exists"
	case Deleted:
		return "deleted, not purged"
	}
	return "no entry"
}

// bucketSays is the row of a bucket in words, on an OM that has come through an entry.
func (l Log) bucketSays(bucket int8, r Row, through int8) string {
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

func keySays(r Row) string {
	if r > None {
		return "exists"
	}
	return "no entry"
}

// volumeSays is a count of buckets in words, where there is none to show.
func volumeSays(value string) string {
	if value[0] >= '0' && value[0] <= '9' {
		return ""
	}
	return "no volume"
}

func answerSays(value string) string {
	switch value {
	case "-":
		return "none yet"
	case "WAITING":
		return "waiting"
	}
	return ""
}

func (p Process) says() string {
	return [...]string{"running", "down", "terminated"}[p]
}
