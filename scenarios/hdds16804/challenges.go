package hdds16804

import "interleave/engine"

// challenges returns the tasks for the reader.
func challenges() []engine.Challenge {
	const free = "SCM may get a new leader once. Nothing else fails."
	return []engine.Challenge{
		{
			Name:     "lost-command",
			Setup:    "shipped",
			Property: "no-lost-command",
			Solution: "s1-1-r.fo2.dp1.s1-1-r.dp1.p1.cl1-1-r-1",
			Goal:     "Make the datanode lose a command of the new leader.",
			Allows:   free,
			Hints: [3]string{
				"A datanode drops a command as a duplicate if an equal task is in flight.",
				"It also drops a task of an old term, when that gets a thread.",
				"Send the same command before and after the change of leaders. Let the old task wait until both have arrived.",
			},
		},
		{
			Name:     "other-equality",
			Setup:    "term-in-key",
			Property: "no-lost-command",
			Goal:     "The same command of a new term is another task now. Make the datanode lose a command of the new leader, or say that it is impossible.",
			Allows:   free,
			Hints: [3]string{
				"A command is lost if it is the duplicate of a task that is dropped later.",
				"Now it can only be the duplicate of a task of its own term.",
				"A task of the newest term is never dropped.",
			},
		},
		{
			Name:      "which",
			Setup:     "shipped",
			Events:    "s1-1-r.fo2.dp1.s1-1-r.dp1.p1.cl1-1-r-1.p1.f1-1-r-2",
			Completes: "processed-in-the-end",
			Solution:  "d1=requeue",
			Goal:      "In this run a command is lost. Give the datanode a version with which it reconciles the container.",
			Allows:    "The order of events stays. An event that cannot happen is left out.",
			Hints: [3]string{
				"There is more than one such version.",
				"The new command must outlive the old task.",
				"Either the two are different tasks, or the new command is kept.",
			},
		},
		{
			Name:     "with-the-patch",
			Setup:    "patched",
			Property: "no-lost-command",
			Goal:     "The datanode has the patch. Make it lose a command of the new leader, or say that it is impossible.",
			Allows:   free,
			Hints: [3]string{
				"Try the order that lost the command before. What becomes of the duplicate?",
				"The datanode keeps the last duplicate of a task.",
				"If it drops the task for its term, it queues a duplicate of a newer term.",
			},
		},
	}
}
