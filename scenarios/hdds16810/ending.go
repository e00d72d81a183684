package hdds16810

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// narrator words how the runs of a setup end.
type narrator struct{ *model }

func ending(u engine.Setup) engine.Ending {
	n := narrator{newModel(u)}
	claim := func(name, label string) engine.RuleEnding {
		return engine.RuleEnding{Name: name, Label: label, Cause: n.whyClaims, Broken: n.claims, Threat: n.willClaim, Held: n.heldAtClaim, Effect: n.claimEffect, Patch: n.patchOfClaim}
	}
	stall := func(name string) engine.RuleEnding {
		return engine.RuleEnding{Name: name, Label: "stays behind", Cause: n.whyStalls, Broken: n.stalls, Threat: n.willStall, Effect: n.stallEffect,
			Patch: kit.Text("The patch only ever lowers a BCSID. Adopting the BCSID of a peer with an equal tree is left to HDDS-16011.")}
	}
	return engine.Ending{
		Rules: []engine.RuleEnding{
			claim("bcsid-held", "false BCSID"), claim("bcsid-good", "false BCSID"), claim("closed-complete", "hole closed"),
			claim("source-complete", "hole copied"), claim("no-read-of-hole", "hole read"),
			stall("closable"), stall("bcsid-converges"), stall("data-converges"),
		},
		IsRestored: n.isRestored, UsedUp: n.usedUp, RightlyDiffers: n.rightlyDiffers,
		Well: n.well, Healed: n.healed, Acts: n.acts, Instead: n.instead, Limit: n.limit,
	}
}

// ownState returns this setup's part of a state, also with lockstep=on.
func ownState(s engine.State) *state {
	if p, ok := s.(pair); ok {
		return &p.here
	}
	own := s.(state)
	return &own
}

func stateAt(at engine.Moment, step int) *state { return ownState(at.Trace.Steps[max(step, 0)].State) }

// claimant returns the first replica whose BCSID covers a chunk that it lacks, and that chunk. Without
// one it returns a healthy replica whose BCSID covers a damaged chunk, or -1.
func (n narrator) claimant(s *state) (node, chunk int8) {
	for _, mustBeGood := range []bool{false, true} {
		for i := range int8(n.n) {
			r := &s.nodes[i].replica
			if c := r.NotHeld(n.layout, mustBeGood); c >= 0 && (!mustBeGood || r.State != datanode.Unhealthy) {
				return i, c
			}
		}
	}
	return -1, -1
}

// isDamage reports whether a replica has the chunk that it falsely claims, but not intact.
func (n narrator) isDamage(s *state) bool { return n.overClaim(s).Well() }

func (n narrator) isRestored(at engine.Moment) bool {
	s := stateAt(at, at.Step)
	i, _ := n.claimant(s)
	return i < 0 && !slices.ContainsFunc(at.Trace.Steps[at.Step].Verdicts, engine.Verdict.Defect)
}

func (n narrator) healed(at engine.Moment) string {
	i, c := n.claimant(stateAt(at, at.Harm))
	if i < 0 {
		return ""
	}
	now := "no longer does"
	if r := &stateAt(at, at.Step).nodes[i].replica; r.Chunks[c] == datanode.ChunkGood {
		now = "has it now"
	} else if r.State == datanode.Unhealthy {
		now = "is marked UNHEALTHY now"
	}
	return fmt.Sprintf("%s claimed chunk %d without having it intact, and %s.", dn(i), datanode.ChunkNumber(c), now)
}

func (n narrator) claims(at engine.Moment) string {
	s := stateAt(at, at.Step)
	i, c := n.claimant(s)
	switch {
	case i < 0:
		return ""
	case n.isDamage(s):
		return fmt.Sprintf("%s counts as healthy, but its chunk %d is damaged", dn(i), datanode.ChunkNumber(c))
	}
	return fmt.Sprintf("%s claims BCSID %d without chunk %d", dn(i), s.nodes[i].replica.BCSID, datanode.ChunkNumber(c))
}

