package hdds13086

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

func ending(u engine.Setup) engine.Ending {
	lostPeer := engine.RuleEnding{Name: "no-lost-peer", Label: "peer missed", Risk: "d1 can miss a new peer",
		Broken: func(at engine.Moment) string { return "d1 does not ask its peer " + missedPeer(at) },
		Threat: func(at engine.Moment) string { return "d1 will not ask " + missedPeer(at) },
		Cause:  dropCause,
		Effect: missEffect,
		Patch:  kit.Text("The patch causes this. Without it, commands that list other peers are no duplicates, and both run."),
	}
	if versions[u.Get("d1")].givesUp {
		lostPeer.Risk = "d1 can give up too early"
		lostPeer.Cause = kit.TextIf(hasGivenUp, "Without HDDS-13519, d1 ends a reconciliation at the first peer that has no replica any more.")
		lostPeer.Patch = kit.TextIf(hasGivenUp, "The patch is about two tasks at once. It is HDDS-13519 that lets d1 go on with the next peer, and the patched version has that too.")
	}
	askedInTheEnd := lostPeer
	askedInTheEnd.Name = "asked-in-the-end"
	return engine.Ending{
		Synopsis: synopsis,
		Rules: []engine.RuleEnding{
			{Name: "one-at-a-time", Label: "runs twice", Risk: "two tasks can run at once",
				Broken: kit.Text("d1 reconciles c1 twice at once"), Threat: kit.Text("d1 will reconcile c1 twice at once"),
				Cause:  kit.Text("Two tasks are equal only if they list the same peers. After a replica has moved, a second command for c1 is no duplicate."),
				Effect: kit.Text("Two threads work on the same replica."),
				Patch:  kit.Text("Two tasks are equal if they have the same container, so d1 drops the second command.")},
			lostPeer, askedInTheEnd,
		},
		IsRestored: isRestored, IsOtherProblem: isOtherProblem,
		Healed: func(at engine.Moment) string {
			return "d1 missed " + missedPeer(at) + " at first. A later command has made it ask that peer."
		},
		Well: kit.Text("d1 runs one task at a time, and asks every listed peer"),
		Acts: patchEffect, Spent: reachedBounds,
	}
}

// missedPeer returns the first peer that d1 has not asked when the failure is done.
func missedPeer(at engine.Moment) string {
	s := engine.StateAt[state](at.Trace, at.Harm)
	i := 0
	for i < len(s.listedPeers)-1 && (!s.listedPeers[i] || s.askedPeers[i]) {
		i++
	}
	return peerNames[i]
}

// dropCause explains why the patched version misses a peer. A run that was built for the unpatched version may have
// a step in which a task gives up. A patched task never gives up, so the text then explains that step too.
func dropCause(at engine.Moment) string {
	const cause = "d1 drops a later command for c1 as a duplicate, although its task does not list the new peer."
	for step := 1; step < at.Harm; step++ {
		isRunning := len(engine.StateAt[state](at.Trace, step).d1.In(datanode.Running)) > 0
		dropsLater := kit.Onset(at.Harm, func(n int) bool { return n > step && kit.Happens(at.Trace, n, "dispatch") }) >= 0
		if isRunning && dropsLater && at.Trace.Event(step).Action == "give-up" && !at.Trace.Steps[step].Happened() {
			return fmt.Sprintf("%s The patched version also lets d1 go on if a peer has no replica. So the running task does not end at step %d.", cause, step)
		}
	}
	return cause
}

// missEffect says what follows from a missed peer, unless that has no replica any more.
func missEffect(at engine.Moment) string {
	peer := missedPeer(at)
	return kit.Only(peer != "d3" || !engine.StateAt[state](at.Trace, at.Harm).hasMoved,
		peer+" may have chunks that d1 lacks, until somebody sends another command.")
}

// patchEffect returns how a step differs from the same step in the unpatched run, or "".
func patchEffect(at engine.Moment, unpatched engine.Trace) string {
	here, there := &engine.StateAt[state](at.Trace, at.Step).d1, &engine.StateAt[state](unpatched, at.Step).d1
	switch action := at.Trace.Event(at.Step).Action; {
	case action == "dispatch" && len(here.In(datanode.Waiting)) < len(there.In(datanode.Waiting)):
		return "d1 drops the command as a duplicate, where it would have queued a second task"
	case action == "pick" && len(here.In(datanode.Running)) < len(there.In(datanode.Running)):
		return "the second task waits for the first, where it would have started"
	}
	return ""
}
