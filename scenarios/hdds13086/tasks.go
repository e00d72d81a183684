package hdds13086

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// walkthroughChallenges returns the challenges with which the walkthrough ends.
func walkthroughChallenges() []engine.Challenge {
	bug := engine.Challenge{
		Goal:     "Make d1 run two reconciliations of c1 at once.",
		Allows:   "SCM may ask several times, and one replica may move. To dispatch a command is to queue it or to drop it.",
		Setup:    "shipped",
		Buttons:  "rq1 mv4 dp1 p1 f3 f4",
		Property: "one-at-a-time",
		Solution: "rq1.dp1.mv4.rq1.dp1.p1.p1",
		Hints: [3]string{
			"Equal commands are duplicates. So move the replica between two requests, and finish no task.",
			"Two commands differ if they list other peers.",
			"Request, move, and request again. Dispatch both commands, and take both tasks.",
		},
	}
	return kit.Tasks(bug, "patched", [3]string{
		"Take the same order as before. What becomes of the second command?",
		"Two commands for c1 are equal now, whatever peers they list.",
		"While d1 has a task for c1, it drops every command for c1.",
	})
}
