package hdds13086

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// isRestored reports whether d1 has asked every listed peer after it missed a peer. It is never true after two tasks
// ran at once: the model does not know what they do to a replica.
func isRestored(at engine.Moment) bool {
	return at.Rule == "no-lost-peer" && everyListedPeerIsAsked(engine.StateAt[state](at.Trace, at.Step)).Well()
}

func isOtherProblem(at engine.Moment) bool { return at.Rule != "one-at-a-time" && hasGivenUp(at) }

// hasGivenUp reports whether a task has ended at a peer without a replica before the failure.
func hasGivenUp(at engine.Moment) bool {
	return kit.Onset(at.Harm, func(step int) bool { return kit.Happens(at.Trace, step, "give-up") }) >= 0
}

// reachedBounds names the bounds that a state has reached: "commands" once SCM has sent all its commands, and "moves"
// once the replica has moved.
func reachedBounds(at engine.State) string {
	s := at.(state)
	return kit.Budgets(kit.Only(s.commandsLeft == 0, "commands"), kit.Only(s.hasMoved, "moves"))
}
