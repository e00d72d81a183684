package hdds16810

import (
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// Each property is a function that is named after what it requires. It returns a finding if the property is
// violated in a state, and the zero Reason otherwise. The constant at the end of a finding, from
// drawing_findings.go, only says what to highlight.
//
// In the finding about a chunk, {0} is the datanode, {4} the chunk, {1} its state, {2} its block,
// and {5} the container BCSID.

// allChunks is the title of [model.dataConverges]. The properties that also demand it begin with it.
const allChunks = "Every replica gets all chunks that a peer can supply"

// properties returns the model's properties, in the order of the patch matrix.
func (m *model) properties() []engine.Property[state] {
	all := []engine.Property[state]{
		engine.Always("bcsid-held", "A replica holds every chunk that its BCSID covers, apart from later damage", m.bcsidCoversOnlyHeldChunks),
		engine.Always("bcsid-good", "A healthy replica's BCSID covers only intact chunks", m.bcsidCoversOnlyIntactChunks),
		engine.Always("closed-complete", "SCM closes only replicas that have all they claim", m.closedReplicasAreComplete),
		engine.Always("source-complete", "A healthy copy source has all that it claims", m.copySourcesAreComplete),
		engine.Always("no-read-of-hole", "No replica serves a block with a chunk that it never got", m.servedBlocksHaveNoHole),
		engine.Eventually("data-converges", allChunks, m.dataConverges),
		engine.Eventually("bcsid-converges", allChunks+", and a complete one reports the full BCSID", m.bcsidConverges),
		engine.Eventually("closable", allChunks+", and SCM can close once a healthy one is complete", m.containerCanClose),
	}
	if m.isRepairable {
		all = append(all,
			engine.Reachable("raise-happens", "Reconciliation can raise a container BCSID", m.someBCSIDHasRisen),
			engine.Reachable("full-replica", "A reconciled replica can be complete, with the full BCSID", m.someReplicaBecameComplete))
	}
	return all
}

// bcsidCoversOnlyHeldChunks is the main invariant, from HDDS-16011: a replica with container BCSID N
// holds every chunk committed through N. A chunk that was damaged on disk still counts as held.
func (m *model) bcsidCoversOnlyHeldChunks(s *state) engine.Reason {
	for i := range m.nodeCount {
		r := &s.nodes[i].replica
		if chunk := m.firstClaimedChunkNotHeld(r); chunk != noChunk {
			return chunkFinding(falseClaim, i, r, chunk)
		}
	}
	return engine.Reason{}
}

const falseClaim = "d{0} reports container BCSID {5}, but its chunk {4} is {1:chunk}" + highlightBCSIDAndChunk

// bcsidCoversOnlyIntactChunks also counts damaged chunks. It exempts a replica that is marked
// UNHEALTHY, which nobody takes for complete.
func (m *model) bcsidCoversOnlyIntactChunks(s *state) engine.Reason {
	for i := range m.nodeCount {
		r := &s.nodes[i].replica
		if r.State == datanode.Unhealthy {
			continue
		}
		if chunk := m.firstClaimedChunkNotIntact(r); chunk != noChunk {
			return chunkFinding(falseClaim, i, r, chunk)
		}
	}
	return engine.Reason{}
}

// closedReplicasAreComplete requires that a CLOSED replica has an intact copy of every chunk that its BCSID covers.
// With scm=off nothing is closed, so it also checks the replicas that SCM would force close.
func (m *model) closedReplicasAreComplete(s *state) engine.Reason {
	var wouldClose nodeSet
	if !m.scmActs {
		view := m.fullyInformedSCM(s)
		wouldClose, _ = view.replicasToForceClose()
	}
	for i := range m.nodeCount {
		r := &s.nodes[i].replica
		chunk := m.firstClaimedChunkNotIntact(r)
		if chunk == noChunk {
			continue
		}
		switch {
		case r.State == datanode.Closed:
			return chunkFinding("d{0} is CLOSED at BCSID {5}, but its chunk {4} is {1:chunk}"+highlightBCSIDAndChunk, i, r, chunk)
		case wouldClose[i]:
			return chunkFinding("SCM would force close d{0} at BCSID {5}, but its chunk {4} is {1:chunk}"+highlightBCSIDAndChunk, i, r, chunk)
		}
	}
	return engine.Reason{}
}

// copySourcesAreComplete requires that a replica from which SCM would copy has an intact copy of every chunk that
// its BCSID covers. It exempts a source that is marked UNHEALTHY.
func (m *model) copySourcesAreComplete(s *state) engine.Reason {
	view := m.scmKnowledge(s)
	isSource := view.copySources()
	for i := range m.nodeCount {
		r := &s.nodes[i].replica
		if !isSource[i] || r.State == datanode.Unhealthy {
			continue
		}
		if chunk := m.firstClaimedChunkNotIntact(r); chunk != noChunk {
			return chunkFinding("SCM can copy new replicas from d{0}, whose chunk {4} is {1:chunk}"+highlightBCSIDAndChunk, i, r, chunk)
		}
	}
	return engine.Reason{}
}

// servedBlocksHaveNoHole requires that a read which passes the checks of the container BCSID and of
// the block BCSID finds every chunk of its block. It exempts damaged chunks.
func (m *model) servedBlocksHaveNoHole(s *state) engine.Reason {
	for i := range m.nodeCount {
		r := &s.nodes[i].replica
		if r.State == datanode.NoReplica {
			continue
		}
		for block := range m.layout.Blocks {
			if r.Read(m.layout, block) != datanode.ReadOK {
				continue
			}
			if chunk := firstUnlistedChunk(r, block); chunk != noChunk {
				return chunkFinding("d{0} serves a read of block {2} without chunk {4}"+highlightReadAndChunk, i, r, chunk)
			}
		}
	}
	return engine.Reason{}
}

// dataConverges requires that in the end every replica has every chunk intact. It exempts a chunk
// that is intact nowhere, and the rest of its block: a repair does not write behind a hole.
func (m *model) dataConverges(s *state) engine.Reason {
	blockWithLoss := int8(-1)
	for chunk := range m.layout.Chunks() {
		block := chunk / datanode.ChunksPerBlock
		if !m.isIntactSomewhere(s, chunk) {
			blockWithLoss = block
		}
		if block == blockWithLoss {
			continue
		}
		for i := range m.nodeCount {
			if n := &s.nodes[i]; n.hasReplica() && n.replica.Chunks[chunk] != datanode.ChunkGood {
				return chunkFinding("d{0} lacks chunk {4}, which another replica has ~ d{0} never gets chunk {4}, which another replica has"+highlightChunk, i, &n.replica, chunk)
			}
		}
	}
	return engine.Reason{}
}

// bcsidConverges requires that the data converges, and that a replica with every chunk reports the
// BCSID of the last commit. It names a low BCSID first, because no further command mends that.
func (m *model) bcsidConverges(s *state) engine.Reason {
	var stranded nodeBits
	count := 0
	last := 0
	highestBCSID := 0
	isDamaged := false
	for i := range m.nodeCount {
		if m.isStranded(s, int8(i)) {
			stranded = stranded.with(i)
			count++
			last = i
			highestBCSID = max(highestBCSID, int(s.nodes[i].replica.BCSID))
			isDamaged = isDamaged || !m.isIntact(&s.nodes[i].replica)
		}
	}
	switch {
	case count == 0:
		return m.dataConverges(s)
	case isDamaged:
		return engine.Because("{0:nodes} can pull nothing more, but the BCSID is at most {1} ~ {0:nodes} can pull nothing more, but the BCSID never rises above {1}"+highlightBCSIDs, int(stranded), highestBCSID)
	case count == 1:
		return engine.Because("d{0} has every chunk, but reports only BCSID {1} ~ d{0} has every chunk, but its container BCSID never rises above {1}"+highlightBCSID, last+1, highestBCSID)
	}
	return engine.Because("{0:nodes} have every chunk, but report at most BCSID {1} ~ {0:nodes} have every chunk, but their container BCSIDs never rise above {1}"+highlightBCSIDs, int(stranded), highestBCSID)
}

// isStranded reports whether a replica is behind, and not merely waiting for the repair of a damaged chunk.
func (m *model) isStranded(s *state, i int8) bool {
	r := &s.nodes[i].replica
	return m.isBehind(r) && (m.isIntact(r) || m.dataConverges(s).Well())
}

// isBehind reports whether a replica has every chunk, and a BCSID below the last commit.
func (m *model) isBehind(r *datanode.Replica) bool {
	return r.State != datanode.NoReplica && r.Whole(m.layout) && r.BCSID < m.layout.Last()
}

// isIntact reports whether a replica has every chunk, and none of them is damaged.
func (m *model) isIntact(r *datanode.Replica) bool {
	return !slices.ContainsFunc(r.Chunks[:m.layout.Chunks()], func(c datanode.Chunk) bool { return c != datanode.ChunkGood })
}

// containerCanClose requires that the data converges, and that no UNHEALTHY replica with a higher BCSID then keeps
// the container QUASI_CLOSED. As long as no healthy replica is complete, SCM is right not to close the container.
func (m *model) containerCanClose(s *state) engine.Reason {
	if why := m.dataConverges(s); !why.Well() {
		return why
	}
	highestHealthy := int8(-1)
	highestUnhealthy := int8(-1)
	hasComplete := false
	for i := range m.nodeCount {
		switch r := &s.nodes[i].replica; r.State {
		case datanode.Unhealthy:
			highestUnhealthy = max(highestUnhealthy, r.BCSID)
		case datanode.QuasiClosed, datanode.Closed:
			highestHealthy = max(highestHealthy, r.BCSID)
			hasComplete = hasComplete || r.Whole(m.layout)
		}
	}
	if hasComplete && highestHealthy < highestUnhealthy {
		return engine.Because("SCM cannot close the container, although a replica is complete ~ SCM never closes the container: only an UNHEALTHY replica has the highest BCSID" + highlightForceClose)
	}
	return engine.Reason{}
}

// someBCSIDHasRisen must be reachable. Otherwise a version that never raises would pass.
func (m *model) someBCSIDHasRisen(s *state) engine.Reason {
	for i := range m.nodeCount {
		if s.nodes[i].replica.BCSID > m.init.nodes[i].replica.BCSID {
			return engine.Reason{}
		}
	}
	return engine.Because("no container BCSID has risen yet")
}

// someReplicaBecameComplete must be reachable, too. A replica that started complete does not count.
func (m *model) someReplicaBecameComplete(s *state) engine.Reason {
	for i := range m.nodeCount {
		r := &s.nodes[i].replica
		if !m.init.nodes[i].replica.Whole(m.layout) && r.Whole(m.layout) && r.BCSID == m.layout.Last() {
			return engine.Reason{}
		}
	}
	return engine.Because("no reconciled replica is complete with the full BCSID yet")
}

// lockstepProperty returns the property that exists only with lockstep=on.
func (m *model) lockstepProperty() engine.Property[statePair] {
	return engine.Always("patch-only-lowers", "No container BCSID is higher than without the patch", m.patchOnlyLowers)
}

// patchOnlyLowers requires that each replica is as in the same run without the patch, except that its
// container BCSID may be lower.
func (m *model) patchOnlyLowers(p *statePair) engine.Reason {
	for i := range m.nodeCount {
		here, unpatched := p.here.nodes[i].replica, p.unpatched.nodes[i].replica
		if here.BCSID > unpatched.BCSID {
			format := "d{0} has container BCSID {1} here, and {2} in the unpatched run alongside"
			if m.firstClaimedChunkNotHeld(&here) == noChunk {
				format = "d{0} has container BCSID {1} here, and {2} with the newest unpatched code. Only this comparison fails: d{0} has the data"
			}
			return engine.Because(format, i+1, int(here.BCSID), int(unpatched.BCSID))
		}
		here.BCSID = unpatched.BCSID
		if here != unpatched {
			return engine.Because("d{0} has other data than in the unpatched run alongside", i+1)
		}
	}
	return engine.Reason{}
}

// noChunk is the result of a search for a chunk that finds none.
const noChunk = -1

// firstClaimedChunkNotHeld returns the first chunk that a container BCSID covers and the metadata
// lacks.
func (m *model) firstClaimedChunkNotHeld(r *datanode.Replica) int8 { return r.NotHeld(m.layout, false) }

// firstClaimedChunkNotIntact returns the first chunk that a container BCSID covers and that is missing or damaged on
// disk.
func (m *model) firstClaimedChunkNotIntact(r *datanode.Replica) int8 {
	return r.NotHeld(m.layout, true)
}

// firstUnlistedChunk returns the first chunk of a block that a replica never got.
func firstUnlistedChunk(r *datanode.Replica, block int8) int8 {
	for c := block * datanode.ChunksPerBlock; c < (block+1)*datanode.ChunksPerBlock; c++ {
		if !r.Chunks[c].InMetadata() {
			return c
		}
	}
	return noChunk
}
