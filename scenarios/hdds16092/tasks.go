package hdds16092

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// walkthroughChallenges returns the challenges with which the walkthrough ends.
func walkthroughChallenges() []engine.Challenge {
	bug := engine.Challenge{
		Goal:     "Make om1 terminate after a restart.",
		Allows:   "om1 has applied the write, and has not flushed it yet. You may shut it down once. Every shutdown lets the applied index advance before it ends.",
		Setup:    "shipped",
		Start:    applied + peers,
		Buttons:  "a1 c1/v1 w1 st1/en1/rs1",
		Property: "no-termination",
		Solution: "c1.st1.w1.v1.en1.rs1.a1",
		Hints: [3]string{
			"Flush, and shut om1 down before its applied index advances. Then restart it.",
			"The Ratis snapshot writes the applied index over the transaction index.",
			"After the restart, let om1 apply entry 2 again.",
		},
	}
	return kit.Tasks(bug, "patched", [3]string{
		"Take the same order as before, and watch the transaction index.",
		"The Ratis snapshot compares before it writes.",
		"The higher index stays, so om1 restarts after the last entry that it has flushed.",
	})
}
