package hdds16832

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/ha"
	"interleave/scenarios/kit"
)

// narrator describes how the runs of a setup end.
type narrator struct{ *model }

const (
	lacksFirstPeer = "An OM that started alone copies its peers into the snapshot provider before it adds the first new OM. So it cannot download from that one."
	addsAlways     = "The new OM is always added to the snapshot provider, even if that was just created. So an OM that falls behind can download the checkpoint of that OM, too."
)

func ending(u engine.Setup) engine.Ending {
	n := narrator{newModel(u)}
	return engine.Ending{
		Rules: []engine.RuleEnding{
			{
				Name:   "no-lost-entry",
				Label:  "entry lost",
				Risk:   "a committed entry can be lost",
				Broken: kit.Text("a committed entry is lost"),
				Threat: kit.Text("a committed entry will be lost"),
			},
			{
				Name:   "no-unhandled-error",
				Label:  "install fails",
				Risk:   "a checkpoint install can fail",
				Cause:  n.whyStuck,
				Broken: n.describeFailure,
				Threat: n.warnOfFailure,
				Held:   n.heldBehind,
				Effect: n.failureEffect,
				Patch:  n.describePatch,
			},
			{
				Name:   "one-failure-tolerated",
				Label:  "nothing commits",
				Risk:   "the ring can get stuck",
				Cause:  n.whyStuck,
				Broken: n.describeHang,
				Threat: kit.Text("the ring will never commit its next entry"),
				Effect: kit.Text("Two of three OMs are up, but clients cannot write."),
				Patch:  n.describePatch,
			},
			{
				Name:   "catch-up",
				Label:  "stays behind",
				Risk:   "an OM can get stuck",
				Cause:  n.whyStuck,
				Broken: n.describeLag,
				Threat: n.warnOfLag,
				Held:   n.heldBehind,
				Effect: kit.TextIf(isRingOfThree, "An OM that stays behind no longer counts towards a majority, so writes hang if the other follower stops."),
				Patch:  n.describePatch,
			},
			{
				Name:    "provider-mirrors-peers",
				IsCause: true,
				Broken:  n.describeMissingPeer,
				Cause:   kit.TextIf(isFirstPeerLeftOut, lacksFirstPeer),
				Patch:   kit.TextIf(isFirstPeerLeftOut, addsAlways),
				Held:    kit.TextIf(isFirstPeerLeftOut, "when the snapshot provider was created"),
				Effect:  n.missingPeerEffect,
			},
		},
		Synopsis:       n.summarize,
		IsRestored:     n.isRestored,
		Well:           n.describeGoodEnd,
		Healed:         n.describeHealing,
		Acts:           n.describePatchEffect,
		Instead:        n.describeSkippedEvent,
		Limit:          n.knownLimit,
		Spent:          n.reachedBounds,
		Halted:         n.whyHalted,
		Stalled:        n.describeStall,
		IsOtherProblem: n.isOtherProblem,
	}
}

func stateAt(at engine.Moment, step int) *state { return engine.StateAt[state](at.Trace, max(step, 0)) }

// isFirstPeerLeftOut reports whether the step that violates a property creates the snapshot provider of om1
// without one of its peers.
func isFirstPeerLeftOut(at engine.Moment) bool {
	before, after := &stateAt(at, at.Harm-1).oms[om1].members, &stateAt(at, at.Harm).oms[om1].members
	return !before.HasProvider && after.HasProvider && after.Nodes&^after.Provider != 0
}

// missingPeerEffect says when the missing peer matters, and whether it comes to that in this run.
func (n narrator) missingPeerEffect(at engine.Moment) string {
	if first := kit.FirstStep(at.Trace, func(s *state) bool { return s.leader() >= 0 && n.lacksLeader(s, om1) }); first >= 0 {
		return fmt.Sprintf("At step %d om1 needs that peer's checkpoint, and cannot download it.", first)
	}
	if !isFirstPeerLeftOut(at) {
		return ""
	}
	// Unless the ring halts, package analysis says itself that the defect goes away.
	if step := repairingRestart(at); step >= 0 && n.whyHalted(*stateAt(at, at.Trace.Len())) != "" {
		return fmt.Sprintf("The restart of om1 at step %d repairs that.", step)
	}
	return "That can cause a failure if the missing peer leads, and om1 needs its checkpoint."
}

