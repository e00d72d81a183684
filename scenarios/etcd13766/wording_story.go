package etcd13766

import (
	"fmt"

	"interleave/engine"
	"interleave/scenarios/kit"
)

const premise = "An etcd member writes Raft entries to its database, and commits them to disk in batches. After a crash it skips all entries up to its stored “consistent index”. " +
	"Each entry must take effect exactly once."

// synopsis returns the words for the story of a failure, or of a run that has avoided it.
func (n narrator) synopsis(at engine.Moment) (words engine.Synopsis) {
	if at.Harm < 0 {
		return n.goodSynopsis(at)
	}
	if at.Rule == "all-committed" {
		at.Rule = "no-skip"
	} // only a skipped key stays missing
	i, e := n.culpritEntry(at)
	if i < 0 {
		return words
	}
	switch name := members[i].Name; at.Rule {
	case "no-skip":
		words = engine.Synopsis{Outcome: name + " loses a write", Failure: fmt.Sprintf("%s skips entry %d, whose write it lacks", name, e+1),
			Impact: fmt.Sprintf("%s goes on serving clients without key %s, which Raft has committed.", name, keys[e])}
	case "no-repeat":
		words = engine.Synopsis{Outcome: name + " repeats a write", Failure: fmt.Sprintf("%s writes entry %d a second time", name, e+1),
			Impact: "Clients of " + name + " see a revision, the count of writes, that is too high."}
	default:
		words = engine.Synopsis{Outcome: "wrong index on disk", Failure: fmt.Sprintf("%s’s index on disk is wrong about entry %d", name, e+1),
			Impact: "If " + name + " crashes now, it skips or repeats a write."}
	}
	const assumption = "A restart assumes that the index on disk matches the data. But "
	words.Why = map[tearKind]string{
		byEarlyIndex:      assumption + "the index rises before the write takes the database (backend) lock, so a commit can come in between.",
		byLateIndex:       assumption + "this version raises the index after the write has unlocked, so a commit can come in between.",
		byBoth:            assumption + "a defragmentation committed the write before this version raised the index.",
		byDefragmentation: assumption + "a defragmentation commits the writes without the index, until etcd 3.5.6.",
	}[n.tearCause(at)]
	words.Patch = "raise the index under the same lock as the write."
	if cause := n.tearCause(at); cause == byBoth || cause == byDefragmentation {
		words.Patch += " That does not cover a defragmentation."
	}
	return words
}

func (n narrator) goodSynopsis(at engine.Moment) (words engine.Synopsis) {
	words.Outcome = kit.Only(n.isRestored(at), "each key written once")
	if at.Acts < 0 {
		return words
	}
	name := at.Trace.Event(at.Acts).Component
	switch v := n.versions[kit.IndexOf(members, name)]; {
	case kit.Happens(at.Trace, at.Acts, "defragment"):
		words.Patch = kit.Only(v.defragStoresIndex, name+"’s defragmentation stored the index together with the writes.")
	case v.raisesIndex == underLock:
		words.Patch = name + " raised its index only together with a write, so its commit stored an index that matched the data."
	}
	return words
}

// describeStoredIndex names the index on a member's disk, and an entry about which it is wrong.
func describeStoredIndex(r *member) string {
	index := fmt.Sprint("index ", r.disk.consistentIndex)
	for e := range keys {
		switch {
		case r.isIndexAhead(e):
			return fmt.Sprintf("%s, without entry %d", index, e+1)
		case r.isIndexBehind(e):
			return fmt.Sprintf("entry %d, but only %s", e+1, index)
		}
	}
	return index + kit.Only(r.disk.consistentIndex > 0, " and its data")
}
