package main

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/scenarios/hdds17458"
)

// The events of om1 in the setup of the report, without and with the patch.
var (
	om1Events        = []string{"a1", "s1", "f1", "e1"}
	patchedOM1Events = []string{"a1", "s1", "f1", "e1", "i1", "r1"}
)

// bothLagEvents is a run in which both OMs apply DeleteBucket before they flush the purge, and then flush
// everything. It includes the events of the patch's wait, which only a patched om1 can take.
const bothLagEvents = "a1.a1.a1.a1.a2.a2.a2.a2.s1.f1.f1.f1.i1.r1.s1.f1.s2.f2.f2.f2.f2"

func hdds17458Report() *report {
	r := &report{
		scenario: hdds17458.Scenario(), defaultLiveRuns: []string{"report", "patched"},
		fixes: []string{"wait", "skip-marker", "cache-over-db", "cache-over-db-ids"},
		skippedPresets: map[string]string{
			"visible-again": "the OMs have no leader",
			"install":       "the OMs have no Ratis server",
			"no-split":      "Ozone always splits a batch at CreateSnapshot",
		},
		mayTry:       func(_ *walker, c engine.CandidateEvent) bool { return c.Event.Component == "om1" },
		driverInputs: flushDriverInputs, normalizeCells: normalizeFlushCells,
		mustRead: []string{"om1/answer/4", "om2/answer/4", "om1/bucket/b", "om2/snapshot-info-cache/s1", "om2/snapshot-info/s1", "om2/flushed"},
		known: []knownDifference{{
			reason: "on master, as at the ticket's commit, Ozone queues no cache eviction for a request that has failed (HDDS-13365). " +
				"The model queues one, as release 2.2.0 does. No other value differs.",
			isOnlyOnMaster: true,
			matches:        lacksOnlyFailedEvictions,
			isTemporary:    func(difference) bool { return true },
		}},
		real: "each OM's state machine, double buffer, table caches, snapshot manager and RocksDB. The bug showed as in the ticket, on master and on 2.2.0.",
		fixed: aboutHooks + "With the patch the OMs agreed, but not if only om1 had it. A reader of the snapshot held DeleteBucket up, and so did a pause with entries to flush. " +
			"The fix that the ticket rejects terminated the OM. With the IDs from RocksDB it did not.",
		mocked: "Ratis and the rest of the OM. The log is given, so no OM really leads.",
		notRun: "the wait for only one flush, leader changes and checkpoint installs. While DeleteBucket waits, the driver hands over no later entry, so no run shows that later writes wait.",
	}
	return r.withSuites(
		&suite{planRuns: planFlushRuns, code: onMaster},
		&suite{planRuns: planPatchedFlushRuns, code: onMaster, isPatched: true},
		&suite{planRuns: planFlushRuns},
		&suite{planRuns: planPatchedFlushRuns, isPatched: true},
	)
}

// planFlushRuns plans the presets of HDDS-17458, runs that cover om1's states, handwritten runs and
// random runs, without a fix.
func planFlushRuns(s *suite, dice *rand.Rand) []run {
	all := append(s.planPresets(), s.planCoveringRuns("cover", "", om1Events)...)
	all = append(all,
		s.planEvents("both-lag", "", strings.Replace(bothLagEvents, ".i1.r1.s1", "", 1)),
		s.planEvents("purge-rewrites-next", "log=two", "a1.a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.f1.e1"),
		s.planEvents("flush-in-pause", "pause=on", "a1.s1.p1.f1.a1.s1.u1.p1.s1.u1.s1.f1"),
		s.planEvents("reader", "reader=on", "or1.a1.s1.f1.or1.a1.a1.s1.f1.f1.a1.cr1.f1.or1"))
	for i := range 32 {
		words := drawRandomSetup(dice, "log=purged|live|deleted|plain|two|other-bucket|new-bucket|loop entry5=none|retry|create-bucket|delete-volume|other-bucket")
		all = append(all, s.planRandomRun(fmt.Sprint("random-", i+1), words+" pause=on reader=on crash=on", 36, dice, map[string]float64{
			"apply":        3,
			"swap":         2,
			"flush":        3,
			"evict":        2,
			"pause":        0.4,
			"unpause":      1,
			"open-reader":  2,
			"close-reader": 0.5,
			"crash":        0.1,
			"restart":      1,
		}))
	}
	return all
}

