package hdds16810

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// isRestored reports whether no property is violated any more, and no new damage remains. The properties alone are
// not enough: they exempt a replica once it is marked UNHEALTHY, but that mark repairs nothing.
func (n narrator) isRestored(at engine.Moment) bool {
	return !slices.ContainsFunc(at.Trace.Steps[at.Step].Properties, engine.PropertyStatus.IsRequiredViolation) && !n.hasNewDamage(stateAt(at, at.Step))
}

// hasNewDamage reports whether a chunk that some replica had intact at the start is now lost, or
// damaged where it was not.
func (n narrator) hasNewDamage(s *state) bool {
	isDamaged := func(c datanode.Chunk) bool { return c.InMetadata() && c != datanode.ChunkGood }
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

// knownLimit returns the preset of the known limit that a failure belongs to, or "".
func (n narrator) knownLimit(at engine.Moment) string {
	s := stateAt(at, at.Harm)
	if at.Rule == "bcsid-converges" || at.Rule == "closable" {
		if n.isOnHold(s) {
			return "limit"
		}
		return kit.Only(slices.ContainsFunc(n.strandedReplicas(s), func(i int8) bool { return n.isCapped(at, i) }), "limit-order")
	}
	c := n.claimOf(at)
	if n.isAdoptedAfterUpgrade(c) {
		return ""
	}
	switch kind := c.kind; {
	case kind == byOlderTree:
		return "limit-tree-race"
	case kind == byOmission && n.setup.Is("d1-start", "gone-b0"):
		return "gone"
	case kind == byOmission:
		return "missing"
	}
	return ""
}

// isOtherProblem reports whether a failure comes from something other than the report's bug. The cases are a disk
// fault, a read of an incomplete block that was committed at BCSID 0, a difference from the unpatched run of
// lockstep=on, a BCSID adopted only because of an upgrade, and a BCSID that stays too low although no cap held it
// back.
func (n narrator) isOtherProblem(at engine.Moment) bool {
	if at.Rule == "bcsid-converges" {
		neverRaises := func(i int8) bool { return n.neverRaises(at, i) }
		if n.knownLimit(at) != "" {
			return false
		}
		stranded := n.strandedReplicas(stateAt(at, at.Harm))
		return stranded != nil && !slices.ContainsFunc(stranded, neverRaises)
	}
	c := n.claimOf(at)
	return at.Rule == "patch-only-lowers" || c.kind == byDamage || c.kind == byCommitZero || n.isAdoptedAfterUpgrade(c)
}

// lostChunk returns the first chunk that is damaged on some replica and intact on none, or -1.
func (n narrator) lostChunk(s *state) int8 {
	for c := range n.layout.Chunks() {
		if !n.isIntactSomewhere(s, c) && slices.ContainsFunc(s.nodes[:n.nodeCount], func(d node) bool { return d.replica.Chunks[c].InMetadata() }) {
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
			lost = append(lost, fmt.Sprint(datanode.ChunkNumber(c)))
			isDestroyed = isDestroyed || n.isIntactSomewhere(&n.init, c)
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

// reachedBounds names the bounds that block an event in this state: "commands" if a datanode could otherwise
// reconcile again, and "failed calls" if another call could otherwise fail.
func (m *model) reachedBounds(at engine.State) string {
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

// missingCommands names the replicas that more reconcile commands would still change. It returns "" if there are
// none, or if a complete replica would stay at too low a BCSID even with more commands.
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

// lastBlockRound returns the round in which a replica has pulled the last block. isClean is true if
// the unpatched code would have raised the container BCSID in it.
func (n narrator) lastBlockRound(at engine.Moment, node int8) (r peerRound, isClean, ok bool) {
	pull := n.lastBlockPull(at, node, at.Harm)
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
		isClean = why.Well() && !uncapped.Pending()
		if isClean {
			break
		}
	}
	return r, isClean, true
}

// lastBlockPull returns the latest step up to last at which a replica got the last block. It is 0 if the replica had
// that block from the start, and -1 if it never had it.
func (n narrator) lastBlockPull(at engine.Moment, node int8, last int) int {
	return kit.Onset(last, func(step int) bool {
		return slices.Max(stateAt(at, step).nodes[node].replica.Blocks[:]) == n.layout.Last()
	})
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
