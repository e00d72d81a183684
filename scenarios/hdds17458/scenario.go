// Package hdds17458 is a model of HDDS-17458: after the last snapshot of a bucket is purged, an
// OM deletes the bucket only if it has flushed the purge. So the replicas differ.
//
// om1 is r1 of the report. It flushes early, and leads at the start. om2 is r2.
//
// The rules are in state.go, actions.go and invariants.go. What one OM does is in package
// [interleave/engine/ozone/om]. The other files describe the report and draw it.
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

// Scenario returns the scenario of HDDS-17458.
func Scenario() *engine.Scenario {
	return kit.Report(files, engine.Scenario{
		ID: "hdds-17458", Issue: "HDDS-17458", Revision: 3,
		System:   systems.Ozone(),
		Area:     "Ozone Manager",
		Standing: engine.Standing{Commit: "376c0bac", Date: "2027-01-02", AsOf: "2027-01-02"},
		Title:    "A deleted bucket comes back",
		Impact:   "One Ozone Manager deletes it, another one keeps it.",
		Goal:     "Make one OM delete the bucket, and another refuse.",
		Premise:  premise,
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
			"The databases diverge: one OM has no bucket, the other has it and a usedNamespace that is one higher. " + repairs,
			"When the OM that kept the bucket becomes the leader, clients see the bucket that they were told is deleted.",
			"Later requests about the bucket's name or its volume can succeed on one OM and fail on the other.",
		},
		Components: []engine.Component{
			{Key: "log", Title: "log"},
			{Key: "om1", Title: "om1"},
			{Key: "om2", Title: "om2"},
			{Key: "om3", Title: "om3"},
			{Key: "client", Title: "client"},
		},
		Switches:   switches(),
		Settings:   scenarioSettings(),
		Setups:     setups(),
		Presets:    presets(),
		Challenges: append(challenges(), walkthroughChallenges()...),
		FirstTask:  firstTask(),
		Questions:  questions(),
		Severity:   severity,
		Releases:   releases,
		Scope:      searchScopeText,
		Safeguards: []engine.Safeguard{{Rule: "no-termination"}}, // the fix that the ticket rejects violates it
		Build:      buildMachine,
		Ending:     newEnding,
		EventKinds: eventKinds,

		CaptionsTellChanges: true,
		TestedLectures:      []string{"diverge"},

		Diffs:    diffs,
		Race:     findRace,
		Bounds:   boundsText,
		Anchors:  []string{om.Anchors()},
		Symptoms: symptoms(),
		LeavesOut: []string{
			"The Raft protocol: the log is fixed and every OM has all of it (with guard=on all of it that the leader has submitted).",
			"The background task that removes delete markers from the FULL caches of buckets and volumes; no lookup of this model tells a marker there from an absent key.",
			"One eviction thread per table: one event evicts a batch from all PARTIAL caches of an OM.",
			"On master, a request that has failed queues no eviction (HDDS-13365). Here it queues one, as in release 2.2.0.",
			"The permits of unflushed transactions: at ozone.om.unflushed.transaction.max.count, 10,000 unless set, Ratis' updater waits for a flush before it hands the next entry to the apply " +
				"thread (OzoneManagerDoubleBuffer.acquireUnFlushedTransactions). No log here comes near it.",
			"Locks. The model assumes that a flush needs no lock that DeleteBucket holds.",
			"Defragmentation of snapshots and its content lock, which can lengthen a flush.",
			"Power loss, and a crash between the parts of one batch: a batch is committed or not.",
			"Roles in a checkpoint install: with install=on even the leader may install the checkpoint of a follower. In Ratis a checkpoint comes from the leader.",
			"Reads from followers, which are off by default.",
		},
	})
}

// boundsText returns the size of a setup, such as "two OMs, four log entries".
func boundsText(setup engine.Setup) string {
	numbers := []string{"no", "one", "two", "three", "four", "five", "six", "seven"}
	log := numbers[len(logForSetup(setup))] + " log entries"
	if len(logForSetup(setup)) == 1 {
		log = "one log entry"
	}
	return map[string]string{"2": "two", "3": "three"}[setup.Get("oms")] + " OMs, " + log
}

// repairs says what ends a divergence. In Ozone 2.2.0 nothing checks the bucket of a DeleteBucket before
// it enters the log: see OMBucketDeleteRequest. No recording shows that, since the driver is given the log.
const repairs = "A checkpoint install repairs the divergence. So should a second DeleteBucket, even if it returns BUCKET_NOT_FOUND, " +
	"provided that the volume still exists and the bucket's name has not been reused (read from the code of 2.2.0, not run)."

// The answers to "How bad is it?" and "Which releases?".
const (
	severity = "The OMs' databases diverge, and no fault is needed: one OM keeps the bucket, and a usedNamespace that is one higher. " +
		"After a leader change, clients can see a bucket that they were told is deleted. " +
		"Later requests succeed on one OM and fail on the other, such as creating the bucket again or deleting its volume. " +
		repairs + " If the leader is the one that refuses, the client's retry makes the OMs agree again once it succeeds."
	releases = "1.4.1, 2.0.0, 2.1.2, 2.2.2 and the branch of 2.3 all have the same check and delete marker (read, not run). " +
		"We reproduced the bug on 2.2.0 and on master. The ticket names no release."
)

// searchScopeText returns which cases a search of a setup covers, such as "two OMs, four log
// entries, every flush finishes, no crash".
func searchScopeText(setup engine.Setup) string {
	return boundsText(setup) + kit.Only(setup.Is("pause", "off"), ", every flush finishes") + kit.Only(setup.Is("crash", "off"), ", no crash")
}

// questions returns the questions that the page about the report offers.
func questions() []engine.Question {
	return []engine.Question{
		{Words: "Can om2 delete the bucket while om1 refuses to?", Ask: "om1/answer/4=CONTAINS_SNAPSHOT om2/answer/4=OK"},
		{Words: "Can the bucket stay in only one RocksDB, after both OMs have flushed everything?", Ask: "om1/flushed=4 om2/flushed=4 bucket/b differs"},
		{
			Words: "With the patch, can the bucket still stay in only one RocksDB?",
			Ask:   "om1/flushed=4 om2/flushed=4 bucket/b differs",
			Setup: "patched",
		},
	}
}