// repairingRestart returns the first step after at.Harm at which om1 restarts with all its peers in
// its snapshot provider, or -1.
func repairingRestart(at engine.Moment) int {
	for step := at.Harm + 1; step <= at.Trace.Len(); step++ {
		was, is := &stateAt(at, step-1).oms[om1], &stateAt(at, step).oms[om1]
		if was.process != up && is.process == up && is.members.Mirrored(om1) {
			return step
		}
	}
	return -1
}

func isRingOfThree(at engine.Moment) bool {
	s := stateAt(at, at.Harm)
	return s.ring[s.leader()].Members() == allOMs
}

func (n narrator) describeHealing(at engine.Moment) string {
	return omTitles[victim(at)] + " failed to install a checkpoint, and caught up later."
}

func (n narrator) describeFailure(at engine.Moment) string {
	x := victim(at)
	end := stateAt(at, at.Trace.Len())
	succeeds := kit.FirstStep(at.Trace, func(s *state) bool { return s.oms[x].install.Status == ha.Downloaded }) >= 0
	if !succeeds && n.mustInstall(end, x) && n.lacksLeader(end, x) {
		return omTitles[x] + " fails every install, and stays behind"
	}
	return omTitles[x] + " fails to install a checkpoint"
}

// threatenedName returns the title of the victim if it needs a checkpoint already. Otherwise another
// OM may become the victim, so it returns "an OM".
func threatenedName(at engine.Moment) string {
	if x := victim(at); x >= 0 && stateAt(at, at.Step).needsCheckpoint(x) {
		return omTitles[x]
	}
	return "an OM"
}

func (n narrator) warnOfFailure(at engine.Moment) string {
	return threatenedName(at) + " will fail to install a checkpoint"
}

func (n narrator) failureEffect(at engine.Moment) string {
	s := stateAt(at, at.Step)
	switch x := victim(at); {
	case failsOnOldConfiguration(at):
		return "The download ends in a NullPointerException. The next notification adds the leader again, so a retry can succeed."
	case n.lacksLeader(s, x) && s.oms[x].install.From != s.leader():
		return "The download from the former leader ends in a NullPointerException."
	case n.lacksLeader(s, x):
		return "The download ends in a NullPointerException, and so will every retry. " +
			omTitles[x] + " stays behind until it restarts, or another OM leads."
	}
	return ""
}

func (n narrator) describeLag(at engine.Moment) string {
	s := stateAt(at, at.Step)
	switch x := victim(at); {
	case x < 0:
		return ""
	case n.lacksLeader(s, x):
		return omTitles[x] + " cannot download the checkpoint, and stays behind"
	case n.knownLimit(at) == "limit-already":
		return omTitles[x] + " is notified forever to install a checkpoint that it has"
	default:
		return omTitles[x] + " never catches up with the leader"
	}
}

func (n narrator) warnOfLag(at engine.Moment) string {
	return threatenedName(at) + " will never catch up"
}

func (n narrator) describeHang(at engine.Moment) string {
	return "with only " + omTitles[stateAt(at, at.Step).firstDown()] + " down, nothing commits any more"
}

func (n narrator) whyStuck(at engine.Moment) string {
	if s := stateAt(at, at.Harm); n.lacksLeader(s, victim(at)) {
		return lacksFirstPeer
	}
	return map[string]string{
		"limit-waiting":   "After a checkpoint install, unless it threw an exception, an OM rejects entries until the next notification. A new leader that still has those entries sends no notification.",
		"limit-bootstrap": "A new OM applies an old configuration entry after the leader's notification. That entry lacks the leader, so the OM removes the leader from its peers and from its snapshot provider.",
		"limit-already":   "The leader has purged the last entry that an OM has, so it tells that OM to install a checkpoint. The OM is as far as that checkpoint already, and the leader asks again.",
	}[n.knownLimit(at)]
}

