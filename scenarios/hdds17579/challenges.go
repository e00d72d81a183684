package hdds17579

import "interleave/engine"

// challenges returns the tasks for the reader.
func challenges() []engine.Challenge {
	const free = "Another OM may become the leader at any time. Nothing else fails."
	return []engine.Challenge{
		{
			Name:     "stale-read",
			Setup:    "shipped",
			Property: "fresh-default",
			Solution: "w1.r1-2.c1.el2-3.h1.a1.r2-1.c2.h2.cf2.rd2-d",
			Goal:     "Make a default read miss an acknowledged write.",
			Allows:   free,
			Hints: [3]string{
				"The OM that answers has the write in its log, but has not applied it.",
				"Only a ready leader answers. A new leader is ready when Ratis reaches its startup entry.",
				"Let om1 acknowledge a write, and make om2 the leader. Let om2 reach its startup entry before it applies the write.",
			},
		},
		{
			Name:     "ratis-waits",
			Setup:    "ratis-waits",
			Property: "fresh-default",
			Goal:     "A new leader is now ready only when it has applied the writes of earlier terms. Make a default read miss an acknowledged write, or say that it is impossible.",
			Allows:   free,
			Hints: [3]string{
				"A read looks in the table cache before RocksDB.",
				"A write that is applied but not flushed is in the table cache.",
				"Can a read come after the leader is ready, but before it has applied the write?",
			},
		},
		{
			Name:      "fewest",
			Setup:     "stall=on",
			Events:    "st2-2." + twoQueued + "rd2-d.rl2-2.a2.a2.rd2-d.s2.f2.rd2-d",
			Completes: "fresh-answer",
			Solution:  "om2=term-check",
			Goal:      "In this run a client misses a key. Give as few OMs as possible another version, so that it finds both keys in the end.",
			Allows:    "The order of events stays. An event that cannot happen is left out.",
			Hints: [3]string{
				"Only one OM reports ready too early.",
				"om1 is only the leader of the first term.",
				"om2 must not be ready before it has flushed the writes of term 1.",
			},
		},
		{
			Name:     "with-the-patch",
			Setup:    "patched",
			Property: "fresh-default",
			Goal:     "The OMs have the patch. Make a default read miss an acknowledged write, or say that it is impossible.",
			Allows:   free,
			Hints: [3]string{
				"Try the order that worked before. When is the new leader ready?",
				"It is ready when its last applied index is in its own term.",
				"That index passes an entry only after all earlier writes are flushed.",
			},
		},
	}
}
