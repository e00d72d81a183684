package hdds16810

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// This file describes the runs in which a replica stays below the full BCSID.

// stallHeadline names the worst result of a BCSID that stays too low.
func (n narrator) stallHeadline(at engine.Moment) string {
	s := stateAt(at, at.Step)
	if n.isOnHold(s) {
		return "BCSIDs stay too low, and SCM never closes the container"
	}
	return n.describeStranded(s)
}

// describeStranded returns a clause on the replicas that stay below the full BCSID, or "".
func (n narrator) describeStranded(s *state) string {
	switch stuck := n.strandedReplicas(s); {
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
	stranded := n.strandedReplicas(stateAt(at, at.Harm))
	return kit.Only(stranded != nil, fmt.Sprintf("a complete replica will stay below BCSID %d", n.layout.Last()))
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
	isIrrelevant := func(i int8) bool { return !n.version(s, i).AdoptsEqual || !n.isStranded(later, i) }
	if adopters := slices.DeleteFunc(stuck, isIrrelevant); len(adopters) > 0 {
		isPicky := slices.ContainsFunc(adopters, func(i int8) bool { return n.version(s, i).AdoptsHealthyOnly })
		peer := kit.Only(isPicky, "healthy, ") + "patched peer with an equal tree"
		cause += " " + joinAnd(nodeNames(adopters)) + " would adopt the BCSID of a " + peer + ", but no such peer has a higher one."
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
