package hdds16832_test

import (
	"testing"

	"interleave/engine/enginetest"
	"interleave/scenarios/hdds16832"
)

// checkpointAtLogStart is a run after which the checkpoint of om2 ends right before the log of om1 begins.
const checkpointAtLogStart = "st1.w1.w1.w1.c1.a1.a1.sn1.bs2.n1-2.in2.a1.rl2"

// threeOMs is a run that bootstraps om2 and om3.
const threeOMs = "st1.bs2.r1-2.r1-2.c1.l2.cf1.cf2.cf2.bs3.r1-2.r1-3.r1-3.r1-3.c1.l2.l3.cf1.cf2.cf3.cf3.cf3"

// oldConfiguration is a run with an election and a snapshot during a bootstrap. At its end, om3 has removed the
// leader om2 from its peers, and has failed to download a checkpoint.
const oldConfiguration = "st1.bs2.r1-2.r1-2.el2.r2-1.c2.l1.cf1.cf2.cf2.bs3.r2-3.l3.cf2.sn2.n2-3.cf3.in3"

// TestAgainstReference compares the model with a second implementation of its rules.
func TestAgainstReference(t *testing.T) { testAgainstReference(t, true) }

func testAgainstReference(t *testing.T, isSample bool) {
	enginetest.Against(t, hdds16832.Scenario(), enginetest.Comparison{
		New: newReference, IsSample: isSample, Runs: 5, Steps: 50, AllCells: true,
		Rare: map[string]string{
			"peers=config cut=on crash=on": "st1.st2.st3.el1.ct1.el2.hl1.cx2.sd1",
			"decommission=on":              threeOMs + ".dc2",
			"ratis=master":                 checkpointAtLogStart + ".n1-2",
			"ratis=3-3-1":                  checkpointAtLogStart + ".r1-2",

			"overlap=on decommission=on cut=on":  threeOMs + ".dc2.r1-3.c1",
			"a=add-always overlap=on":            oldConfiguration + ".if3.n2-3.in3.rl3",
			"c=add-always-null-check overlap=on": oldConfiguration + ".n2-3.n2-3.in3.rl3",
		},
		Setups: []string{
			"cut=on crash=on decommission=on",
			"a=add-always cut=on crash=on decommission=on purge=min-commit ratis=3-3-1",
			"a=null-check b=put-first c=catch-all cut=on crash=on scale=report",
			"a=catch-all cut=on crash=on peers=config decommission=on",
			"peers=config crash=on",
			"a=add-always-null-check b=add-always overlap=on cut=on crash=on decommission=on",
		},
	})
}
