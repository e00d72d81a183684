package main

import (
	"fmt"
	"math/rand/v2"
	"strings"

	"interleave/engine"
	"interleave/scenarios/hdds17458"
)

// oneOM has the events of om1 in the setup of the report.
var oneOM = []string{"a1", "s1", "f1", "e1"}

func hdds17458Report() *report {
	return &report{
		scenario: hdds17458.Scenario(), runs: flushRuns,
		undriven: map[string]string{"visible-again": "the OMs have no leader", "install": "the OMs have no Ratis server"},
		mayTry:   func(_ *walker, c engine.Choice) bool { return c.Event.Component == "om1" },
		inputs:   flushInputs, respell: respellFlush,
		real:   "each OM's state machine, double buffer, table caches, snapshot manager and RocksDB. The bug showed as in the report.",
		mocked: "the rest of the OM, and Ratis. The log is given.",
		notRun: "the patch and the other fixes, leader changes and checkpoint installs.",
	}
}

func flushRuns(r *report, dice *rand.Rand) []run {
	all := append(r.presets(""), r.cover("cover", "", oneOM)...)
	all = append(all,
		r.given("purge-rewrites-next", "log=two", "a1.a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.f1.e1"),
		r.given("flush-in-pause", "pause=on", "a1.s1.p1.f1.a1.s1.u1.p1.s1.u1.s1.f1"),
		r.given("reader", "reader=on", "or1.a1.s1.f1.or1.a1.a1.s1.f1.f1.a1.cr1.f1.or1"))
	for i := range 32 {
		words := draw(dice, "log=purged|live|deleted|plain|two|other-bucket|new-bucket|loop entry5=none|retry|create-bucket|delete-volume|other-bucket")
		all = append(all, r.random(fmt.Sprint("random-", i+1), words+" pause=on reader=on crash=on", 36, dice, map[string]float64{
			"apply": 3, "swap": 2, "flush": 3, "evict": 2, "pause": 0.4, "unpause": 1, "open-reader": 2, "close-reader": 0.5, "crash": 0.1, "restart": 1,
		}))
	}
	return all
}

// flushInputs returns the entries of the log, and the buckets that exist at the start.
func flushInputs(u engine.Setup) map[string]string {
	u, _ = u.With(engine.Assignment{Key: "guard", Choice: "off"}) // With the guard the start does not show the whole log.
	start := newWalker(nil, u).cells()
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

// respellFlush adds the rows that a setup does not show, and turns DeleteBucket's lookups into Ozone's yes or no.
func respellFlush(c cells) {
	for _, om := range []string{"om1/", "om2/"} {
		for key, empty := range map[string]string{
			"snapshot-info-cache/s1": "-", "snapshot-info/s1": "absent", "snapshot-info-cache/s2": "-", "snapshot-info/s2": "absent",
			"bucket-cache/c": "absent", "bucket/c": "absent", "key-cache/k": "-", "key/k": "absent",
		} {
			if c[om+key] == "" {
				c[om+key] = empty
			}
		}
		c[om+"check/cache"], c[om+"check/db"] = fmt.Sprint(c[om+"check/cache"] != "-"), fmt.Sprint(c[om+"check/db"] != "-")
		answer, ok := map[string]string{"OK": "false", "CONTAINS_SNAPSHOT": "true"}[c[om+"check/answer"]]
		if c[om+"check/answer"] = answer; !ok { // Without the bucket, DeleteBucket does not look.
			c[om+"check/answer"] = unknown
		}
	}
}
