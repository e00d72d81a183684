package etcd13766

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// walkthroughChallenges returns the challenges with which the walkthrough ends.
func walkthroughChallenges() []engine.Challenge {
	bug := engine.Challenge{
		Goal:     "Make m2 skip an entry that it has not written.",
		Allows:   "m1 is done, and m2 has both entries before it. It may crash once.",
		Setup:    "shipped",
		Start:    m1Done,
		Buttons:  "t2/w2/s2/k2 c2 x2/r2",
		Property: "no-skip",
		Solution: "t2.w2.t2.c2.x2.r2.s2.s2",
		Hints: [3]string{
			"Commit after m2 has begun entry 2, and before it writes it. Then crash.",
			"The commit stores index 2 without key b.",
			"After the restart, let m2 go through both entries.",
		},
	}
	return kit.Tasks(bug, "patched", [3]string{
		"Take the same order as before. Which index does the commit store?",
		"The index rises together with the write.",
		"Index and write change under one lock, which a commit needs, too.",
	})
}