func planPatchedFlushRuns(s *suite, dice *rand.Rand) []run {
	all := append(s.planPresets(),
		s.planPatchedPreset("report", ".i2.r2"), s.planPatchedPreset("catch-up", ".s2.f2.f2.f2.i2.r2"), s.planPatchedPreset("reverse", ".i1.r1"),
		s.planPresetVariant("patched-om1", "report", "om1=wait", ""), s.planPresetVariant("patched-om2", "patched", "om1=shipped", ""),
		s.planEvents("both-lag-mixed", "patched-om1", bothLagEvents),
		s.planEvents("idle-in-pause", "wait-paused", "a1.a1.a1.s1.f1.f1.f1.p1.a1.i1.r1"),
		s.planEvents("naive-restart", "cache-over-db crash=on", "a1.a1.a1.a1.s1.f1.rs1.a1.a1.a1.a1.s1.f1.rs1.a1.s1.f1.a1.a1.a1.s1.f1.f1.f1"))
	all = append(all, s.planCoveringRuns("cover", "patched", patchedOM1Events)...)
	for i := range 24 {
		words := drawRandomSetup(dice, "om1=wait|wait|wait|wait|cache-over-db|cache-over-db-ids|skip-marker log=purged|purged|purged|two|other-bucket|new-bucket|loop|loop "+
			"entry5=none|retry|create-bucket|delete-volume|other-bucket")
		all = append(all, s.planRandomRun(fmt.Sprint("random-", i+1), words+" pause=on reader=on crash=on", 36, dice, map[string]float64{
			"apply":        6,
			"swap":         2,
			"flush":        3,
			"evict":        1,
			"pause":        0.3,
			"unpause":      1,
			"open-reader":  2,
			"close-reader": 0.5,
			"crash":        0.1,
			"restart":      1,
			"idle":         2,
			"resume":       2,
		}))
	}
	return all
}

// lacksOnlyFailedEvictions reports whether Ozone's eviction queue is the model's without the requests that have
// failed. A queue such as "1 / 2 3" lists the entries of each batch.
func lacksOnlyFailedEvictions(d difference) bool {
	om, ok := strings.CutSuffix(d.key, "/evict-queue")
	if !ok {
		return false
	}
	hasFailed := func(entry string) bool { return d.cells[om+"/answer/"+entry] != "OK" }
	var batches []string
	for batch := range strings.SplitSeq(d.model, " / ") {
		entries := slices.DeleteFunc(strings.Fields(batch), hasFailed)
		batches = append(batches, cmp.Or(strings.Join(entries, " "), "empty"))
	}
	return d.ozone == strings.Join(batches, " / ")
}

// flushDriverInputs returns the entries of the log, and the buckets that exist at the start.
func flushDriverInputs(u engine.Setup) map[string]string {
	u, _ = u.With(engine.Assignment{Key: "guard", Choice: "off"}) // With the guard, the initial state hides a part of the log.
	start := newWalker(nil, u).modelCells()
	var entries []string
	for i := 1; start[fmt.Sprint("log/", i)] != ""; i++ {
		entries = append(entries, start[fmt.Sprint("log/", i)])
	}
	buckets := ""
	for _, b := range []string{"b", "c"} {
		if start["om1/bucket/"+b] == "present" {
			buckets += b
		}
	}
	return map[string]string{"entries": strings.Join(entries, ","), "buckets": buckets}
}

// normalizeFlushCells adds the cells that a setup does not show, with their empty values. It also converts
// the results of DeleteBucket's lookups to "true" or "false", as the driver reports them.
func normalizeFlushCells(c cells) {
	for _, om := range []string{"om1/", "om2/"} {
		for key, empty := range map[string]string{
			"snapshot-info-cache/s1": "-", "snapshot-info/s1": "absent", "snapshot-info-cache/s2": "-", "snapshot-info/s2": "absent",
			"bucket-cache/c": "absent", "bucket/c": "absent", "key-cache/k": "-", "key/k": "absent",
		} {
			if c[om+key] == "" {
				c[om+key] = empty
			}
		}
		c[om+"check/cache"] = fmt.Sprint(c[om+"check/cache"] != "-")
		c[om+"check/db"] = fmt.Sprint(c[om+"check/db"] != "-")
		answer, ok := map[string]string{"OK": "false", "CONTAINS_SNAPSHOT": "true"}[c[om+"check/answer"]]
		c[om+"check/answer"] = answer
		if !ok { // Without the bucket, DeleteBucket does not look.
			c[om+"check/answer"] = unknownValue
		}
	}
}
