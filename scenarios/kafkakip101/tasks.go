package kafkakip101

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// walkthroughChallenges returns the challenges with which the walkthrough ends.
func walkthroughChallenges() []engine.Challenge {
	bug := engine.Challenge{
		Goal:     "Get a leader that lacks an acknowledged record.",
		Allows:   "b1 leads, and can append m2. Brokers may crash twice.",
		Setup:    "shipped",
		Buttons:  "p1 f1 f2 d1-2 d2-1 e1 e2 x1/r1 x2/r2",
		Property: "durable",
		Solution: "p1.f2.d1-2.d2-1.f2.d1-2.x2.r2.x1.e2",
		Hints: [3]string{
			"b1 acknowledges m2 at the second fetch. Crash and restart b2 before it gets that response, and then let it take over.",
			"A follower that restarts truncates its log to its own high watermark.",
			"Once b2 has truncated m2, crash b1 and elect b2.",
		},
	}
	return kit.Tasks(bug, "patched", [3]string{
		"Take the same order as before. What does b2 do at its restart?",
		"A follower truncates only after the leader has answered it.",
		"The leader has every acknowledged record, so none is truncated.",
	})
}
