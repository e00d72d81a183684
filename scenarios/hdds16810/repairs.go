package hdds16810

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// repairs are the repair of a block, whole or chunk by chunk.
func (m *model) repairs() []action {
	third := func(at engine.At) int8 { return at[2] }
	blockOf := func(at engine.At) int8 { return at[2] / datanode.ChunksPerBlock }
	const ozone = "KeyValueHandler.reconcileChunksPerBlock"
	repair := action{Name: "repair", Key: "rp", Group: engine.GroupTask, Fair: true, Each: with(blockArgs),
		Label: "{0} pulls {2} from {1}", Ozone: ozone, Absent: m.block(m.in(grainFine, grainFine2), third),
		Unless: func(s *state, at engine.At) engine.Reason { return s.nodes[at[0]].task.BlocksRepair(at[1]+1, at[2]) },
		Do:     func(s *state, at engine.At, r *engine.Recorder) { m.repair(s, at, datanode.NoCall, r) },
		Says:   m.saysRepair}
	read := action{Name: "read-chunk", Key: "rc", Group: engine.GroupTask, Fair: true, Each: with(chunkArgs),
		Label: "{0} pulls {2} from {1}", Ozone: ozone, Absent: m.block(m.in(grainChunk), blockOf),
		Unless: func(s *state, at engine.At) engine.Reason {
			return s.nodes[at[0]].task.BlocksReadChunk(&s.nodes[at[0]].replica, &s.nodes[at[1]].replica, at[1]+1, at[2])
		},
		Do:   func(s *state, at engine.At, r *engine.Recorder) { m.readChunk(s, at, false, r) },
		Says: brief("%s pulls %s from %s", "pull %s", chunkArgs)}
	put := action{Name: "put-block", Key: "pb", Group: engine.GroupTask, Fair: true, Each: with(blockArgs),
		Label: "{0} stores the metadata of {2}, pulled from {1}", Ozone: ozone, Absent: m.block(m.in(grainChunk), third),
		Unless: func(s *state, at engine.At) engine.Reason {
			return s.nodes[at[0]].task.BlocksPutBlock(&s.nodes[at[0]].replica, &s.nodes[at[1]].replica, at[1]+1, at[2])
		},
		Do:   func(s *state, at engine.At, r *engine.Recorder) { m.putBlock(s, at, false, r) },
		Says: brief("%s stores the metadata of %s, pulled from %s", "store %s", blockArgs)}
	return []action{repair, read, put}
}

// brief words an event of two datanodes and a third argument.
func brief(sentence, short string, third []engine.Arg) func(*state, engine.At) engine.Words {
	return func(_ *state, at engine.At) engine.Words {
		name := third[at[2]].Title
		return engine.Words{Sentence: fmt.Sprintf(sentence, dn(at[0]), name, dn(at[1])), Brief: fmt.Sprintf(short, name)}
	}
}

func (m *model) repair(s *state, at engine.At, failing int8, r *engine.Recorder) {
	n, p := &s.nodes[at[0]], &s.nodes[at[1]]
	n.task.RepairBlock(m.version(s, at[0]), &n.replica, &p.replica, failing, datanode.Tell(at[0]+1, r))
}

// readChunk reads the next chunk; the first event of a block is its GetBlock too.
func (m *model) readChunk(s *state, at engine.At, fails bool, r *engine.Recorder) {
	n, p, say := &s.nodes[at[0]], &s.nodes[at[1]], datanode.Tell(at[0]+1, r)
	if !n.task.Repair.Active {
		n.task.BeginRepair(&n.replica, &p.replica, false, say)
	}
	n.task.ReadChunk(&n.replica, &p.replica, fails, say)
}

func (m *model) putBlock(s *state, at engine.At, fails bool, r *engine.Recorder) {
	n, p, say := &s.nodes[at[0]], &s.nodes[at[1]], datanode.Tell(at[0]+1, r)
	if !n.task.Repair.Active {
		n.task.BeginRepair(&n.replica, &p.replica, fails, say)
	}
	n.task.PutBlock(m.version(s, at[0]), &n.replica, say)
}

