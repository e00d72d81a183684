package hdds13086

import (
	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

func ending(u engine.Setup) engine.Ending {
	lostPeer := engine.RuleEnding{Name: "no-lost-peer", Label: "peer missed", Risk: "d1 can miss a peer",
		Broken: func(at engine.Moment) string { return "d1 does not ask its peer " + missedPeer(at) },
		Threat: func(at engine.Moment) string { return "d1 will not ask " + missedPeer(at) },
		Cause:  kit.Text("Tasks are equal if they have the same container. So d1 drops the second command, and with it the peer that only it lists."),
		Effect: missEffect,
		Patch:  kit.Text("This comes with the fix, which compares only the container."),
	}
	if versions[u.Get("d1")].givesUp {
		lostPeer.Cause = kit.TextIf(hasGivenUp, "This version ends a reconciliation at the first peer that has no replica any more.")
		lostPeer.Patch = kit.TextIf(hasGivenUp, "Since HDDS-13519 d1 goes on with the next peer.")
	}
	askedInTheEnd := lostPeer
	askedInTheEnd.Name = "asked-in-the-end"
	return engine.Ending{
		Rules: []engine.RuleEnding{
			{Name: "one-at-a-time", Label: "runs twice", Risk: "two tasks can run at once",
				Broken: kit.Text("d1 reconciles c1 twice at once"), Threat: kit.Text("d1 will reconcile c1 twice at once"),
				Cause:  kit.Text("Two tasks are equal only if they list the same peers. After a replica has moved, a second command for c1 is no duplicate."),
				Effect: kit.Text("Two threads work on the same replica."),
				Patch:  kit.Text("Two tasks are equal if they have the same container, so d1 drops the second command.")},
			lostPeer, askedInTheEnd,
		},
		// The model does not know what two threads do to a replica, so that never heals.
		IsRestored: func(at engine.Moment) bool {
			return at.Rule == lostPeer.Name && everyListedPeerIsAsked(engine.StateAt[state](at.Trace, at.Step)).Well()
		},
		Healed: func(at engine.Moment) string {
			return "d1 missed " + missedPeer(at) + ", and has asked it for a later command."
		},
		Well: kit.Text("d1 runs one task at a time, and asks every peer"),
		Acts: patchEffect, Spent: spentBudgets,
	}
}

// missedPeer returns the first peer that d1 has not asked when the harm is done.
func missedPeer(at engine.Moment) string {
	s := engine.StateAt[state](at.Trace, at.Harm)
	i := 0
	for i < len(s.listedPeers)-1 && (!s.listedPeers[i] || s.askedPeers[i]) {
		i++
	}
	return peerNames[i]
}

// missEffect says what follows from a missed peer, unless that has no replica any more.
func missEffect(at engine.Moment) string {
	peer := missedPeer(at)
	return kit.Only(peer != "d3" || !engine.StateAt[state](at.Trace, at.Harm).hasMoved,
		peer+" may have chunks that d1 lacks, until somebody sends another command.")
}

// hasGivenUp reports whether a task has ended at a peer without a replica before the harm.
func hasGivenUp(at engine.Moment) bool {
	return kit.Onset(at.Harm, func(step int) bool { return kit.Happens(at.Trace, step, "give-up") }) >= 0
}

// patchEffect says what a step has done otherwise than as shipped.
func patchEffect(at engine.Moment, shipped engine.Trace) string {
	here, there := &engine.StateAt[state](at.Trace, at.Step).d1, &engine.StateAt[state](shipped, at.Step).d1
	switch action := at.Trace.Event(at.Step).Action; {
	case action == "dispatch" && len(here.In(datanode.Waiting)) < len(there.In(datanode.Waiting)):
		return "d1 drops the command as a duplicate, where it would have queued a second task"
	case action == "pick" && len(here.In(datanode.Running)) < len(there.In(datanode.Running)):
		return "the second task waits for the first, where it would have started"
	case action == "give-up" && shipped.Steps[at.Step].Happened():
		return "d1 goes on with the next peer, where it would have given up"
	}
	return ""
}

// spentBudgets names the commands once SCM has sent them all.
func spentBudgets(at engine.State) string { return kit.Only(at.(state).commandsLeft == 0, "commands") }
