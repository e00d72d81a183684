package hdds16810

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// narrator describes how the runs of a setup end.
type narrator struct{ *model }

func ending(u engine.Setup) engine.Ending {
	n := narrator{newModel(u)}
	return engine.Ending{
		Synopsis: n.synopsis,
		Rules: []engine.RuleEnding{
			n.claimEnding("bcsid-held", "false BCSID", "a replica can claim too much"),
			n.claimEnding("bcsid-good", "false BCSID", "a replica can claim too much"),
			n.claimEnding("closed-complete", "hole closed", "SCM can close a bad replica"),
			n.claimEnding("source-complete", "hole copied", "SCM can copy a bad replica"),
			n.claimEnding("no-read-of-hole", "hole read", "a read can miss a chunk"),
			// The first violated property is reported. "closable" and "data-converges" may be violated only because
			// the run has no reconcile command left, so this one comes before them.
			{Name: "bcsid-converges", Label: "stays behind", Risk: "a replica can get stuck",
				Cause: n.stallCause, Broken: n.stallHeadline, Threat: n.stallThreat, Effect: n.stallEffect, Patch: n.withGrainNote(n.stallPatch)},
			{Name: "closable", Label: "stays open", Risk: "a replica can get stuck"},
			{Name: "data-converges", Label: "stays behind", Risk: "a replica can get stuck"},
			{Name: "patch-only-lowers", Label: "raised higher", Risk: "a BCSID can get ahead",
				Broken: n.twinHeadline, Threat: kit.Text("a BCSID or a chunk will differ from the run without the patch"),
				Cause:  n.twinCause,
				Effect: kit.Text("The setting “compare with no patch” runs that code alongside. It counts any higher BCSID as a failure, even a right one."),
				Patch:  kit.Text("The patch only caps a raise, so no BCSID is higher than without it.")},
		},
		IsRestored:     n.isRestored,
		UsedUp:         n.missingCommands, // the bound on commands keeps the replicas from converging
		Spent:          n.reachedBounds,   // a bound keeps an event from happening
		Halted:         n.describeDestroyedChunks,
		RightlyDiffers: n.harmlessDifference,
		Well:           n.goodEnding,
		Healed:         n.healedSentence,
		Acts:           n.patchEffect,
		Instead:        n.skippedRaiseHeadline,
		Limit:          n.knownLimit,
		IsOtherProblem: n.isOtherProblem,
		MayUpgrade:     !slices.Equal(n.versions[:n.nodeCount], n.upgradedVersions[:n.nodeCount]),
		UpgradedTo:     n.upgrades(),
	}
}

// upgrades returns [engine.Ending.UpgradedTo], or nil if the setup has no upgrades.
func (n narrator) upgrades() func(engine.State, string) string {
	if n.setup.Is("upgrade", "off") {
		return nil
	}
	return func(s engine.State, component string) string {
		for i, node := range ownState(s).nodes {
			if node.upgraded && nodeArgs[i].Name == component {
				return n.setup.Get("upgrade")
			}
		}
		return ""
	}
}

// ownState returns this setup's part of a state, also with lockstep=on.
func ownState(s engine.State) *state {
	if p, ok := s.(statePair); ok {
		return &p.here
	}
	own := s.(state)
	return &own
}

func stateAt(at engine.Moment, step int) *state { return ownState(at.Trace.Steps[max(step, 0)].State) }

// withGrainNote wraps a function that describes the patch. With grain=fine-2 it adds a note that the patch takes an
// extra step, so the same events can give different runs.
func (n narrator) withGrainNote(patch func(engine.Moment) string) func(engine.Moment) string {
	return func(at engine.Moment) string {
		text := patch(at)
		return text + kit.Only(text != "" && n.setup.Is("grain", "fine-2"), " With these settings the patch takes an extra step to answer a peer, so the same events can make quite different runs with and without it.")
	}
}

// firstAheadOfTwin returns the first replica that has a higher BCSID than in the run without the
// patch, or -1.
func (n narrator) firstAheadOfTwin(at engine.Moment) int8 {
	p := at.Trace.Steps[at.Step].State.(statePair)
	for i := range int8(n.nodeCount) {
		if p.here.nodes[i].replica.BCSID > p.unpatched.nodes[i].replica.BCSID {
			return i
		}
	}
	return -1
}

func (n narrator) twinHeadline(at engine.Moment) string {
	i := n.firstAheadOfTwin(at)
	if i < 0 {
		return "the chunks differ from those of the unpatched code"
	}
	r := &stateAt(at, at.Step).nodes[i].replica
	rightly := kit.Only(n.firstClaimedChunkNotHeld(r) == noChunk, "rightly ")
	return fmt.Sprintf("%s %sgets to BCSID %d, ahead of the unpatched code", nodeName(i), rightly, r.BCSID)
}

func (n narrator) twinCause(at engine.Moment) string {
	i := n.firstAheadOfTwin(at)
	if i < 0 {
		return "A datanode runs a version that repairs other chunks than the newest unpatched code."
	}
	return nodeName(i) + kit.Only(stateAt(at, at.Step).nodes[i].upgraded, ", after its upgrade,") +
		" runs a version that raises its container BCSID where the newest unpatched code does not."
}

