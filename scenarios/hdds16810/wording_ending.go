package hdds16810

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// narrator words how the runs of a setup end.
type narrator struct{ *model }

func ending(u engine.Setup) engine.Ending {
	n := narrator{newModel(u)}
	return engine.Ending{
		Rules: []engine.RuleEnding{
			n.claimRule("bcsid-held", "false BCSID", "a replica can claim too much"),
			n.claimRule("bcsid-good", "false BCSID", "a replica can claim too much"),
			n.claimRule("closed-complete", "hole closed", "SCM can close a bad replica"),
			n.claimRule("source-complete", "hole copied", "SCM can copy a bad replica"),
			n.claimRule("no-read-of-hole", "hole read", "a read can miss a chunk"),
			// The other two rules may be missed only for lack of a command, so this one comes first.
			{Name: "bcsid-converges", Label: "stays behind", Risk: "a replica can get stuck",
				Cause: n.stallCause, Broken: n.stallHeadline, Threat: n.stallThreat, Effect: n.stallEffect, Patch: n.withGrainNote(n.stallPatch)},
			{Name: "closable", Label: "stays open", Risk: "a replica can get stuck"},
			{Name: "data-converges", Label: "stays behind", Risk: "a replica can get stuck"},
			{Name: "patch-only-lowers", Label: "raised higher", Risk: "a BCSID can get ahead",
				Broken: n.twinHeadline, Threat: kit.Text("a BCSID or a chunk will differ from the run without the patch"),
				Cause:  n.twinCause,
				Effect: kit.Text("The setting “compare with no patch” runs that code alongside. It counts any higher BCSID as harm, even a right one."),
				Patch:  kit.Text("The patch only caps a raise, so no BCSID is higher than without it.")},
		},
		IsRestored: n.isRestored, UsedUp: n.missingCommands, Spent: n.spentBudgets, Halted: n.describeDestroyedChunks, RightlyDiffers: n.harmlessDifference,
		Well: n.goodEnding, Healed: n.healedSentence, Acts: n.patchEffect, Instead: n.skippedRaiseHeadline, Limit: n.knownLimit, IsOtherProblem: n.isOtherProblem,
		MayUpgrade: !slices.Equal(n.versions[:n.nodeCount], n.upgradedVersions[:n.nodeCount]),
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

// withGrainNote adds to the sentences on the patch that it needs other events, if the setup is like that.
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
		if p.here.nodes[i].replica.BCSID > p.shipped.nodes[i].replica.BCSID {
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
	return fmt.Sprintf("%s %sgets to BCSID %d, ahead of the unpatched code", nodeName(i), kit.Only(n.firstClaimedChunkNotHeld(r) == noChunk, "rightly "), r.BCSID)
}

func (n narrator) twinCause(at engine.Moment) string {
	i := n.firstAheadOfTwin(at)
	if i < 0 {
		return "A datanode runs a version that repairs other chunks than the newest unpatched code."
	}
	return nodeName(i) + kit.Only(stateAt(at, at.Step).nodes[i].upgraded, ", after its upgrade,") +
		" runs a version that raises its container BCSID where the newest unpatched code does not."
}

// isRestored demands more than the rules do. They excuse a replica once it is marked UNHEALTHY, but
// that repairs nothing.
func (n narrator) isRestored(at engine.Moment) bool {
	return !slices.ContainsFunc(at.Trace.Steps[at.Step].Verdicts, engine.Verdict.Defect) && !n.hasNewDamage(stateAt(at, at.Step))
}

// hasNewDamage reports whether a chunk that some replica had intact at the start is now lost, or
// damaged where it was not.
func (n narrator) hasNewDamage(s *state) bool {
	isDamaged := func(c datanode.Chunk) bool { return c.Listed() && c != datanode.ChunkGood }
	for c := range n.layout.Chunks() {
		if !n.isIntactSomewhere(&n.init, c) {
			continue
		}
		for i := range n.nodeCount {
			if !n.isIntactSomewhere(s, c) || isDamaged(s.nodes[i].replica.Chunks[c]) && !isDamaged(n.init.nodes[i].replica.Chunks[c]) {
				return true
			}
		}
	}
	return false
}

// strandedReplicas returns the replicas that have every chunk, but not the full BCSID.
func (n narrator) strandedReplicas(s *state) (all []int8) {
	for i := range int8(n.nodeCount) {
		if n.isStranded(s, i) {
			all = append(all, i)
		}
	}
	return all
}

// reconcileAll returns the state after each datanode has reconciled with each other one, again and again.
func (n narrator) reconcileAll(s state) *state {
	for range n.nodeCount {
		for i := range int8(n.nodeCount) {
			for peer := range int8(n.nodeCount) {
				if at := (engine.At{i, peer}); i != peer && n.blocksRound(&s, at).Well() {
					n.round(&s, at, nil)
				}
			}
		}
	}
	return &s
}

// missingCommands blames the number of commands if more of them would help, and no complete replica
// is stuck.
func (n narrator) missingCommands(at engine.State) string {
	s := ownState(at)
	if n.grain == grainRound {
		return ""
	}
	later := n.reconcileAll(*s)
	if slices.ContainsFunc(n.strandedReplicas(s), func(i int8) bool { return slices.Contains(n.strandedReplicas(later), i) }) {
		return ""
	}
	var helped []string
	for i := range int8(n.nodeCount) {
		if now, then := &s.nodes[i].replica, &later.nodes[i].replica; now.Chunks != then.Chunks || now.BCSID != then.BCSID {
			helped = append(helped, nodeName(i))
		}
	}
	if helped == nil {
		return ""
	}
	return "more reconcile commands would still change " + joinAnd(helped)
}

// isOnHold reports whether SCM keeps the container open although no chunk is missing.
func (n narrator) isOnHold(s *state) bool {
	return n.dataConverges(s).Well() && !n.containerCanClose(s).Well()
}

// stallHeadline names the replicas that stay behind.
func (n narrator) stallHeadline(at engine.Moment) string {
	s := stateAt(at, at.Step)
	switch stuck := n.strandedReplicas(s); {
	case n.isOnHold(s):
		return "BCSIDs stay too low, and SCM never closes the container"
	case slices.ContainsFunc(stuck, func(i int8) bool { return !n.isIntact(&s.nodes[i].replica) }):
		return fmt.Sprintf("%s can pull nothing more, and will not reach BCSID %d", joinAnd(nodeNames(stuck)), n.layout.Last())
	case len(stuck) == 1:
		return fmt.Sprintf("%s has every chunk, but stays at BCSID %d", nodeName(stuck[0]), s.nodes[stuck[0]].replica.BCSID)
	case len(stuck) > 1:
		return fmt.Sprintf("%s have every chunk, but stay below BCSID %d", joinAnd(nodeNames(stuck)), n.layout.Last())
	}
	return ""
}

func nodeNames(nodes []int8) (names []string) {
	for _, i := range nodes {
		names = append(names, nodeName(i))
	}
	return names
}

// stallThreat announces that a replica will stay behind.
func (n narrator) stallThreat(at engine.Moment) string {
	return kit.Only(n.strandedReplicas(stateAt(at, at.Harm)) != nil, fmt.Sprintf("a complete replica will stay below BCSID %d", n.layout.Last()))
}

// lastBlockRound returns the round in which a replica has pulled the last block. isClean is true if
// the unpatched code would have raised the container BCSID in it.
func (n narrator) lastBlockRound(at engine.Moment, node int8) (r peerRound, isClean, ok bool) {
	pull := kit.Onset(at.Harm, func(step int) bool {
		return slices.Max(stateAt(at, step).nodes[node].replica.Blocks[:]) == n.layout.Last()
	})
	if r, ok = n.roundAt(at, pull, node); !ok || n.grain == grainRound {
		return r, ok, ok
	}
	for step := pull; step <= at.Harm; step++ {
		d := &stateAt(at, step).nodes[node]
		if d.task.Phase < datanode.ReconcileRepairs {
			break
		}
		uncapped := d.task
		uncapped.PeerKnown = false
		_, why := uncapped.Raises(&datanode.ReconcileVersion{}, &d.replica)
		if isClean = why.Well() && !uncapped.Pending(); isClean {
			break
		}
	}
	return r, isClean, true
}

// isCapped reports whether a replica has got the last block in a clean round, from a peer that sent a
// lower BCSID.
func (n narrator) isCapped(at engine.Moment, node int8) bool {
	r, isClean, _ := n.lastBlockRound(at, node)
	return isClean && r.isSent && r.bcsid < n.layout.Last()
}

// neverRaises reports whether a replica has got the last block in a clean round, from a peer that sent
// no BCSID, while its own version needs one.
func (n narrator) neverRaises(at engine.Moment, node int8) bool {
	r, isClean, _ := n.lastBlockRound(at, node)
	return isClean && !r.isSent && r.version.NeedsBCSID
}

// stallCause explains why each stranded replica has not reached the full BCSID.
func (n narrator) stallCause(at engine.Moment) string {
	s := stateAt(at, at.Harm)
	stuck := n.strandedReplicas(s)
	if stuck == nil {
		return ""
	}
	cause := "A round raises the container BCSID for the blocks that it pulls. Once a replica has every chunk, later rounds pull nothing."
	later := n.reconcileAll(*s)
	for _, i := range stuck {
		switch r, isClean, isPulled := n.lastBlockRound(at, i); {
		case !n.isStranded(later, i) && n.version(s, i).AdoptsEqual:
			cause += fmt.Sprintf(" The version of %s also adopts the BCSID of an equal tree, so more reconcile commands would still raise %[1]s.", nodeName(i))
		case !n.isStranded(later, i):
			cause += fmt.Sprintf(" With more reconcile commands %s would still rise.", nodeName(i))
		case slices.Max(n.init.nodes[i].replica.Blocks[:]) == n.layout.Last():
			cause += fmt.Sprintf(" %s has the highest block from the start, so it never pulls that block.", nodeName(i))
		case n.isCapped(at, i):
			cause += fmt.Sprintf(" %s gets the highest block from %s, and is capped at that peer's lower BCSID.", nodeName(i), nodeName(r.peer))
		case isPulled && !r.isSent && r.version.NeedsBCSID:
			cause += fmt.Sprintf(" A peer sends no BCSID to %s, whose version then raises nothing.", nodeName(i))
		case isPulled && !isClean && !r.version.RaisesPerBlock:
			cause += fmt.Sprintf(" %s gets the highest block in a round that is not clean, and so raises nothing.", nodeName(i))
		}
	}
	if adopters := slices.DeleteFunc(stuck, func(i int8) bool { return !n.version(s, i).AdoptsEqual || !n.isStranded(later, i) }); len(adopters) > 0 {
		isPicky := slices.ContainsFunc(adopters, func(i int8) bool { return n.version(s, i).AdoptsHealthyOnly })
		cause += " " + joinAnd(nodeNames(adopters)) + " would adopt the BCSID of a " + kit.Only(isPicky, "healthy, ") + "patched peer with an equal tree, but no such peer has a higher one."
	}
	return cause
}

// stallPatch says what the patch has to do with a replica that stays behind.
func (n narrator) stallPatch(at engine.Moment) string {
	const adoption = "Adopting the BCSID of a peer with an equal tree is left to HDDS-16011."
	stuck := n.strandedReplicas(stateAt(at, at.Harm))
	if slices.ContainsFunc(stuck, func(i int8) bool { return n.neverRaises(at, i) }) {
		return "If a peer sends no BCSID, the patch does not cap the raise. Such a round then does not hold a replica back, but can make it claim too much."
	}
	if capped := slices.DeleteFunc(stuck, func(i int8) bool { return !n.isCapped(at, i) }); len(capped) > 0 {
		return "The cap that holds " + joinAnd(nodeNames(capped)) + " back comes from the patch, where it prevents false claims. " + adoption
	}
	return kit.Only(n.stallCause(at) != "", "The patch only limits a raise. "+adoption)
}

func (n narrator) stallEffect(at engine.Moment) string {
	s := stateAt(at, at.Step)
	hasFull := slices.ContainsFunc(s.nodes[:n.nodeCount], func(d node) bool {
		return d.replica.BCSID == n.layout.Last() && d.replica.State != datanode.Unhealthy
	})
	switch {
	case n.isOnHold(s):
		return "Only an UNHEALTHY replica has the highest BCSID, so the container stays QUASI_CLOSED."
	case n.strandedReplicas(s) == nil:
		return ""
	case hasFull && !n.isSuiteLayout:
		return "Such a replica rejects reads above its BCSID, and SCM can delete it as stale from a closed container."
	}
	return "Such a replica rejects reads above its BCSID."
}

// knownLimit returns the preset of the known limit that a harm belongs to, or "".
func (n narrator) knownLimit(at engine.Moment) string {
	s := stateAt(at, at.Harm)
	if at.Rule == "bcsid-converges" || at.Rule == "closable" {
		if n.isOnHold(s) {
			return "limit"
		}
		return kit.Only(slices.ContainsFunc(n.strandedReplicas(s), func(i int8) bool { return n.isCapped(at, i) }), "limit-order")
	}
	c := n.claimOf(at)
	switch kind := c.kind; {
	case n.isAdoptedAfterUpgrade(c):
	case kind == byOlderTree:
		return "limit-tree-race"
	case kind == byOmission && n.setup.Is("d1-start", "gone-b0"):
		return "gone"
	case kind == byOmission:
		return "missing"
	}
	return ""
}

// isOtherProblem reports a disk fault, a read that the layout lets pass, a difference from the compared
// run, an adoption that only an upgrade allows, and a stall that no cap has caused.
func (n narrator) isOtherProblem(at engine.Moment) bool {
	if at.Rule == "bcsid-converges" {
		neverRaises := func(i int8) bool { return n.neverRaises(at, i) }
		return n.knownLimit(at) == "" && n.stallCause(at) != "" && !slices.ContainsFunc(n.strandedReplicas(stateAt(at, at.Harm)), neverRaises)
	}
	c := n.claimOf(at)
	return at.Rule == "patch-only-lowers" || c.kind == byDamage || c.kind == byCommitZero || n.isAdoptedAfterUpgrade(c)
}

// lostChunk returns the first chunk that is damaged on some replica and intact on none, or -1.
func (n narrator) lostChunk(s *state) int8 {
	for c := range n.layout.Chunks() {
		if !n.isIntactSomewhere(s, c) && slices.ContainsFunc(s.nodes[:n.nodeCount], func(d node) bool { return d.replica.Chunks[c].Listed() }) {
			return c
		}
	}
	return -1
}

// describeDestroyedChunks names the chunks that are intact nowhere, if a disk fault has taken the last
// copy of one.
func (n narrator) describeDestroyedChunks(at engine.State) string {
	var lost []string
	isDestroyed := false
	for c := range n.layout.Chunks() {
		if !n.isIntactSomewhere(ownState(at), c) {
			lost, isDestroyed = append(lost, fmt.Sprint(datanode.ChunkNumber(c))), isDestroyed || n.isIntactSomewhere(&n.init, c)
		}
	}
	return kit.Only(isDestroyed, "disk faults leave no intact copy of chunk"+kit.Only(len(lost) > 1, "s")+" "+joinAnd(lost))
}

// harmlessDifference explains why the replicas may differ, if a chunk is intact nowhere.
func (n narrator) harmlessDifference(at engine.Moment) string {
	s := stateAt(at, at.Step)
	if c := n.lostChunk(s); c >= 0 && n.bcsidConverges(s).Well() {
		return fmt.Sprintf("No replica has chunk %d intact, so nothing can repair it. No healthy replica claims it.", datanode.ChunkNumber(c))
	}
	return ""
}

// goodEnding says what has gone right in a run without harm.
func (n narrator) goodEnding(at engine.Moment) string {
	switch s, skipped := stateAt(at, at.Step), firstSkippedComparison(at.Trace); {
	case skipped >= 0 && at.Acts < 0: // a patched peer answers in two steps, so it is another run
		return fmt.Sprintf("no harm, but in another run: this version skips step %d", skipped)
	case n.lostChunk(s) >= 0:
		return "no healthy replica raises its BCSID past the lost chunk"
	case !slices.ContainsFunc(s.nodes[:n.nodeCount], func(d node) bool { return !n.isIntact(&d.replica) || d.replica.BCSID < n.layout.Last() }):
		return fmt.Sprintf("every replica gets all chunks, and BCSID %d", n.layout.Last())
	}
	return "no BCSID covers a chunk that its replica lacks"
}

// firstSkippedComparison returns the first step at which a datanode cannot compare Merkle trees, or -1.
func firstSkippedComparison(t engine.Trace) int {
	for step := 1; step <= t.Len(); step++ {
		if t.Event(step).Action == "fetch" && !t.Steps[step].Happened() {
			return step
		}
	}
	return -1
}

// patchEffect says how a step has changed a container BCSID otherwise than without the patch.
func (n narrator) patchEffect(at engine.Moment, shipped engine.Trace) string {
	before, s, other := stateAt(at, at.Step-1), stateAt(at, at.Step), ownState(shipped.Steps[at.Step].State)
	for i := range int8(n.nodeCount) {
		if !isInSameRound(before, ownState(shipped.Steps[at.Step-1].State), i) || at.Trace.Event(at.Step).Component != nodeName(i) {
			continue
		}
		was, here, there := before.nodes[i].replica.BCSID, s.nodes[i].replica.BCSID, other.nodes[i].replica.BCSID
		// This step ends a round in which a raise is still due as shipped.
		if kit.Happens(at.Trace, at.Step, "write-tree") && s.nodes[i].task.Phase != datanode.ReconcileWritten {
			if due, why := other.nodes[i].task.Raises(&datanode.ReconcileVersion{}, &other.nodes[i].replica); why.Well() {
				there = due
			}
		}
		switch {
		case here == there:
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
	event, s := at.Trace.Event(at.Step), stateAt(at, at.Step)
	for i := range int8(n.nodeCount) {
		if event.Action != "raise" || event.Absent != "" || event.Component != nodeName(i) || s.nodes[i].task.Phase < datanode.ReconcileRepairs {
			continue
		}
		node := &s.nodes[i]
		if at.Step == at.Acts { // the line under the headline has the result
			return nodeName(i) + " ends its round"
		}
		headline := fmt.Sprintf("%s keeps BCSID %d", nodeName(i), node.replica.BCSID)
		if _, why := node.task.Raises(n.version(s, i), &node.replica); !node.task.Pending() && raiseObstacle(why) != "" {
			headline += ": " + raiseObstacle(why)
		}
		return headline
	}
	return ""
}

// spentBudgets names the commands if a datanode could start to reconcile again, and the failed calls if
// one more could fail.
func (m *model) spentBudgets(at engine.State) string {
	s := ownState(at)
	lacksCommand := func(d node) bool {
		return d.commandsLeft == 0 && d.replica.State != datanode.NoReplica && d.task.Phase == datanode.ReconcileIdle
	}
	return kit.Budgets(
		kit.Only(m.grain != grainRound && slices.ContainsFunc(s.nodes[:m.nodeCount], lacksCommand), "commands"),
		kit.Only(m.init.failuresLeft > 0 && s.failuresLeft == 0 && m.couldFail(*s), "failed calls"))
}

// couldFail reports whether a call could fail if the run had a failure left.
func (m *model) couldFail(s state) bool {
	s.failuresLeft = 1
	for i := range int8(m.nodeCount) {
		for peer := range int8(m.nodeCount) {
			for _, call := range rpcArgs {
				if i != peer && m.blocksFailRPC(&s, engine.At{i, peer, call.N}).Well() {
					return true
				}
			}
		}
	}
	return false
}
