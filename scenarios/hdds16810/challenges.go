package hdds16810

import "interleave/engine"

// challenges returns the tasks for the reader.
func challenges() []engine.Challenge {
	const free = "Each datanode may reconcile once. No call fails."
	return []engine.Challenge{
		{
			Name:     "empty-claim",
			Setup:    "shipped",
			Property: "bcsid-held",
			Solution: "st2-1-3.st3-2-1.f2-1.rp2-1-0.rp2-1-1.wt2.f3-2.rp3-2-0.rp3-2-1.ra3",
			Goal:     "Make a datanode report container BCSID 4, although its chunk 2 is missing.",
			Allows:   free,
			Hints: [3]string{
				"On d1 that chunk is corrupt, so no other datanode can pull it.",
				"A replica that reconciles with d1 notices the gap, and keeps its BCSID. One that reconciles with that replica notices nothing.",
				"Let d2 ask d1 first. Then let d3 reconcile with d2, until it raises its BCSID.",
			},
		},
		{
			Name:     "sound-source",
			Setup:    "shipped-healthy",
			Property: "bcsid-held",
			Goal:     "Now d1 is intact. Make a datanode report a BCSID that covers a missing chunk, or say that it is impossible.",
			Allows:   free,
			Hints: [3]string{
				"A replica raises its BCSID only after it has pulled all that its peer lists.",
				"A round that is still under way does not show in the Merkle tree.",
				"Where could a gap come from, if no chunk is left out?",
			},
		},
		{
			Name:      "fewest",
			Setup:     "shipped",
			Events:    report,
			Completes: "data-converges",
			Solution:  "d3=cap-never",
			Goal:      "In this run d3 reports a BCSID that covers a missing chunk. Give as few datanodes as possible another version, so that it does not.",
			Allows:    "The order of events stays. An event that cannot happen is left out.",
			Hints: [3]string{
				"The patch needs two datanodes. Another version needs one.",
				"The patch needs the container BCSID of the peer.",
				"d3 should not raise its BCSID if the peer sends none.",
			},
		},
		{
			Name:     "with-the-patch",
			Setup:    "patched",
			Property: "bcsid-held",
			Goal:     "All datanodes have the patch. Make one report a BCSID that covers a missing chunk, or say that it is impossible.",
			Allows:   free,
			Hints: [3]string{
				"Try the order that worked before. How far does d3 raise its BCSID?",
				"No raise goes above the container BCSID of the peer.",
				"Here a peer that lacks a chunk has kept its own BCSID below that chunk.",
			},
		},
	}
}