// saysRepair says which chunks of the block are pulled, and whether that raises the container BCSID.
func (m *model) saysRepair(s *state, at engine.At) engine.Words {
	try := *s
	m.repair(&try, at, datanode.NoCall, nil)
	before, after := &s.nodes[at[0]].replica, &try.nodes[at[0]].replica
	var pulled []int
	for c := range m.layout.Chunks() {
		if after.Chunks[c] == datanode.ChunkGood && before.Chunks[c] != datanode.ChunkGood {
			pulled = append(pulled, datanode.ChunkNumber(c))
		}
	}
	chunks := "no chunk"
	if len(pulled) > 0 {
		chunks = numbered("chunk", pulled)
	}
	sentence := fmt.Sprintf("%s pulls %s of block %d from %s", dn(at[0]), chunks, at[2], dn(at[1]))
	return engine.Words{Sentence: sentence + raiseClause(before, after), Brief: "repair " + blockArgs[at[2]].Title}
}

// raiseClause ends the sentence of an event that has raised the container BCSID on its way.
func raiseClause(before, after *datanode.Replica) string {
	if before.BCSID == after.BCSID {
		return ""
	}
	return fmt.Sprintf(" and raises its BCSID to %d", after.BCSID)
}

// ends are the raise and the tree, at the end of a round.
func (m *model) ends() []action {
	raise := action{Name: "raise", Key: "ra", Group: engine.GroupTask, Fair: true, Each: engine.Each(nodeArgs),
		Label: "{0} raises its container BCSID", Ozone: "KeyValueHandler.advanceContainerBcsIdForFullyCoveredRound",
		Absent: m.absent(1, m.in(grainFine, grainFine2, grainChunk)),
		Unless: func(s *state, at engine.At) engine.Reason {
			return s.nodes[at[0]].task.BlocksRaise(m.version(s, at[0]), &s.nodes[at[0]].replica)
		},
		Do: func(s *state, at engine.At, r *engine.Recorder) {
			n := &s.nodes[at[0]]
			n.task.Raise(m.version(s, at[0]), &n.replica)
			s.ended(at[0], r)
		},
		Says: func(s *state, at engine.At) engine.Words {
			n := &s.nodes[at[0]]
			to, _ := n.task.Raises(m.version(s, at[0]), &n.replica)
			return engine.Words{Sentence: fmt.Sprintf("%s raises its container BCSID to %d", dn(at[0]), to), Brief: "raise BCSID"}
		}}
	write := action{Name: "write-tree", Key: "wt", Group: engine.GroupTask, Fair: true, Each: engine.Each(nodeArgs),
		Label: "{0} writes its Merkle tree", Ozone: "KeyValueHandler.updateAndGetContainerChecksum",
		Absent: m.absent(1, m.in(grainFine, grainFine2, grainChunk)),
		Unless: func(s *state, at engine.At) engine.Reason {
			return s.nodes[at[0]].task.BlocksWriteTree(m.version(s, at[0]), &s.nodes[at[0]].replica)
		},
		Do:   func(s *state, at engine.At, r *engine.Recorder) { m.writeTree(s, at[0], r) },
		Says: m.saysWriteTree}
	return []action{raise, write}
}

func (m *model) writeTree(s *state, i int8, r *engine.Recorder) {
	n := &s.nodes[i]
	datanode.Tell(i+1, r).Wrote(n.task.Peer(), n.replica.Tree != n.task.Tree)
	n.task.WriteTree(m.version(s, i), &n.replica)
	s.ended(i, r)
}

// saysWriteTree is where a round says why it raised nothing.
func (m *model) saysWriteTree(s *state, at engine.At) engine.Words {
	n := &s.nodes[at[0]]
	w := engine.Words{Sentence: dn(at[0]) + " writes its Merkle tree", Brief: "write tree"}
	if _, why := n.task.Raises(m.version(s, at[0]), &n.replica); obstacle(why) != "" {
		w.Sentence += fmt.Sprintf(" and keeps BCSID %d: %s", n.replica.BCSID, obstacle(why))
	}
	return w
}