func (n narrator) describePatch(at engine.Moment) string {
	if s := stateAt(at, at.Harm); n.lacksLeader(s, victim(at)) {
		return addsAlways
	}
	return kit.Only(victim(at) >= 0, "The patch only completes the snapshot provider, which is not the cause here.")
}

// heldBehind returns a clause about the entries that the victim lacks at a step, or "".
func (n narrator) heldBehind(at engine.Moment) string {
	x := victim(at)
	s := stateAt(at, at.Step)
	if x < 0 || !s.needsCheckpoint(x) {
		return ""
	}
	return fmt.Sprintf("when %s needed entries that the leader %s had purged", omTitles[x], omTitles[s.leader()])
}

func (n narrator) describeMissingPeer(at engine.Moment) string {
	s := stateAt(at, at.Step)
	for x := range int8(oms) {
		o := &s.oms[x]
		if missing := firstOM(o.missingPeers().Has); o.process == up && o.members.Raft.Has(x) && missing >= 0 {
			return "the snapshot provider of " + omTitles[x] + " lacks " + omTitles[missing]
		}
	}
	return ""
}

// describeGoodEnd returns a sentence about the property that has held in a run.
func (n narrator) describeGoodEnd(at engine.Moment) string {
	s := stateAt(at, at.Step)
	x := firstOM(func(x int8) bool {
		return kit.FirstStep(at.Trace, func(s *state) bool { return s.oms[x].install.Status == ha.Installed }) >= 0
	})
	if l := s.leader(); at.Rule != "provider-mirrors-peers" && x >= 0 && l >= 0 && s.oms[x].applied >= s.oms[l].applied {
		return omTitles[x] + " installs the checkpoint, and catches up"
	}
	return "every snapshot provider has all peers of its OM"
}

// describePatchEffect returns how a step differs from the same step in the unpatched run, or "".
func (n narrator) describePatchEffect(at engine.Moment, unpatched engine.Trace) string {
	s := stateAt(at, at.Step)
	other := engine.StateAt[state](unpatched, at.Step)
	for x := range int8(oms) {
		here, there := &s.oms[x], &other.oms[x]
		if added := firstOM((here.members.Provider &^ there.members.Provider).Has); added >= 0 {
			return fmt.Sprintf("%s adds %s to its snapshot provider, where it would have left it out", omTitles[x], omTitles[added])
		}
		failsOnlyThere := there.install.Status == ha.Failed && here.install.Status != ha.Failed
		if failsOnlyThere && at.Trace.Steps[at.Step].Happened() && !here.members.Provider.Has(there.install.From) {
			return omTitles[x] + " handles the error, where the exception would have escaped"
		}
	}
	return ""
}

// describeSkippedEvent returns what happens instead of an event that the version prevents, or "".
func (n narrator) describeSkippedEvent(at engine.Moment) string {
	event := at.Trace.Event(at.Step)
	s := stateAt(at, at.Step)
	x := firstOM(func(x int8) bool {
		switch event.Action {
		case "notify":
			return string(event.Event) == "notify:"+event.Component+":"+omKeys[x]
		case "install", "install-failed", "reload":
			return event.Component == omKeys[x]
		}
		return false
	})
	switch {
	case x < 0 || s.oms[x].process != up:
		return ""
	case s.oms[x].install.Status == ha.Downloaded && event.Action == "install-failed":
		return omTitles[x] + " has downloaded the checkpoint, and has no error to log"
	case s.oms[x].install.Status == ha.Downloaded:
		return omTitles[x] + " has the checkpoint already, and needs no second try"
	case s.oms[x].install.Status == ha.Unavailable && event.Action == "install-failed" && !n.lacksLeader(s, x):
		return omTitles[x] + " has handled the error, so Ratis has no exception to log"
	case n.mustInstall(s, x) && n.lacksLeader(s, x):
		return omTitles[x] + " has no checkpoint, and is still behind"
	}
	return ""
}
