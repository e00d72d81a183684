package hdds17458

import (
	"fmt"

	"interleave/engine"
	"interleave/scenarios/kit"
)

// versions returns the versions that an OM can run.
func versions() []engine.Option {
	return []engine.Option{
		{Key: "shipped", Title: "unpatched", Note: "a delete marker in the cache counts as a snapshot, and so does a row in RocksDB",
			Leaves: "an OM that has not flushed and evicted the purge refuses, while another one deletes the bucket"},
		{Key: "skip-marker", Title: "let RocksDB decide", Note: "half a fix. A delete marker does not count, but a row in RocksDB still does",
			Closes: "a delete marker that is not evicted yet changes nothing",
			Leaves: "an OM that has not flushed the purge still refuses. One that has not even flushed CreateSnapshot deletes the bucket, and then terminates"},
		{Key: "cache-over-db", Title: "trust the delete marker", Note: "the simple fix that the ticket rejects: skip delete markers, and read the cache before RocksDB. A delete marker then means that the snapshot is gone",
			Closes: "every OM returns what the log implies", Rejected: "it can terminate an OM",
			Leaves: "an OM can delete the bucket before it has flushed CreateSnapshot. That flush then misses the bucket, and the OM terminates"},
		{Key: "cache-over-db-ids", Title: "trust the marker, IDs from RocksDB", Note: "the ticket's fix without a wait. The flush of CreateSnapshot looks up its bucket in RocksDB, not in the cache",
			Closes: "the replicas agree, and no OM terminates",
			Leaves: "it changes more of the snapshot code. Every other bucket lookup during a flush needs a review, and is not in this model"},
		{Key: "wait", Title: "wait for the flush", Note: "the patch. An OM that finds only delete markers waits for its current and its next flush, and then reads RocksDB",
			Closes: "the replicas agree, and no OM terminates",
			Leaves: "while an OM waits, it applies no other entry: normally for milliseconds, but as long as its flush is held up"},
		{Key: "wait-one", Title: "wait for only one flush", Note: "the patch, but it waits for one flush instead of two",
			Leaves: "the flush that ends the wait may have begun before the purge, so RocksDB still has the snapshot"},
	}
}

func switches() []engine.Switch {
	var all []engine.Switch
	for i := 1; i <= maxOMs; i++ {
		name := fmt.Sprintf("om%d", i)
		absent := func(setup engine.Setup) string {
			if i > 2 && !setup.Is("oms", "3") {
				return "there is no " + name + " with oms=2: set oms=3, or leave " + name + " at its default"
			}
			return ""
		}
		all = append(all,
			engine.Switch{Key: name, Component: name, Title: "version", Version: true, Choices: versions(), Absent: absent},
			engine.Switch{Key: name + "-ids", Component: name, Title: "bucket lookup during a flush", Absent: absent, Choices: []engine.Option{
				{Key: "as-version", Title: "as its version does", Note: "when it flushes CreateSnapshot"},
				{Key: "db", Title: "in RocksDB", Note: "when it flushes CreateSnapshot",
					Closes: "no OM terminates", Leaves: "unpatched, the replicas still disagree"},
			}})
	}
	return all
}

func scenarioSettings() []engine.Switch {
	return []engine.Switch{
		{
			Key:   "oms",
			Title: "replicas",
			Choices: []engine.Option{
				{Key: "2", Title: "two", Note: "a leader and a follower apply the log"},
				{Key: "3", Title: "three", Note: "a leader and two followers apply the log"},
			},
		},
		{Key: "log", Title: "requests", Choices: []engine.Option{
			{Key: "purged", Title: "the snapshot is purged", Note: "create, delete and purge a snapshot, then delete the bucket"},
			{Key: "live", Title: "the snapshot exists", Note: "create a snapshot, then delete the bucket"},
			{Key: "deleted", Title: "the snapshot is deleted, not purged", Note: "create and delete a snapshot, then delete the bucket"},
			{Key: "plain", Title: "no snapshot", Note: "only delete the bucket"},
			{Key: "two", Title: "two snapshots, one is purged", Note: "snapshot s2 stays"},
			{Key: "other-bucket", Title: "a snapshot of another bucket", Note: "the purged snapshot is of bucket c. The client deletes bucket b"},
			{Key: "new-bucket", Title: "a new bucket", Note: "the first request creates the bucket"},
			{Key: "loop", Title: "a client that tries again", Note: "it tries to delete the bucket after each of the other requests"},
		}},
		{Key: "entry5", Title: "one more request", Choices: []engine.Option{
			{Key: "none", Title: "none"},
			{Key: "retry", Title: "delete the bucket again", Note: "the client tries again"},
			{Key: "create-bucket", Title: "create the bucket again", Note: "with the same name"},
			{Key: "delete-volume", Title: "delete the volume", Note: "the one that has the bucket"},
			{Key: "other-bucket", Title: "write to another bucket", Note: "a key in bucket c"},
		}},
		kit.OnOff("guard", "purge waits for the leader", "the purge enters the log only after the leader has flushed DeleteSnapshot"),
		{Key: "split", Title: "flushed in a batch of its own", Choices: []engine.Option{
			{Key: "both", Title: "CreateSnapshot and SnapshotPurge", Note: "as today"},
			{Key: "create", Title: "CreateSnapshot", Note: "as before HDDS-11453"},
			{Key: "none", Title: "nothing", Note: "an OM flushes all waiting entries in one batch",
				Leaves: "a lookup in RocksDB does not find a bucket that is created in the same batch"},
		}},
		kit.OnOff("pause", "pauses", "an OM's flush thread may pause, as in the ticket's test"),
		kit.OnOff("reader", "snapshot readers", "a client may read snapshot s1. While it reads, an OM cannot flush the purge"),
		kit.OnOff("crash", "crashes", "an OM may crash and restart"),
		kit.OnOff("leader-change", "leader changes", "another OM may become the leader, and a client may ask it for the bucket"),
		kit.OnOff("install", "checkpoint installs", "an OM may replace its RocksDB with a checkpoint of another OM"),
	}
}
