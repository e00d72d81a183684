package hdds17579

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// firstTask returns the task that repeats the run which the start page plays.
func firstTask() engine.Challenge {
	return engine.Challenge{
		Goal:     "Make a new leader miss an acknowledged write.",
		Allows:   "An OM replicates, commits, queues and applies each entry. A new leader is ready once Ratis has reached its startup entry.",
		Setup:    "before=1 after=0",
		Buttons:  "w1 rd1-d rd2-d r1-2 r1-3 c1 h1 a1 el2 r2-1 r2-3 c2 h2/cf2 a2",
		Property: "fresh-default",
		Solution: "w1.r1-2.c1.h1.a1.el2.r2-1.c2.h2.cf2.rd2-d",
		Hints: [3]string{
			"Write, and let om1 replicate w1 to om2, and commit, queue and apply it. Then elect om2.",
			"om2 must replicate and commit its startup entry. Let it queue w1, but not apply it.",
			"As soon as om2 is LEADER_AND_READY, read from it.",
		},
	}
}

// walkthroughChallenges returns the challenges with which the walkthrough ends.
func walkthroughChallenges() []engine.Challenge {
	bug := engine.Challenge{
		Goal: "Make a default read return KEY_NOT_FOUND for an acknowledged write.",
		Allows: "om2 has only queued w1, because w1’s bucket is locked there. The lock blocks reads of w1 too. om1 has yet to commit w2. " +
			"A new leader sends, commits and reaches its startup entry, and is then ready.",
		Setup:    "after=0 stall=on",
		Start:    "st2-2.w1.r1-2.r1-3.c1.h1.a1.l2.h2.w1.r1-2.r1-3",
		Buttons:  "rd1-d rd2-d c1 h1 a1 el2 r2-1 c2 h2/cf2 a2 s2/f2 rl2-2",
		Property: "fresh-default",
		Solution: "el2.r2-1.c2.h2.cf2.rl2-2.rd2-d",
		Hints: [3]string{
			"Let om1 commit, queue and apply w2. Then elect om2, and get it to its startup entry before it applies anything.",
			"om2 must send its startup entry to om1 and commit it. Then Ratis queues w2, and reaches that entry.",
			"As soon as om2 is LEADER_AND_READY, read from it.",
		},
	}
	return kit.Tasks(bug, "patched after=0 stall=on", [3]string{
		"Elect om2, get it to its startup entry, and watch its leader status.",
		"om2 is ready only when its last applied index is in term 2.",
		"om2 is ready only after it has flushed both writes, and then a read finds them.",
	})
}