// goodEnding says what has gone right in a run without a failure.
func (n narrator) goodEnding(at engine.Moment) string {
	s := stateAt(at, at.Step)
	switch {
	case n.keepsBCSIDUntilBound(at):
		name := at.Trace.Event(at.Acts).Component
		return fmt.Sprintf("%s keeps BCSID %d, and claims only chunks that it has", name, s.nodes[kit.IndexOf(nodeArgs, name)].replica.BCSID)
	case n.lostChunk(s) >= 0:
		return "no healthy replica raises its BCSID past the damaged chunk"
	case !slices.ContainsFunc(s.nodes[:n.nodeCount], n.isIncomplete):
		return fmt.Sprintf("every replica gets all chunks, and BCSID %d", n.layout.Last())
	}
	return "no BCSID covers a chunk that its replica lacks"
}

// isIncomplete reports whether a datanode lacks an intact chunk, or has a BCSID below the last commit.
func (n narrator) isIncomplete(d node) bool {
	return !n.isIntact(&d.replica) || d.replica.BCSID < n.layout.Last()
}

// keepsBCSIDUntilBound reports whether the run lacks the commands to converge, and the datanode on
// which the patch has acted still has the container BCSID that it had before.
func (n narrator) keepsBCSIDUntilBound(at engine.Moment) bool {
	end := stateAt(at, at.Step)
	if at.Acts < 0 {
		return false // the patch has changed no step
	}
	isBehind := !n.bcsidConverges(end).Well()
	lacksCommands := isBehind && n.missingCommands(*end) != ""
	if !lacksCommands {
		return false
	}
	i := kit.IndexOf(nodeArgs, at.Trace.Event(at.Acts).Component)
	return end.nodes[i].replica.BCSID == stateAt(at, at.Acts-1).nodes[i].replica.BCSID
}

// patchEffect returns how a step's effect on a container BCSID differs from the unpatched run, or "".
func (n narrator) patchEffect(at engine.Moment, unpatched engine.Trace) string {
	before := stateAt(at, at.Step-1)
	s := stateAt(at, at.Step)
	other := ownState(unpatched.Steps[at.Step].State)
	otherBefore := ownState(unpatched.Steps[at.Step-1].State)
	for i := range int8(n.nodeCount) {
		if !isInSameRound(before, otherBefore, i) {
			continue
		}
		if at.Trace.Event(at.Step).Component != nodeName(i) {
			continue // the step is not one of this datanode
		}
		was := before.nodes[i].replica.BCSID
		here := s.nodes[i].replica.BCSID
		there := other.nodes[i].replica.BCSID
		// This step ends the round here, while the unpatched datanode may still have its raise to make.
		// If so, compare with the BCSID that it is about to get.
		if kit.Happens(at.Trace, at.Step, "write-tree") && s.nodes[i].task.Phase != datanode.ReconcileWritten {
			unpatched := &datanode.ReconcileVersion{}
			due, obstacle := other.nodes[i].task.Raises(unpatched, &other.nodes[i].replica)
			if obstacle.Well() { // nothing prevents the raise
				there = due
			}
		}
		if here == there {
			continue
		}
		switch {
		case here == was:
			return fmt.Sprintf("%s keeps BCSID %d, where it would have raised it to %d", nodeName(i), here, there)
		case here < there:
			return fmt.Sprintf("%s raises its BCSID only to %d, where it would have claimed %d", nodeName(i), here, there)
		case there == was:
			return fmt.Sprintf("%s raises its BCSID to %d at this step, while the newest unpatched code keeps %d", nodeName(i), here, there)
		default:
			return fmt.Sprintf("%s raises its BCSID to %d, and the newest unpatched code only to %d", nodeName(i), here, there)
		}
	}
	return ""
}

// isInSameRound reports whether a datanode has got equally far in two runs, so that only its version
// can make their next step differ. Skipped events can leave one run behind.
func isInSameRound(here, there *state, i int8) bool {
	a, b := &here.nodes[i], &there.nodes[i]
	return a.replica.BCSID == b.replica.BCSID && a.replica.Chunks == b.replica.Chunks && a.task.Peer() == b.task.Peer() &&
		(a.task.Phase >= datanode.ReconcileRepairs) == (b.task.Phase >= datanode.ReconcileRepairs)
}

// skippedRaiseHeadline says what happens in place of a raise that this version does not make.
func (n narrator) skippedRaiseHeadline(at engine.Moment) string {
	event := at.Trace.Event(at.Step)
	s := stateAt(at, at.Step)
	if event.Action != "raise" || event.Absent != "" {
		return ""
	}
	for i := range int8(n.nodeCount) {
		hasReachedRepairs := s.nodes[i].task.Phase >= datanode.ReconcileRepairs
		if event.Component != nodeName(i) || !hasReachedRepairs {
			continue
		}
		node := &s.nodes[i]
		if at.Step == at.Acts { // patchEffect already names the BCSID, in the line under the headline
			return nodeName(i) + " ends its round"
		}
		headline := fmt.Sprintf("%s keeps BCSID %d", nodeName(i), node.replica.BCSID)
		_, why := node.task.Raises(n.version(s, i), &node.replica)
		if !node.task.Pending() && raiseObstacle(why) != "" {
			headline += ": " + raiseObstacle(why)
		}
		return headline
	}
	return ""
}
