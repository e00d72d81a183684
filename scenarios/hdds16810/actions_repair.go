package hdds16810

import "interleave/engine"

// repairActions returns the repair of a block: as one event, or with grain=chunk as one for each
// chunk and one for the metadata. Their arguments are the datanode, its peer, and the block or chunk.
func (m *model) repairActions() []action {
	blockArg := func(at engine.At) int8 { return at[2] }
	blockOfChunkArg := func(at engine.At) int8 { return diskPart(at[2]).block() }
	return []action{
		{Name: "repair", Key: "rp", Group: engine.GroupTask, Fair: true, Each: nodePairsWithArgs(blockArgs),
			Ozone: "KeyValueHandler.reconcileChunksPerBlock", Absent: m.absentBlock(m.absentUnlessGrain(grainFine, grainFine2), blockArg),
			Unless: blocksRepair, Do: func(s *state, at engine.At, r *engine.Recorder) { m.repair(s, at, noRPC, r) }},
		{Name: "read-chunk", Key: "rc", Group: engine.GroupTask, Fair: true, Each: nodePairsWithArgs(chunkArgs),
			Ozone: "KeyValueHandler.reconcileChunksPerBlock", Absent: m.absentBlock(m.absentUnlessGrain(grainChunk), blockOfChunkArg),
			Unless: blocksReadChunk, Do: func(s *state, at engine.At, r *engine.Recorder) { readChunk(s, at, noRPC, r) }},
		{Name: "put-block", Key: "pb", Group: engine.GroupTask, Fair: true, Each: nodePairsWithArgs(blockArgs),
			Ozone: "KeyValueHandler.reconcileChunksPerBlock", Absent: m.absentBlock(m.absentUnlessGrain(grainChunk), blockArg),
			Unless: blocksPutBlock, Do: func(s *state, at engine.At, r *engine.Recorder) { m.putBlock(s, at, noRPC, r) }},
	}
}

// blocksRepair lets a datanode repair the next block of the diff from the peer of its round
// (KeyValueHandler.reconcileChunksPerBlock).
func blocksRepair(s *state, at engine.At) engine.Reason {
	i := at[0]
	peer := at[1]
	block := at[2]
	return s.nodes[i].task.BlocksRepair(numberOf(peer), block)
}

// repair pulls the chunks of the block. The block adopts the peer's block BCSID only if it ends as
// complete as the peer's. failing is the call that fails, or noRPC.
func (m *model) repair(s *state, at engine.At, failing rpc, r *engine.Recorder) {
	i := at[0]
	peer := at[1]
	n := &s.nodes[i]
	n.task.RepairBlock(m.version(s, i), &n.replica, &s.nodes[peer].replica, failing.withinBlock(), logOf(i, r))
	m.recordIfNoRaise(s, i, r)
}

// blocksReadChunk lets a datanode pull the next chunk of that block.
func blocksReadChunk(s *state, at engine.At) engine.Reason {
	n := &s.nodes[at[0]]
	peer := at[1]
	chunk := at[2]
	return n.task.BlocksReadChunk(&n.replica, &s.nodes[peer].replica, numberOf(peer), chunk)
}

func readChunk(s *state, at engine.At, failing rpc, r *engine.Recorder) {
	n := &s.nodes[at[0]]
	peer := &s.nodes[at[1]]
	log := logOf(at[0], r)
	if !n.task.Repair.Active { // the first event of a block also makes its GetBlock call
		n.task.BeginRepair(&n.replica, &peer.replica, false, log)
	}
	n.task.ReadChunk(&n.replica, &peer.replica, failing != noRPC, log)
}

// blocksPutBlock lets a datanode store the metadata of that block, once no chunk is left to pull.
func blocksPutBlock(s *state, at engine.At) engine.Reason {
	n := &s.nodes[at[0]]
	peer := at[1]
	block := at[2]
	return n.task.BlocksPutBlock(&n.replica, &s.nodes[peer].replica, numberOf(peer), block)
}

func (m *model) putBlock(s *state, at engine.At, failing rpc, r *engine.Recorder) {
	n := &s.nodes[at[0]]
	peer := &s.nodes[at[1]]
	log := logOf(at[0], r)
	if !n.task.Repair.Active {
		n.task.BeginRepair(&n.replica, &peer.replica, failing.isGetBlock(), log)
	}
	n.task.PutBlock(m.version(s, at[0]), &n.replica, log)
	m.recordIfNoRaise(s, at[0], r)
}
