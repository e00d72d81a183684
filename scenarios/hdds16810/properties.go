package hdds16810

import (
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// allChunks is the title of dataApart. The rules that also demand it begin with it.
const allChunks = "Every replica gets all chunks that a peer can supply"

// properties returns the rules, in the order of the patch matrix. Two of them exist only if a
// repair can make a complete replica.
func (m *model) properties() []engine.Property[state] {
	all := []engine.Property[state]{
		engine.Always("bcsid-held", "A replica holds every chunk that its BCSID covers, apart from later damage", m.overClaim),
		engine.Always("bcsid-good", "A healthy replica's BCSID covers only intact chunks", m.badClaim),
		engine.Always("closed-complete", "SCM closes only replicas that have all they claim", m.closedIncomplete),
		engine.Always("source-complete", "A healthy copy source has all that it claims", m.sourceIncomplete),
		engine.Always("no-read-of-hole", "No replica serves a block with a chunk that it never got", m.readOfHole),
		engine.Eventually("data-converges", allChunks, m.dataApart),
		engine.Eventually("bcsid-converges", allChunks+", and a complete one reports the full BCSID", m.bcsidApart),
		engine.Eventually("closable", allChunks+", and SCM can close once a healthy one is complete", m.onHold),
	}
	if m.asked {
		all = append(all,
			engine.Reachable("raise-happens", "Reconciliation can raise a container BCSID", m.neverRaised),
			engine.Reachable("full-replica", "A reconciled replica can be complete, with the full BCSID", m.neverFull))
	}
	return all
}

// overClaim: a commit at or below the container BCSID is not in the metadata.
func (m *model) overClaim(s *state) engine.Reason {
	for i := range m.n {
		if why := m.missing(s, i, false); !why.Well() {
			return why
		}
	}
	return engine.Reason{}
}

// badClaim: the same, or it is not good on disk, without the replicas that are
// marked UNHEALTHY.
func (m *model) badClaim(s *state) engine.Reason {
	for i := range m.n {
		if s.nodes[i].replica.State == datanode.Unhealthy {
			continue
		}
		if why := m.missing(s, i, true); !why.Well() {
			return why
		}
	}
	return engine.Reason{}
}

func (m *model) missing(s *state, i int, good bool) engine.Reason {
	r := &s.nodes[i].replica
	c := r.NotHeld(m.layout, good)
	if c < 0 {
		return engine.Reason{}
	}
	return aboutChunk("d{0} reports container BCSID {5}, but its chunk {4} is {1:chunk} @ d{0}/container/bcsid d{0}/chunk/b{2}c{3}", i, r, c)
}

// aboutChunk returns a reason whose text may name the datanode {0}, the state of the chunk {1}, its
// block {2}, its position there {3}, its number {4}, and the container BCSID {5}.
func aboutChunk(text string, node int, r *datanode.Replica, c int8) engine.Reason {
	return engine.Because(text, node+1, int(r.Chunks[c]), int(c/datanode.ChunksPerBlock), int(c%datanode.ChunksPerBlock), datanode.ChunkNumber(c), int(r.BCSID))
}

// closedIncomplete: a CLOSED replica, or with scm=off one that SCM would force
// close, lacks some of what it claims.
func (m *model) closedIncomplete(s *state) engine.Reason {
	var would [maxNodes]bool
	if !m.scm {
		c := m.reported(s)
		would, _ = c.forceCloses()
	}
	for i := range m.n {
		r := &s.nodes[i].replica
		switch c := r.NotHeld(m.layout, true); {
		case c >= 0 && r.State == datanode.Closed:
			return aboutChunk("d{0} is CLOSED at BCSID {5}, but its chunk {4} is {1:chunk} @ d{0}/container/bcsid d{0}/chunk/b{2}c{3}", i, r, c)
		case c >= 0 && would[i]:
			return aboutChunk("SCM would force close d{0} at BCSID {5}, but its chunk {4} is {1:chunk} @ d{0}/container/bcsid d{0}/chunk/b{2}c{3}", i, r, c)
		}
	}
	return engine.Reason{}
}

// sourceIncomplete: SCM would copy from a replica that lacks some of what it
// claims.
func (m *model) sourceIncomplete(s *state) engine.Reason {
	known := m.scmOf(s)
	sources := known.sources()
	for i := range m.n {
		r := &s.nodes[i].replica
		if c := r.NotHeld(m.layout, true); c >= 0 && sources[i] && r.State != datanode.Unhealthy {
			return aboutChunk("SCM can copy new replicas from d{0}, whose chunk {4} is {1:chunk} @ d{0}/container/bcsid d{0}/chunk/b{2}c{3}", i, r, c)
		}
	}
	return engine.Reason{}
}

// readOfHole: both BCSID checks let a read pass and the block lacks a chunk.
func (m *model) readOfHole(s *state) engine.Reason {
	for i := range m.n {
		r := &s.nodes[i].replica
		if r.State == datanode.NoReplica {
			continue
		}
		for b := range m.layout.Blocks {
			if r.Read(m.layout, b) != datanode.ReadOK {
				continue
			}
			if c := unlistedChunk(r, b); c >= 0 {
				return aboutChunk("d{0} serves a read of block {2} without chunk {4} @ client/read/d{0}/b{2} d{0}/chunk/b{2}c{3}", i, r, c)
			}
		}
	}
	return engine.Reason{}
}

// dataApart: a chunk that is good on one replica is not good on another. A
// chunk behind one that nobody has cannot be pulled: that would be a hole.
func (m *model) dataApart(s *state) engine.Reason {
	lost := int8(-1) // block
	for c := range m.layout.Chunks() {
		if !m.goodSomewhere(s, c) {
			lost = c / datanode.ChunksPerBlock
		}
		if lost == c/datanode.ChunksPerBlock {
			continue
		}
		for i := range m.n {
			if r := &s.nodes[i].replica; r.State != datanode.NoReplica && r.Chunks[c] != datanode.ChunkGood {
				return aboutChunk("d{0} lacks chunk {4}, which another replica has ~ d{0} never gets chunk {4}, which another replica has @ d{0}/chunk/b{2}c{3}", i, r, c)
			}
		}
	}
	return engine.Reason{}
}

// bcsidApart fails if a replica has every chunk and a BCSID below the last commit, or if dataApart
// does. It names the former first, because another command mends only the latter.
func (m *model) bcsidApart(s *state) engine.Reason {
	behind, last, highest := 0, 0, 0
	for i := range m.n {
		if r := &s.nodes[i].replica; m.isStranded(s, int8(i)) {
			behind, last, highest = behind|1<<i, i, max(highest, int(r.BCSID))
		}
	}
	switch behind {
	case 0:
		return m.dataApart(s)
	case 1 << last:
		return engine.Because("d{0} has every chunk, but reports only BCSID {1} ~ d{0} has every chunk, but its container BCSID never rises above {1} @ d{0}/container/bcsid", last+1, highest)
	}
	return engine.Because("{0:nodes} have every chunk, but report at most BCSID {1} ~ {0:nodes} have every chunk, but their container BCSIDs never rise above {1} @ {0:bcsids}", behind, highest)
}

// isBehind reports whether a replica has every chunk, and a BCSID below the last commit.
func (m *model) isBehind(r *datanode.Replica) bool {
	return r.State != datanode.NoReplica && r.Whole(m.layout) && r.BCSID < m.layout.Last()
}

// isStranded reports whether a replica is behind, and not merely waiting for the repair of a damaged chunk.
func (m *model) isStranded(s *state, i int8) bool {
	r := &s.nodes[i].replica
	return m.isBehind(r) && (m.isIntact(r) || m.dataApart(s).Well())
}

// isIntact reports whether a replica has every chunk, and none of them is damaged.
func (m *model) isIntact(r *datanode.Replica) bool {
	return !slices.ContainsFunc(r.Chunks[:m.layout.Chunks()], func(c datanode.Chunk) bool { return c != datanode.ChunkGood })
}

// nodeSets name each set of datanodes by its bits, and bcsidSets the cells of their container BCSIDs.
var nodeSets, bcsidSets = func() (sets, cells []string) {
	for bits := range 1 << maxNodes {
		var names []string
		keys := ""
		for i := range int8(maxNodes) {
			if bits&(1<<i) != 0 {
				names, keys = append(names, dn(i)), keys+dn(i)+"/container/bcsid "
			}
		}
		sets, cells = append(sets, joinAnd(names)), append(cells, keys)
	}
	return sets, cells
}()

// onHold: SCM keeps the container QUASI_CLOSED because of an UNHEALTHY replica,
// although a complete one is there that is not. Where none is, the hold is right.
func (m *model) onHold(s *state) engine.Reason {
	if why := m.dataApart(s); !why.Well() {
		return why
	}
	quasi, unhealthy, complete := int8(-1), int8(-1), false
	for i := range m.n {
		switch r := &s.nodes[i].replica; r.State {
		case datanode.Unhealthy:
			unhealthy = max(unhealthy, r.BCSID)
		case datanode.QuasiClosed, datanode.Closed:
			quasi = max(quasi, r.BCSID)
			complete = complete || r.Whole(m.layout)
		}
	}
	if complete && quasi < unhealthy {
		return engine.Because("SCM cannot close the container, although a replica is complete ~ SCM never closes the container: only an UNHEALTHY replica has the highest BCSID @ scm/force-close")
	}
	return engine.Reason{}
}

func (m *model) neverRaised(s *state) engine.Reason {
	for i := range m.n {
		if s.nodes[i].replica.BCSID > m.init.nodes[i].replica.BCSID {
			return engine.Reason{}
		}
	}
	return engine.Because("no container BCSID has risen yet")
}

func (m *model) neverFull(s *state) engine.Reason {
	for i := range m.n {
		r := &s.nodes[i].replica
		if !m.init.nodes[i].replica.Whole(m.layout) && r.Whole(m.layout) && r.BCSID == m.layout.Last() {
			return engine.Reason{}
		}
	}
	return engine.Because("no reconciled replica is complete with the full BCSID yet")
}
