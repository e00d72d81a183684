// Package hdds17458 is a model of HDDS-17458: after the last snapshot of a bucket is purged, an
// OM deletes the bucket only if it has flushed the purge. So the replicas differ.
//
// om1 is r1 of the report. It flushes early, and leads at the start. om2 is r2.
package hdds17458

import (
	"embed"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/systems"
	"interleave/scenarios/kit"
)

//go:embed *.txt stories
var files embed.FS

// Scenario is the report as data.
func Scenario() *engine.Scenario {
	return kit.Report(files, engine.Scenario{
		ID: "hdds-17458", Issue: "HDDS-17458", Revision: 2,
		System:   systems.Ozone(),
		Area:     "Ozone Manager",
		Standing: engine.Standing{Commit: "78d5650c", Date: "2026-08-23"},
		Title:    "A deleted bucket comes back",
		Impact:   "One Ozone Manager deletes it, another one keeps it.",
		Rests:    []string{"10", "18"},
		Mechanic: "DeleteBucket looks for snapshots of its bucket in a cache and in RocksDB, and both lookups depend on how far this OM has flushed. " +
			"Flushing is local to each OM and no part of the log. An OM that has flushed and evicted the purge of the last snapshot deletes the bucket, " +
			"one that has not answers CONTAINS_SNAPSHOT.",
		Trigger: []string{
			"The last snapshot of a bucket is deleted, and then purged.",
			"One OM has flushed the purge and evicted its delete marker. Another OM has not.",
			"Both apply a client's DeleteBucket.",
		},
		Effects: []string{
			"The databases stay apart for good: one OM has no bucket, the other has it and a usedNamespace that is one higher. Only a checkpoint install ends that, unless the leader was the one that refused and the client tries again.",
			"When the OM that kept the bucket becomes the leader, clients see the bucket that they were told is deleted.",
			"Later requests about the bucket's name or its volume succeed on one OM and fail on the other.",
		},
		Components: []engine.Component{
			{Key: "log", Title: "log"},
			{Key: "om1", Title: "om1"},
			{Key: "om2", Title: "om2"},
			{Key: "om3", Title: "om3"},
			{Key: "client", Title: "client"},
		},
		Switches:   switches(),
		Settings:   settings(),
		Setups:     setups(),
		Presets:    presets(),
		Challenges: challenges(),
		Questions:  questions(),
		Severity:   severity,
		Releases:   releases,
		Scope:      scope,
		Safeguards: []engine.Safeguard{{Rule: "no-termination"}}, // which the fix that the report rejects breaks
		Build:      machine,
		Ending:     ending,
		EventKinds: eventKinds,
		Bounds:     bounds,
		Anchors:    []string{om.Anchors()},
		Symptoms:   symptoms(),
		LeavesOut: []string{
			"The Raft protocol: the log is fixed and every OM has all of it (with guard=on all of it that the leader has submitted).",
			"The background task that removes delete markers from the FULL caches of buckets and volumes; no lookup tells a marker there from an absent key.",
			"One eviction thread per table: one event evicts a batch from all PARTIAL caches of an OM.",
			"The permits of unflushed transactions: at ozone.om.unflushed.transaction.max.count, 10,000 unless set, Ratis' updater waits for a flush before it hands the next entry to the apply " +
				"thread (OzoneManagerDoubleBuffer.acquireUnFlushedTransactions). No log here comes near it.",
			"Locks: the apply thread takes them in order, and no lock that DeleteBucket holds was found in the flush path.",
			"Defragmentation of snapshots and its content lock, which can lengthen a flush.",
			"Power loss, and a crash between the parts of one batch: a batch is committed or not.",
		},
	})
}

// bounds returns the size of a setup in words.
func bounds(u engine.Setup) string {
	numbers := []string{"no", "one", "two", "three", "four", "five", "six", "seven"}
	log := numbers[len(logOf(u))] + " log entries"
	if len(logOf(u)) == 1 {
		log = "one log entry"
	}
	return map[string]string{"2": "two", "3": "three"}[u.Get("oms")] + " OMs, " + log
}