// rounds is a whole round as one event, with the scan after it: a coarser
// model, in which a datanode may reconcile with any peer at any time.
func (m *model) rounds() action {
	return action{Name: "round", Key: "rn", Group: engine.GroupTask, Fair: true, Each: engine.Pairs(nodeArgs),
		Label: "{0} reconciles with {1}", Ozone: "KeyValueHandler.reconcileContainerInternal",
		Absent: m.absent(2, m.in(grainRound)),
		Unless: func(s *state, at engine.At) engine.Reason { return m.blocksRound(s, at) },
		Do: func(s *state, at engine.At, r *engine.Recorder) {
			m.round(s, at, datanode.NoCall, r)
		},
		Says: func(s *state, at engine.At) engine.Words {
			try := *s
			m.round(&try, at, datanode.NoCall, nil)
			sentence := fmt.Sprintf("%s reconciles with %s", dn(at[0]), dn(at[1]))
			return engine.Words{Sentence: sentence + raiseClause(&s.nodes[at[0]].replica, &try.nodes[at[0]].replica), Brief: "repair from " + dn(at[1])}
		}}
}

func (m *model) blocksRound(s *state, at engine.At) engine.Reason {
	switch {
	case s.nodes[at[0]].replica.State == datanode.NoReplica:
		return engine.Because("it has no replica")
	case s.nodes[at[1]].replica.State == datanode.NoReplica:
		return engine.Because("d{0} has no replica", int(at[1])+1)
	}
	return engine.Reason{}
}

// round is fetch, repairs, raise, tree and scan. It reports whether it came to
// make the failing call, which fails once.
func (m *model) round(s *state, at engine.At, failing int8, r *engine.Recorder) (called bool) {
	i := at[0]
	n, p, v := &s.nodes[i], &s.nodes[at[1]], m.version(s, i)
	n.task.Start(&n.replica, [datanode.MaxPeers]int8{at[1] + 1})
	m.fetch(s, i, at[1], r)
	for n.task.Phase != datanode.ReconcileIdle {
		switch {
		case n.task.Pending():
			call := datanode.NoCall
			if !called && m.calls(&n.task, &n.replica, &p.replica, failing) {
				called, call = true, min(failing, datanode.GetBlock)
			}
			n.task.RepairBlock(v, &n.replica, &p.replica, call, datanode.Tell(i+1, r))
		case n.task.BlocksRaise(v, &n.replica).Well():
			n.task.Raise(v, &n.replica)
		default:
			datanode.Tell(i+1, r).Wrote(n.task.Peer(), n.replica.Tree != n.task.Tree)
			n.task.WriteTree(v, &n.replica)
		}
	}
	n.replica.Scan(dn(i), r)
	n.scanDue = false
	return called
}

// calls reports whether the repair of the next block makes a call.
func (m *model) calls(t *datanode.Reconciliation, own, peer *datanode.Replica, call int8) bool {
	switch {
	case call >= datanode.GetBlock:
		return t.Head() == call-datanode.GetBlock && !t.Repair.Active
	case call >= 0:
		return t.Head() == call/datanode.ChunksPerBlock && t.Reads(own, peer, call)
	}
	return false
}

// scan is the on-demand scan after a task, or with scanner=on one at any time.
func (m *model) scan() action {
	return action{Name: "scan", Key: "sc", Group: engine.GroupTask, Fair: true, Each: engine.Each(nodeArgs),
		Label: "{0} scans its replica", Ozone: "OnDemandContainerScanner.scanContainerWithoutGap", Absent: m.absent(1, m.scans()),
		Unless: func(s *state, at engine.At) engine.Reason {
			n := &s.nodes[at[0]]
			if why := n.replica.BlocksScan(); !why.Well() || n.scanDue || m.scanner {
				return why
			}
			return engine.Because("it scans only after a reconciliation")
		},
		Do: func(s *state, at engine.At, r *engine.Recorder) {
			s.nodes[at[0]].scanDue = false
			s.nodes[at[0]].replica.Scan(dn(at[0]), r)
		}}
}

func (m *model) scans() string {
	if m.grain == grainRound && !m.scanner {
		return "with grain=round a scan is part of each round"
	}
	return ""
}
