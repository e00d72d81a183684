package hdds16832

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// firstTask returns the task that repeats the run which the start page plays.
func firstTask() engine.Challenge {
	return engine.Challenge{
		Goal:     "Make om1 fall behind, and fail to install a checkpoint.",
		Allows:   "The ring has grown to three OMs, and the snapshot provider of om1 lacks om2. A snapshot purges the entries that the leader has applied.",
		Setup:    "cut=on",
		Start:    ring,
		Buttons:  "w2 ct1/hl1 l1/in1/if1 cf1/a1 el2 r2-1/n2-1 r2-3 c2 cf2/a2 sn2 l3 cf3/a3",
		Property: "no-unhandled-error",
		Solution: "el2.r2-3.c2.cf2.sn2.n2-1.in1",
		Hints: [3]string{
			"om1 has no address for om2. So elect om2, and keep its new entries from om1.",
			"Let om2 replicate to om3, commit and apply. Then take a snapshot.",
			"Reconnect om1 if it is partitioned. om2 must notify it before it downloads.",
		},
	}
}

// walkthroughChallenges returns the challenges with which the walkthrough ends.
func walkthroughChallenges() []engine.Challenge {
	bug := engine.Challenge{
		Goal:     "Make a write hang: om1 fails to catch up, and om3 is down.",
		Allows:   "om1 is partitioned and has missed five writes. Its snapshot provider lacks the leader, om2. If om2 takes a snapshot, it purges its log.",
		Setup:    "cut=on crash=on",
		Start:    ring + leadB + "ct1." + write5 + "l3.a3.a3.a3.a3.a3",
		Buttons:  "w2 hl1 in1/if1/rl1 sn2 n2-1 r2-1 r2-3 c2 a2 cx3",
		Property: "no-unhandled-error",
		While:    "then c/state=DOWN c/last=9 client/write/6=pending",
		Solution: "sn2.hl1.n2-1.in1.cx3.w2",
		Hints: [3]string{
			"om1 needs a checkpoint only if om2 takes a snapshot, which purges its log. Then let om1 try the download, crash om3, and write.",
			"After the snapshot, reconnect om1. om2 must notify it before it downloads.",
			"Once the download has failed, crash om3, and send a write that om3 never gets.",
		},
	}
	return kit.Tasks(bug, "patched cut=on crash=on", [3]string{
		"Take the same order as before, and watch the download.",
		"The snapshot provider of om1 has om2 now.",
		"om1 knows om2, so it installs the checkpoint, and can append the next write.",
	})
}