func (n narrator) willClaim(at engine.Moment) string {
	s := stateAt(at, at.Harm)
	if i, c := n.claimant(s); i >= 0 {
		return fmt.Sprintf("%s will claim BCSID %d without chunk %d", dn(i), s.nodes[i].replica.BCSID, datanode.ChunkNumber(c))
	}
	return ""
}

// source returns the replica that the harm is about, and the peer of the round in which it happens.
// Either may be -1.
func (n narrator) source(at engine.Moment) (node, peer int8) {
	if node, _ = n.claimant(stateAt(at, at.Harm)); node < 0 || at.Harm == 0 {
		return node, -1
	}
	if name, ok := strings.CutPrefix(string(at.Trace.Event(at.Harm).Event), "round:"+dn(node)+":d"); ok {
		return node, int8(u8(name)) - 1
	}
	return node, stateAt(at, at.Harm-1).nodes[node].task.Peer() - 1
}

// claimKind says how a replica has come to claim too much.
type claimKind int8

const (
	byDamage    claimKind = iota // or by anything else that is no reconciliation
	byEachBlock                  // the releases raise with each block
	byPeerBlock                  // the peer has a block above its container BCSID
	byPeerClaim                  // the peer claims too much itself
	byOmission                   // the peer's tree omits what it has lost
	byOlderTree                  // the peer has raised its BCSID, and not yet written its tree
)

func (n narrator) claimKind(at engine.Moment) claimKind {
	s := stateAt(at, at.Harm)
	node, peer := n.source(at)
	if peer < 0 || n.isDamage(s) {
		return byDamage
	}
	_, chunk := n.claimant(s)
	switch p, own := &s.nodes[peer].replica, &s.nodes[node].replica; {
	case n.version(s, node).RaisesPerBlock:
		return byEachBlock
	case p.BCSID < own.BCSID:
		return byPeerBlock
	case !p.Chunks[chunk].Listed():
		return byPeerClaim
	case p.Chunks[chunk] != datanode.ChunkGood:
		return byOmission
	}
	return byOlderTree
}

func (n narrator) whyClaims(at engine.Moment) string {
	node, peer := n.source(at)
	kind := n.claimKind(at)
	if kind == byDamage {
		return kit.Only(n.isDamage(stateAt(at, at.Harm)), "A chunk is damaged on disk, and no scan has found that yet.")
	}
	return fmt.Sprintf(map[claimKind]string{
		byEachBlock: "%s raises its container BCSID with each block that it pulls from %s, whatever its other blocks lack.",
		byPeerBlock: "After a clean round %s raises its container BCSID to the highest block BCSID that it has pulled. But %s, itself partly repaired, serves blocks above its own container BCSID.",
		byPeerClaim: "%s trusts the container BCSID of %s, which was too high already.",
		byOmission:  "%s finds no difference for the chunk, because the Merkle tree of %s omits what that has lost. So the round counts as clean.",
		byOlderTree: "%s compares with an old Merkle tree of %s, which does not list the chunk yet. So the round counts as clean.",
	}[kind], dn(node), dn(peer))
}

func (n narrator) heldAtClaim(at engine.Moment) string {
	node, peer := n.source(at)
	if n.claimKind(at) != byPeerBlock {
		return ""
	}
	s := stateAt(at, at.Step)
	if p := &s.nodes[peer].replica; s.nodes[node].task.Peer()-1 == peer && slices.Max(p.Blocks[:]) > p.BCSID {
		return fmt.Sprintf("when %s turned to %s, which had a block at BCSID %d but container BCSID %d", dn(node), dn(peer), slices.Max(p.Blocks[:]), p.BCSID)
	}
	return ""
}

func (n narrator) claimEffect(at engine.Moment) string {
	if i, c := n.claimant(stateAt(at, at.Step)); i >= 0 {
		return fmt.Sprintf("SCM goes by the container BCSID. It may close %s and copy it, although it lacks chunk %d.", dn(i), datanode.ChunkNumber(c))
	}
	return ""
}

