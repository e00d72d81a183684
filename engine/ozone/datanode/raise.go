package datanode

import "interleave/engine"

// Raises returns the value to which the container BCSID rises after the round with a peer, or why
// it stays (KeyValueHandler.advanceContainerBcsIdForFullyCoveredRound).
func (r *Reconciliation) Raises(v *ReconcileVersion, own *Replica) (value int8, why engine.Reason) {
	if r.Phase < ReconcileRepairs {
		return 0, engine.Because("no round")
	}
	if r.usesVariantRule(v) { // neither the code of the report nor its patch
		return r.raiseByVariantRule(v, own)
	}
	if why := r.requireCleanRoundWithHigherBlock(own); !why.Well() {
		return 0, why
	}
	if r.PeerKnown { // the patch: the peer has sent its container BCSID
		return r.capAtPeerBCSID(own)
	}
	// Without the patch, a block BCSID of the peer is taken for its container BCSID. That is the bug
	// of HDDS-16810: a partly repaired peer has complete blocks above its container BCSID.
	return r.Adopted, engine.Reason{}
}

// requireCleanRoundWithHigherBlock returns why a round allows no raise, with or without the patch.
// Each repaired block must be as complete as the peer's, no chunk may have been dropped as unhealthy,
// and some adopted block BCSID must be above the container BCSID.
func (r *Reconciliation) requireCleanRoundWithHigherBlock(own *Replica) engine.Reason {
	if why := r.RequireCleanRound(); !why.Well() {
		return why
	}
	if r.Adopted <= own.BCSID {
		return engine.Because("no block BCSID above {0} was taken over", int(own.BCSID))
	}
	return engine.Reason{}
}

// RequireCleanRound returns why the round with the current peer is not clean, or the zero Reason.
func (r *Reconciliation) RequireCleanRound() engine.Reason {
	switch {
	case !r.Covered:
		return engine.Because("a block did not become as complete as d{0}'s", int(r.Peer()))
	case r.Filtered > 0:
		return engine.Because("{0|chunk was|chunks were} dropped as unhealthy at d{1}", int(r.Filtered), int(r.Peer()))
	}
	return engine.Reason{}
}

// capAtPeerBCSID returns the raise that the patch allows: to the highest adopted block BCSID, but
// never above the container BCSID that the peer has sent.
func (r *Reconciliation) capAtPeerBCSID(own *Replica) (value int8, why engine.Reason) {
	if r.PeerBCSID <= own.BCSID {
		return 0, engine.Because("d{0} itself claims no more than {1}", int(r.Peer()), int(r.PeerBCSID))
	}
	return min(r.Adopted, r.PeerBCSID), engine.Reason{}
}

// usesVariantRule reports whether one of the three rules of raiseByVariantRule decides this round.
func (r *Reconciliation) usesVariantRule(v *ReconcileVersion) bool {
	lacksPeerBCSID := v.NeedsBCSID && !r.PeerKnown
	return r.Equal || v.RaisesPerBlock || lacksPeerBCSID
}

// raiseByVariantRule is like [Reconciliation.Raises], for the versions that the model has only for
// comparison. The bug and the patch can be checked without it.
func (r *Reconciliation) raiseByVariantRule(v *ReconcileVersion, own *Replica) (value int8, why engine.Reason) {
	switch {
	case r.Equal: // HDDS-16011 proposes that equal trees take the higher container BCSID.
		return r.PeerBCSID, engine.Reason{}
	case v.RaisesPerBlock: // Releases 2.1 and 2.2 have raised already, in PutBlock.
		return 0, engine.Because("this version raises with each block")
	}
	if why := r.requireCleanRoundWithHigherBlock(own); !why.Well() {
		return 0, why
	}
	// NeedsBCSID, a stricter patch that the report rejects, never trusts an unpatched peer.
	return 0, engine.Because("d{0} sends no container BCSID", int(r.Peer()))
}

// BlocksRaise allows one raise in a round, after its repairs, and only if the BCSID grows.
func (r *Reconciliation) BlocksRaise(v *ReconcileVersion, own *Replica) engine.Reason {
	switch {
	case r.Phase == ReconcileIdle:
		return engine.Because("it is not reconciling")
	case r.Phase < ReconcileRepairs:
		return engine.Because("it has not asked d{0} yet", int(r.Peer()))
	case r.Pending():
		return engine.Because("it must repair block {0} first", int(r.Head()))
	}
	if _, why := r.Raises(v, own); !why.Well() {
		return why
	}
	if r.Phase == ReconcileRepairs && v.WritesTreeFirst && !r.Equal {
		return engine.Because("it first writes its Merkle tree")
	}
	return engine.Reason{}
}

// Raise raises the container BCSID. That ends the round if no tree is left to write: either the two trees were
// equal, or this version has written its tree first.
func (r *Reconciliation) Raise(v *ReconcileVersion, own *Replica) {
	own.BCSID, _ = r.Raises(v, own)
	if r.Equal || r.Phase == ReconcileWritten {
		r.endRound()
	}
}
