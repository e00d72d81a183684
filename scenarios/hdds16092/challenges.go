package hdds16092

import "interleave/engine"

// challenges returns the tasks for the reader.
func challenges() []engine.Challenge {
	const free = "om1 takes a Ratis snapshot from time to time. It may shut down once, and then restarts."
	return []engine.Challenge{
		{Name: "never-again", Setup: "shipped", Property: "no-termination", Solution: "a1.a1.a1.c1.st1.w1.v1.en1.rs1.a1",
			Goal: "Shut om1 down at a moment after which it cannot restart.", Allows: free,
			Hints: [3]string{
				"An OM that restarts applies the log from its transaction index on.",
				"When it shuts down, a Ratis snapshot overwrites the transaction index with the applied index.",
				"A flush raises the transaction index. The applied index follows a moment later. Shut om1 down between the two.",
			}},
		{Name: "half-fix", Setup: "compare", Property: "index-covers", Solution: "a1.a1.s1.c1.w1",
			Goal: "A Ratis snapshot now writes only a higher index. Make the transaction index fall, or say that it is impossible.", Allows: free,
			Hints: [3]string{
				"The OM compares before it writes.",
				"It writes only if the applied index is higher, as after an election.",
				"Let it compare while an entry is in the double buffer. Flush before it writes.",
			}},
		{Name: "whole-fix", Setup: "patched", Property: "index-covers",
			Goal: "Now no flush can come between the comparison and the write. Make the transaction index fall, or say that it is impossible.", Allows: free,
			Hints: [3]string{
				"Two events write the transaction index.",
				"A flush writes the index of its last entry, which is the highest so far.",
				"A Ratis snapshot leaves a higher index alone.",
			}},
		{Name: "fewest", Setup: "stops=all", Completes: "progress", Solution: "om1=ordered",
			Events: applied + peers + "c1.c2.c3.v2.v3.st1.w1.v1.en1.rs1.a1.st2.w2.en2.rs2",
			Goal:   "Two OMs are restarted here, and one terminates. Give as few OMs as possible another version, so that nothing breaks.", Allows: "The order of events stays. An event that cannot happen is left out.",
			Hints: [3]string{
				"A shutdown is harmless once the applied index is up to date.",
				"om2 stops after that moment, and om3 does not stop at all.",
				"om1 should keep the higher transaction index.",
			}},
	}
}