func (n narrator) patchOfClaim(at engine.Moment) string {
	const caps = "The peer sends its container BCSID, and no raise goes above it."
	switch n.claimKind(at) {
	case byDamage:
		return ""
	case byEachBlock, byPeerBlock:
		return caps + " Both datanodes need the patch."
	}
	return caps + " That does not help here, because the peer's BCSID is high enough."
}

// laggards returns the replicas that have every chunk, but not the full BCSID.
func (n narrator) laggards(s *state) (all []int8) {
	for i := range int8(n.n) {
		if r := &s.nodes[i].replica; r.State != datanode.NoReplica && r.Whole(n.layout) && r.BCSID < n.layout.Last() {
			all = append(all, i)
		}
	}
	return all
}

// reconcileAll returns the state after each datanode has reconciled with each other one, again and again.
func (n narrator) reconcileAll(s state) *state {
	for range n.n {
		for i := range int8(n.n) {
			for peer := range int8(n.n) {
				if at := (engine.At{i, peer}); i != peer && n.blocksRound(&s, at).Well() {
					n.round(&s, at, datanode.NoCall, nil)
				}
			}
		}
	}
	return &s
}

// usedUp blames the number of commands if more of them would help, and no complete replica is stuck.
func (n narrator) usedUp(at engine.State) string {
	s := ownState(at)
	if n.grain == grainRound {
		return ""
	}
	later := n.reconcileAll(*s)
	if slices.ContainsFunc(n.laggards(s), func(i int8) bool { return slices.Contains(n.laggards(later), i) }) {
		return ""
	}
	var helped []string
	for i := range int8(n.n) {
		if now, then := &s.nodes[i].replica, &later.nodes[i].replica; now.Chunks != then.Chunks || now.BCSID != then.BCSID {
			helped = append(helped, dn(i))
		}
	}
	if helped == nil {
		return ""
	}
	return joinAnd(helped) + " would need another reconcile command"
}

// isOnHold reports whether SCM keeps the container open although no chunk is missing.
func (n narrator) isOnHold(s *state) bool { return n.dataApart(s).Well() && !n.onHold(s).Well() }

func (n narrator) stalls(at engine.Moment) string {
	s := stateAt(at, at.Step)
	switch stuck := n.laggards(s); {
	case n.isOnHold(s):
		return "BCSIDs stay too low, and SCM never closes the container"
	case len(stuck) == 1:
		return fmt.Sprintf("%s has every chunk, but stays at BCSID %d", dn(stuck[0]), s.nodes[stuck[0]].replica.BCSID)
	case len(stuck) > 1:
		var names []string
		for _, i := range stuck {
			names = append(names, dn(i))
		}
		return fmt.Sprintf("%s have every chunk, but stay below BCSID %d", joinAnd(names), n.layout.Last())
	}
	return ""
}

func (n narrator) willStall(at engine.Moment) string {
	return kit.Only(n.laggards(stateAt(at, at.Harm)) != nil, fmt.Sprintf("a complete replica will stay below BCSID %d", n.layout.Last()))
}

func (n narrator) whyStalls(at engine.Moment) string {
	return kit.Only(n.laggards(stateAt(at, at.Harm)) != nil,
		"A container BCSID rises only with the blocks that a round pulls. Once a replica has every chunk, later rounds pull nothing.")
}

func (n narrator) stallEffect(at engine.Moment) string {
	s := stateAt(at, at.Step)
	if n.isOnHold(s) {
		return "Only an UNHEALTHY replica has the full BCSID, so the container stays QUASI_CLOSED."
	}
	return kit.Only(n.laggards(s) != nil, "Such a replica rejects reads above its BCSID, and is deleted as stale once the container closes.")
}

