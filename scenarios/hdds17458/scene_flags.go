package hdds17458

import (
	"fmt"
	"slices"

	"interleave/engine/ozone/om"
	"interleave/engine/scene"
)

// A flagFunc sets the flag of the items on an OM's node whose first cell is cell.
type flagFunc func(flag scene.Flag, cell string)

// markViolation highlights in the node of OM k the items that show the harm and the cause of each
// rule that c lists as broken. It changes the items in place.
func (m *model) markViolation(node scene.Node, s *state, k int, c scene.Context) {
	mark := func(flag scene.Flag, cell string) {
		for _, place := range node.Places {
			for i, item := range place.Items {
				if slices.Index(item.Cells, node.Key+"/"+cell) == 0 {
					place.Items[i].Flag = flag
				}
			}
		}
	}
	o, r := &s.oms[k], &m.rules[k]
	if c.IsBroken("agreement", "log-function", "no-false-delete") {
		m.markWrongResponses(mark, o, r)
	}
	if c.IsBroken("state-agreement") && m.keepsBucket(s, k) {
		// The harm has reached the disk, and the refusal is what has led to it.
		mark(scene.Harm, "bucket/b")
		for _, i := range m.deletes {
			if m.refusesWrongly(o, i) {
				mark(scene.Cause, answerCellKey(i))
			}
		}
	}
	if c.IsBroken("no-termination") && o.Process == om.Terminated {
		m.markTermination(mark, o, r)
	}
	if c.IsBroken("progress") && o.Process == om.Up {
		m.markStall(mark, o)
	}
}

func answerCellKey(i int) string { return fmt.Sprintf("answer/%d", i) }

// refusesWrongly reports whether o has answered log entry i with CONTAINS_SNAPSHOT, although the log
// implies another answer.
func (m *model) refusesWrongly(o *om.OM, i int) bool {
	return o.Answers[i] == om.ContainsSnapshot && m.expected[i] != om.ContainsSnapshot
}

// markWrongResponses calls mark to flag as harm each answer of o that the log does not imply. For a
// wrong refusal it flags as the cause the delete marker or the row that o mistook for a snapshot, if
// that still exists.
func (m *model) markWrongResponses(mark flagFunc, o *om.OM, r *om.Rules) {
	for i := 1; i <= len(m.log); i++ {
		if o.Answers[i] != om.NoAnswer && o.Answers[i] != m.expected[i] {
			mark(scene.Harm, answerCellKey(i))
		}
		switch {
		case !m.refusesWrongly(o, i):
		case r.Version.CountsMarkers && o.Snapshot.Cache[0].Marker():
			mark(scene.Cause, "snapshot-info-cache/s1")
		case o.Snapshot.DB[0] != om.None:
			mark(scene.Cause, "snapshot-info/s1")
		}
	}
}

// keepsBucket reports whether OM k has bucket b in RocksDB, while another OM that has flushed the
// same entries does not.
func (m *model) keepsBucket(s *state, k int) bool {
	o := &s.oms[k]
	return o.Bucket.DB[om.BucketB] != om.None && slices.ContainsFunc(s.oms[:m.omCount], func(other om.OM) bool {
		return other.Flushed == o.Flushed && other.Bucket.DB[om.BucketB] == om.None
	})
}

// markTermination calls mark to flag as harm the CreateSnapshot whose flush terminated o, and as the
// cause the row, in the cache or in RocksDB, in which that flush did not find its bucket.
func (m *model) markTermination(mark flagFunc, o *om.OM, r *om.Rules) {
	from, to := o.Head(r)
	for i := from; i <= to; i++ {
		if e := m.log.At(i); e.Op == om.CreateSnapshot {
			table := "bucket-cache/"
			if r.Version.IDsFromDB {
				table = "bucket/"
			}
			mark(scene.Harm, fmt.Sprintf("log/%d", i))
			mark(scene.Cause, table+om.Buckets[e.Bucket])
			return
		}
	}
}

// markStall calls mark to flag as harm each DeleteBucket that o has not answered, and as the cause
// its flush thread, if that is paused.
func (m *model) markStall(mark flagFunc, o *om.OM) {
	for _, i := range m.deletes {
		if o.Answers[i] == om.NoAnswer {
			mark(scene.Harm, answerCellKey(i))
		}
	}
	if o.Paused {
		mark(scene.Cause, "buffer/paused")
	}
}
