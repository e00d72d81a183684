package hdds16810

import (
	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// environmentActions returns what happens to the datanodes from outside. Each needs a setting.
func (m *model) environmentActions() []action {
	return []action{
		{Name: "place", Key: "pl", Group: engine.GroupEnvironment, Each: engine.Each(nodeArgs[3:]),
			Absent: m.absent(1, ""), Unless: blocksPlaceEmptyReplica, Do: placeEmptyReplica},
		{Name: "fail-rpc", Key: "fr", Group: engine.GroupEnvironment, Sign: engine.Fault, Each: nodePairsWithArgs(rpcArgs),
			Ozone: "ContainerProtocolCalls", Absent: m.absentRPC(), Unless: m.blocksFailRPC, Do: m.failRPC},
		{Name: "damage", Key: "dm", Group: engine.GroupEnvironment, Sign: engine.Fault, Each: damageArgs(),
			Absent: m.absentDamage(), Unless: blocksDamageReplica, Do: damageReplica},
		{Name: "upgrade", Key: "up", Group: engine.GroupEnvironment, Each: engine.Each(nodeArgs),
			Absent: m.absent(1, kit.NotOff(m.setup, "upgrade")), Unless: blocksUpgrade, Do: upgrade},
	}
}

// blocksPlaceEmptyReplica lets the spare datanode get an empty replica.
func blocksPlaceEmptyReplica(s *state, at engine.At) engine.Reason {
	if s.nodes[at[0]].hasReplica() {
		return engine.Because("it has a replica")
	}
	return engine.Reason{}
}

func placeEmptyReplica(s *state, at engine.At, _ *engine.Recorder) {
	s.nodes[at[0]].replica = datanode.Replica{State: datanode.QuasiClosed, Origin: numberOf(at[0])}
}

// blocksFailRPC lets a call fail if the next step of the datanode would make it.
func (m *model) blocksFailRPC(s *state, at engine.At) engine.Reason {
	if s.failuresLeft == 0 {
		return engine.Because("no more calls fail in this run")
	}
	n := &s.nodes[at[0]]
	peer := at[1]
	call := rpc(at[2])
	switch {
	case m.grain == grainRound:
		return m.blocksFailureInRound(s, at)
	case call == getChecksumInfo:
		return n.task.BlocksFetch(numberOf(peer))
	case m.grain == grainChunk && !call.isGetBlock():
		return blocksReadChunk(s, at)
	}
	switch why := n.task.BlocksRepair(numberOf(peer), call.block()); {
	case !why.Well() || n.nextRepairMakesCall(call, &s.nodes[peer].replica):
		return why
	case call.isGetBlock():
		return engine.Because("it has got an answer for block {0} already", int(call.block()))
	}
	return engine.Because("it does not pull chunk {0}", datanode.ChunkNumber(call.chunk()))
}

// blocksFailureInRound lets a call fail if a whole round would come to make it.
func (m *model) blocksFailureInRound(s *state, at engine.At) engine.Reason {
	peer := at[1]
	call := rpc(at[2])
	if why := m.blocksRound(s, at); !why.Well() || call == getChecksumInfo {
		return why
	}
	if trial := *s; !m.runRound(&trial, at, call, nil) {
		return engine.Because("it does not ask d{0} for this", int(numberOf(peer)))
	}
	return engine.Reason{}
}

// failRPC does the step that makes the call, with that call failing. Nothing is retried.
func (m *model) failRPC(s *state, at engine.At, r *engine.Recorder) {
	s.failuresLeft--
	i := at[0]
	peer := at[1]
	call := rpc(at[2])
	switch {
	case m.grain == grainRound && call == getChecksumInfo:
		logOf(i, r).Unreached(numberOf(peer))
		s.nodes[i].replica.Scan(nodeName(i), r)
	case m.grain == grainRound:
		m.runRound(s, at, call, r)
	case call == getChecksumInfo:
		s.skipPeer(i, peer, r)
	case m.grain == grainChunk && call.isGetBlock():
		m.putBlock(s, at, call, r)
	case m.grain == grainChunk:
		readChunk(s, at, call, r)
	default:
		m.repair(s, at, call, r)
	}
}

// blocksDamageReplica lets a disk fault hit an intact chunk, or the file of a block that has one.
func blocksDamageReplica(s *state, at engine.At) engine.Reason {
	replica := &s.nodes[at[0]].replica
	part := diskPart(at[1])
	for chunk := range int8(datanode.MaxChunks) {
		if part.contains(chunk) && replica.Chunks[chunk] == datanode.ChunkGood {
			return engine.Reason{}
		}
	}
	return engine.Because("there is nothing intact to damage")
}

func damageReplica(s *state, at engine.At, _ *engine.Recorder) {
	damageDisk(&s.nodes[at[0]].replica, diskPart(at[1]), damageKinds[at[2]].to)
}

// damageDisk changes what is on disk. The metadata and the Merkle tree stay as they are.
func damageDisk(r *datanode.Replica, part diskPart, to datanode.Chunk) {
	if part.isFile() {
		r.LoseFile(part.block())
		return
	}
	r.Damage(int8(part), to)
}

// blocksUpgrade lets a datanode get another version once, between two tasks.
func blocksUpgrade(s *state, at engine.At) engine.Reason {
	switch n := &s.nodes[at[0]]; {
	case n.upgraded:
		return engine.Because("it is upgraded already")
	case n.isReconciling():
		return engine.Because("it is still reconciling")
	}
	return engine.Reason{}
}

func upgrade(s *state, at engine.At, _ *engine.Recorder) { s.nodes[at[0]].upgraded = true }