func (n narrator) limit(at engine.Moment) string {
	s := stateAt(at, at.Harm)
	switch kind := n.claimKind(at); {
	case kind == byOlderTree:
		return "limit-tree-race"
	case kind == byOmission && strings.HasPrefix(n.setup.Get("d1-start"), "gone"):
		return "gone"
	case kind == byOmission:
		return "missing"
	case kind != byDamage:
		return ""
	case n.isOnHold(s):
		return "limit"
	}
	// A replica whose own call has failed stays behind without the patch, too.
	return kit.Only(slices.ContainsFunc(n.laggards(s), func(i int8) bool { return !hasFailedCall(at.Trace, i) }), "limit-order")
}

func hasFailedCall(t engine.Trace, node int8) bool {
	for step := 1; step <= t.Len(); step++ {
		if e := t.Event(step); e.Sign == engine.Fault && e.Component == dn(node) && t.Steps[step].Happened() {
			return true
		}
	}
	return false
}

// lostChunk returns the first chunk that is damaged on some replica and intact on none, or -1.
func (n narrator) lostChunk(s *state) int8 {
	for c := range n.layout.Chunks() {
		if !n.goodSomewhere(s, c) && slices.ContainsFunc(s.nodes[:n.n], func(d node) bool { return d.replica.Chunks[c].Listed() }) {
			return c
		}
	}
	return -1
}

func (n narrator) rightlyDiffers(at engine.Moment) string {
	s := stateAt(at, at.Step)
	if c := n.lostChunk(s); c >= 0 && n.bcsidApart(s).Well() {
		return fmt.Sprintf("No replica has chunk %d intact, and no healthy one claims it. So the replicas rightly differ.", datanode.ChunkNumber(c))
	}
	return ""
}

func (n narrator) well(at engine.Moment) string {
	switch s := stateAt(at, at.Step); {
	case n.lostChunk(s) >= 0:
		return "no healthy replica's BCSID covers the chunk that is lost"
	case n.asked && n.bcsidApart(s).Well():
		return fmt.Sprintf("every replica gets all chunks, and BCSID %d", n.layout.Last())
	}
	return "no BCSID covers a chunk that its replica lacks"
}

func (n narrator) acts(at engine.Moment, shipped engine.Trace) string {
	before, s, other := stateAt(at, at.Step-1), stateAt(at, at.Step), ownState(shipped.Steps[at.Step].State)
	for i := range int8(n.n) {
		was, here, there := before.nodes[i].replica.BCSID, s.nodes[i].replica.BCSID, other.nodes[i].replica.BCSID
		// As shipped, a datanode does not write its tree while a raise is due.
		if event := at.Trace.Event(at.Step); event.Action == "write-tree" && event.Component == dn(i) && at.Trace.Steps[at.Step].Happened() && !shipped.Steps[at.Step].Happened() {
			due, _ := other.nodes[i].task.Raises(&datanode.ReconcileVersion{}, &other.nodes[i].replica)
			there = max(there, due)
		}
		switch {
		case here == there:
		case here == was:
			return fmt.Sprintf("%s keeps BCSID %d, where it would have raised it to %d", dn(i), here, there)
		case here < there:
			return fmt.Sprintf("%s raises its BCSID only to %d, where it would have claimed %d", dn(i), here, there)
		default:
			return fmt.Sprintf("%s raises its BCSID to %d, where it would have stayed at %d", dn(i), here, there)
		}
	}
	return ""
}

func (n narrator) instead(at engine.Moment) string {
	event, s := at.Trace.Event(at.Step), stateAt(at, at.Step)
	for i := range int8(n.n) {
		if event.Action != "raise" || event.Absent != "" || event.Component != dn(i) {
			continue
		}
		node := &s.nodes[i]
		headline := fmt.Sprintf("%s keeps BCSID %d", dn(i), node.replica.BCSID)
		if _, why := node.task.Raises(n.version(s, i), &node.replica); !node.task.Pending() && obstacle(why) != "" {
			headline += ": " + obstacle(why)
		}
		return headline
	}
	return ""
}
