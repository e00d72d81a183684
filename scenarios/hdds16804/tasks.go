package hdds16804

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// firstTask returns the task that repeats the run which the start page plays.
func firstTask() engine.Challenge {
	return engine.Challenge{
		Goal:     "Make d1 lose the new leader’s command.",
		Allows:   "d1 has one thread. SCM may send three commands, and get a new leader once. Until d1 removes a dropped task, an equal command is a duplicate.",
		Setup:    "containers=2 sends=3",
		Buttons:  "s1-1-r s1-2-r fo2 dp1 p1 cl1-[12]-r-* f1-[12]-r-*",
		Property: "no-lost-command",
		Solution: "s1-1-r.fo2.dp1.s1-1-r.dp1.p1.cl1-1-r-1",
		Hints: [3]string{
			"Queue a task for c1 in term 1. Then elect, and send the same command again.",
			"d1 drops the new command as a duplicate only while the old task is still there.",
			"Then let the thread take the old task. It drops the task for its term, and removes it.",
		},
	}
}

// walkthroughChallenges returns the challenges with which the walkthrough ends.
func walkthroughChallenges() []engine.Challenge {
	bug := engine.Challenge{
		Goal:     "Make d1 lose the new leader’s command to reconcile c1.",
		Allows:   "The one thread of d1 is busy with c2. SCM may send two more commands, and get a new leader once. A dropped task counts until d1 removes it.",
		Setup:    "containers=2 sends=3",
		Start:    "s1-2-r.dp1.p1",
		Buttons:  "s1-1-r fo2 dp1 p1 cl1-1-r-* f1-[12]-r-*",
		Property: "no-lost-command",
		Solution: "s1-1-r.dp1.fo2.s1-1-r.dp1.f1-2-r-1.p1.cl1-1-r-1",
		Hints: [3]string{
			"Queue a task for c1 in term 1, then elect, and send the command again. Keep the thread busy until d1 has dropped the duplicate.",
			"d1 drops the new command only while the old task is still there.",
			"Then finish c2. The thread takes the old task, drops it for its term, and removes it.",
		},
	}
	return kit.Tasks(bug, "patched containers=2 sends=3", [3]string{
		"Take the same order as before. What becomes of the duplicate?",
		"d1 keeps the last duplicate of a task.",
		"If d1 drops the old task for its term, it queues a kept duplicate of a newer term.",
	})
}
