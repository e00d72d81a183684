package hdds16832

import "interleave/engine"

// challenges returns the tasks for the reader.
func challenges() []engine.Challenge {
	return []engine.Challenge{
		{Name: "missing-peer", Setup: "shipped", Property: "provider-mirrors-peers", Solution: "st1.bs2.r1-2.r1-2.c1.cf1",
			Goal: "Give an OM a peer that is missing from its snapshot provider.", Allows: "The OMs start one after the other. No node crashes.",
			Hints: [3]string{
				"An OM creates its snapshot provider when it first has a peer.",
				"An OM that starts alone creates it when the first other OM is bootstrapped.",
				"Start om1, bootstrap om2, and let om1 commit and apply the new configuration.",
			}},
		{Name: "known-peers", Setup: "shipped-peers", Property: "provider-mirrors-peers",
			Goal: "The OMs now know each other from the start. Give one a peer that is missing from its snapshot provider, or say that it is impossible.", Allows: "The OMs start one after the other. No node crashes.",
			Hints: [3]string{
				"When is the snapshot provider created, and which peers does the OM have then?",
				"An OM that is bootstrapped later is added to the existing provider.",
				"Only a provider that is created during a bootstrap lacks the new OM.",
			}},
		{Name: "fewest", Setup: "cut=on", Events: report, Completes: "install-from-b", Solution: "a=add-always",
			Goal: "In this run om1 never catches up. Give as few OMs as possible another version, so that it can download a checkpoint.", Allows: "The order of events stays. An event that cannot happen is left out.",
			Hints: [3]string{
				"Only the OM that installs a checkpoint uses its snapshot provider.",
				"The providers of om2 and om3 are complete already.",
				"om1 creates its provider while om2 is bootstrapped. It must add om2 to it.",
			}},
		{Name: "with-the-patch", Setup: "patched", Property: "provider-mirrors-peers",
			Goal: "The OMs have the patch. Give one a peer that is missing from its snapshot provider, or say that it is impossible.", Allows: "The OMs start one after the other. No node crashes.",
			Hints: [3]string{
				"Try the order that worked before. What does the new provider of om1 have?",
				"A new provider still copies the peer list before the new OM is in it.",
				"But the new OM is then added to the provider in every case.",
			}},
	}
}
