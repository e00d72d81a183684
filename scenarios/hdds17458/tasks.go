package hdds17458

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// firstTask returns the task that repeats the run which the start page plays.
func firstTask() engine.Challenge {
	return engine.Challenge{
		Goal:     "Make one OM delete the bucket, and the other one refuse.",
		Allows:   "Entry 3 purges the last snapshot, and entry 4 deletes the bucket. Each OM applies, flushes and evicts at its own pace, one entry per click.",
		Setup:    "shipped",
		Buttons:  "a1 s1/f1 e1 a2 s2/f2 e2",
		Property: "agreement",
		Solution: "a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.a2.a2.a2.a2",
		Hints: [3]string{
			"An OM refuses while its cache has the delete marker. So let only one of them evict that before it applies entry 4.",
			"Let om1 apply, flush and evict entries 1 to 3, and then apply entry 4.",
			"Then let om2 apply all four entries, and flush none.",
		},
	}
}

// walkthroughChallenges returns the challenges with which the walkthrough ends.
func walkthroughChallenges() []engine.Challenge {
	bug := engine.Challenge{
		Goal:     "Make one OM delete the bucket, and the other one refuse.",
		Allows:   "om1 has applied and flushed three entries. Each OM applies, flushes and evicts at its own pace.",
		Setup:    "shipped",
		Start:    "a1.a1.a1.s1.f1.f1.f1",
		Buttons:  "a1/r1 s1/f1/i1 e1 a2/r2 s2/f2/i2 e2",
		Property: "agreement",
		Solution: "e1.e1.e1.a1.a2.a2.a2.a2",
		Hints: [3]string{
			"An OM refuses while its cache has the delete marker. So let only one of them evict that before it applies entry 4.",
			"Let om1 evict entries 1 to 3, and then apply entry 4.",
			"Then let om2 apply all four entries, and flush none.",
		},
	}
	return kit.Tasks(bug, "patched", [3]string{
		"Let an OM apply entry 4 while its cache has the delete marker.",
		"It waits now. Let it flush, and finish entry 4.",
		"After the wait RocksDB has no snapshot, so every OM deletes the bucket.",
	})
}
