package hdds17458

import "interleave/engine"

// challenges returns the tasks for the reader.
func challenges() []engine.Challenge {
	const free = "The OMs apply, flush and evict at any pace. No node crashes."
	return []engine.Challenge{
		{Name: "two-answers", Setup: "shipped", Property: "agreement", Solution: "a1.a1.a1.a1.a2.a2.a2.s2.f2.f2.f2.e2.e2.e2.a2",
			Goal: "Make the two OMs answer the same request differently.", Allows: free,
			Hints: [3]string{
				"Before an OM deletes the bucket, it looks for snapshots. The answer depends on what it finds.",
				"The purge leaves a delete marker in the cache. It counts as a snapshot until the OM has flushed and evicted the purge.",
				"One OM flushes and evicts its first three entries before it applies the fourth. The other one applies all four back to back.",
			}},
		{Name: "one-wait", Setup: "wait-one", Property: "agreement", Solution: "a1.a1.a1.a1.a2.s1.s2.a2.a2.a2.f1.f1.f1.r1.f2.r2",
			Goal: "An OM now waits for one flush before it answers. Make the two OMs answer differently, or say that it is impossible.", Allows: free,
			Hints: [3]string{
				"Any flush ends the wait, whatever it contains.",
				"An OM can start a flush before it applies the purge.",
				"Let om2 start a flush after its first entry, and then apply the rest. That flush ends the wait.",
			}},
		{Name: "two-waits", Setup: "patched", Property: "agreement",
			Goal: "An OM now waits for two flushes before it answers. Make the two OMs answer differently, or say that it is impossible.", Allows: free,
			Hints: [3]string{
				"The first flush may have started before the wait.",
				"The second flush started after the first one had ended.",
				"So everything that was in the double buffer when the wait began is in RocksDB when it ends.",
			}},
		{Name: "fewest", Setup: "shipped", Events: report, Completes: "delete-succeeds", Solution: "om2=wait",
			Goal: "In this run the OMs disagree. Give as few OMs as possible another version, so that nothing breaks.", Allows: "The order of events stays. An event that cannot happen is left out.",
			Hints: [3]string{
				"One of the two answers is right.",
				"It is the answer of om1.",
				"om2 answers before it has flushed the purge. It should wait.",
			}},
	}
}
