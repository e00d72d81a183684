package hdds13086

import "interleave/engine"

// challenges returns the tasks for the reader.
func challenges() []engine.Challenge {
	const free = "One replica may move once. No node crashes."
	return []engine.Challenge{
		{Name: "two-threads", Setup: "shipped", Property: "one-at-a-time", Solution: "rq1.mv4.rq1.dp1.dp1.p1.p1",
			Goal: "Make d1 run two reconciliations of one container at once.", Allows: free,
			Hints: [3]string{
				"d1 drops a command as a duplicate if an equal task is in flight. So you need two different ones.",
				"Two commands differ if they list other peers. The peers are the datanodes with a replica.",
				"Let the replica move between two commands, and start both tasks before one is finished.",
			}},
		{Name: "two-threads-still", Setup: "patched", Property: "one-at-a-time",
			Goal: "Do the same with the fix, or say that it is impossible.", Allows: free,
			Hints: [3]string{
				"When are two commands equal now?",
				"Are there two different commands for c1?",
				"While d1 has a task for c1, it drops every command for c1.",
			}},
		{Name: "both", Setup: "patched", Events: "rq1.dp1.mv4.rq1.dp1.p1.p1.f3.p1.f4", Completes: "asked-in-the-end", Solution: "d1=turns",
			Goal: "In this run d1 does not ask one peer. Give it a version with which it asks all of them.", Allows: "The order of events stays. An event that cannot happen is left out.",
			Hints: [3]string{
				"There are three versions, and you see what one of them does.",
				"d1 must keep the second command, but not start it at once.",
				"The second task must wait for the first one.",
			}},
	}
}
