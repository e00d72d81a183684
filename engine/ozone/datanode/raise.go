package datanode

import "interleave/engine"

// Raises returns the value to which the container BCSID rises after the round with a peer, or why
// it stays (KeyValueHandler.advanceContainerBcsIdForFullyCoveredRound). A round must be clean: each
// repaired block is as complete as the peer's, and no chunk was dropped as unhealthy.
func (t *Reconciliation) Raises(v *ReconcileVersion, own *Replica) (value int8, why engine.Reason) {
	switch {
	case t.Phase < ReconcileRepairs:
		return 0, engine.Because("no round")
	case t.Equal: // only with the rule of HDDS-16011
		return t.PeerBCSID, engine.Reason{}
	case v.RaisesPerBlock:
		return 0, engine.Because("this version raises with each block")
	case !t.Covered:
		return 0, engine.Because("a block did not become as complete as d{0}'s", int(t.Peer()))
	case t.Filtered > 0:
		return 0, engine.Because("{0|chunk was|chunks were} dropped as unhealthy at d{1}", int(t.Filtered), int(t.Peer()))
	case t.Adopted <= own.BCSID:
		return 0, engine.Because("no block BCSID above {0} was taken over", int(own.BCSID))
	}
	if t.PeerKnown { // The patch: never rise above the container BCSID that the peer has sent.
		if t.PeerBCSID <= own.BCSID {
			return 0, engine.Because("d{0} itself claims no more than {1}", int(t.Peer()), int(t.PeerBCSID))
		}
		return min(t.Adopted, t.PeerBCSID), engine.Reason{}
	}
	if v.NeedsBCSID { // a variant of the patch that the report rejects
		return 0, engine.Because("d{0} sends no container BCSID", int(t.Peer()))
	}
	// Without the patch, a block BCSID of the peer is taken for its container BCSID. That is the bug
	// of HDDS-16810: a partly repaired peer has complete blocks above its container BCSID.
	return t.Adopted, engine.Reason{}
}

// BlocksRaise allows one raise in a round, after its repairs, and only if the BCSID grows.
func (t *Reconciliation) BlocksRaise(v *ReconcileVersion, own *Replica) engine.Reason {
	switch {
	case t.Phase == ReconcileIdle:
		return engine.Because("it is not reconciling")
	case t.Phase < ReconcileRepairs:
		return engine.Because("it has not asked d{0} yet", int(t.Peer()))
	case t.Pending():
		return engine.Because("it must repair block {0} first", int(t.Head()))
	}
	if _, why := t.Raises(v, own); !why.Well() {
		return why
	}
	if t.Phase == ReconcileRepairs && v.WritesTreeFirst && !t.Equal {
		return engine.Because("it first writes its Merkle tree")
	}
	return engine.Reason{}
}

// Raise raises the container BCSID. After an adoption and after a tree that was
// written before it, the round is over.
func (t *Reconciliation) Raise(v *ReconcileVersion, own *Replica) {
	own.BCSID, _ = t.Raises(v, own)
	if t.Equal || t.Phase == ReconcileWritten {
		t.endRound()
	}
}
