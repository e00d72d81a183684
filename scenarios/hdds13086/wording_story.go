package hdds13086

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

const premise = "SCM, the cluster manager, tells datanode d1 to reconcile (repair) its replica of container c1 with its peers, the other replicas. " +
	"This model requires d1 to ask every listed peer, in one task at a time."

// synopsis returns the words for the story of a failure, or of a run that has avoided it.
func synopsis(at engine.Moment) engine.Synopsis {
	const patch = "treat two commands for one container as duplicates, whatever their peers."
	switch {
	case at.Harm < 0:
		return engine.Synopsis{Outcome: "one task at a time",
			Patch: kit.Only(at.Acts > 0 && kit.Happens(at.Trace, at.Acts, "dispatch"), "d1 dropped a second command for c1 as a duplicate, although it listed other peers.")}
	case at.Rule == "one-at-a-time":
		return engine.Synopsis{Outcome: "runs twice at once", Failure: "d1 starts on c1 again, while a task still runs", Patch: patch,
			Impact: "Two threads work on the same replica.",
			Why:    "d1 assumes that commands with different peers are different work. But both repair the same replica."}
	}
	peer := missedPeer(at)
	words := engine.Synopsis{
		Outcome: peer + " is not asked",
		Failure: "d1 ends its work without asking " + peer,
		Impact:  missEffect(at),
		Patch:   patch,
		Why:     "d1 assumes that the earlier task does the duplicate’s work. But that task does not list " + peer + ".",
	}
	if hasGivenUp(at) {
		words.Failure = "d1 has given up without asking " + peer
		words.Why = "d1 ends the whole task at the first peer that has no replica any more, here d3."
		words.Patch = "go on with the next peer. That is HDDS-13519, which the patched version includes."
	}
	return words
}
