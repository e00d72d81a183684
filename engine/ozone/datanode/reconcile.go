package datanode

import "interleave/engine"

// MaxPeers is the largest number of peers that a reconciliation has.
const MaxPeers = 3

// ReconcilePhase is the progress of a reconciliation.
type ReconcilePhase int8

// The phases.
const (
	ReconcileIdle    ReconcilePhase = iota // no task
	ReconcileNext                          // the next peer is to be asked
	ReconcileServed                        // that peer has read the first of tree and BCSID
	ReconcileRepairs                       // the peer's answer is there: repairs, raise, tree
	ReconcileWritten                       // with WritesTreeFirst: only the raise is left
)

// Reconciliation is the task that reconciles a replica with its peers, in one round for each peer
// (KeyValueHandler.reconcileContainerInternal). A datanode has at most one such task for a container. The zero
// value means that there is no task, or that the task was given up.
type Reconciliation struct {
	Phase ReconcilePhase
	Peers [MaxPeers]int8 // numbers of the peers that are left, the current one first; 0: none
	Tree  Tree           // the task's copy of the tree, read once at the start; pulled chunks are added to it

	// The remaining fields belong to the round with the current peer.
	Whole     indexSet    // blocks that only the peer lists
	Pull      indexSet    // chunks to pull that are missing here
	Skip      indexSet    // the chunks in Pull that the peer flags as unhealthy
	Fix       indexSet    // chunks to pull that are corrupt here
	Filtered  int8        // chunks dropped because the peer flags them
	Covered   bool        // every repair so far left its block as complete as the peer's
	Adopted   int8        // highest block BCSID that was adopted from the peer
	Equal     bool        // the trees are equal and the version may adopt the peer's BCSID
	PeerKnown bool        // the peer sent its container BCSID and the version reads it
	PeerBCSID int8        // valid if PeerKnown
	Repair    blockRepair // the block under repair, if each chunk is a step of its own
}

// blockRepair is the progress of KeyValueHandler.reconcileChunksPerBlock in one block, from GetBlock
// to PutBlock.
type blockRepair struct {
	Active bool
	Block  int8
	Left   indexSet // chunks still to read
	Oracle indexSet // chunks that the peer's GetBlock listed
	BCSID  int8     // of the block at the peer
	Failed bool     // GetBlock or a read has failed
	Hole   bool     // the chunk before the next one is not here
	Passed bool     // an unhealthy chunk was skipped
}

// Start begins a task: the tree file is read once.
func (r *Reconciliation) Start(own *Replica, peers [MaxPeers]int8) {
	*r = Reconciliation{Phase: ReconcileNext, Peers: peers, Tree: own.Tree}
}

// Peer returns the number of the peer whose turn it is, or 0 without a task.
func (r *Reconciliation) Peer() int8 { return r.Peers[0] }

// BlocksFetch returns why the task cannot fetch from a peer. It must be that peer's turn, and the previous
// round must be over.
func (r *Reconciliation) BlocksFetch(peer int8) engine.Reason {
	switch {
	case r.Phase == ReconcileIdle:
		return engine.Because("it is not reconciling")
	case r.Phase > ReconcileServed:
		return engine.Because("it is not finished with d{0}", int(r.Peer()))
	case r.Peer() != peer:
		return engine.Because("it asks d{0} first", int(r.Peer()))
	}
	return engine.Reason{}
}

// Serve does the first of the two reads with which a patched peer answers. The task keeps what was
// read until [Reconciliation.Fetch] does the second.
func (r *Reconciliation) Serve(v *ReconcileVersion, peer *Replica, sender *ReconcileVersion) {
	r.Phase = ReconcileServed
	if sender.ServesTreeFirst {
		r.setWorklistFromDiff(peer.Tree)
		return
	}
	r.notePeerBCSID(v, peer)
}

// Fetch reads the parts of the peer's answer that Serve has not read, and compares the trees. It reports whether the
// round goes on. The round ends if there is no block to repair and no BCSID to adopt.
func (r *Reconciliation) Fetch(v *ReconcileVersion, own, peer *Replica, sender *ReconcileVersion) (goesOn bool) {
	hasTree := r.Phase == ReconcileServed && sender.ServesTreeFirst
	hasBCSID := r.Phase == ReconcileServed && !sender.ServesTreeFirst
	if !hasTree {
		r.setWorklistFromDiff(peer.Tree)
	}
	if sender.SendsBCSID && !hasBCSID { // the new field of the patch
		r.notePeerBCSID(v, peer)
	}
	r.Phase = ReconcileRepairs
	r.Covered = true
	trustsPeer := peer.State != Unhealthy || !v.AdoptsHealthyOnly
	peerIsAhead := r.PeerKnown && r.PeerBCSID > own.BCSID
	r.Equal = r.Equal && v.AdoptsEqual && peerIsAhead && trustsPeer
	if r.Pending() || r.Equal {
		return true
	}
	r.endRound()
	return false
}

// Dropped returns how many chunks a round with a peer would drop as unhealthy.
func (r *Reconciliation) Dropped(peer *Replica) int8 { return r.Tree.diff(peer.Tree).filtered }

// setWorklistFromDiff makes the difference to a peer's tree the worklist of the round.
func (r *Reconciliation) setWorklistFromDiff(tree Tree) {
	d := r.Tree.diff(tree)
	r.Whole = d.missingBlocks
	r.Pull = d.missingChunks
	r.Skip = d.unhealthyAtPeer
	r.Fix = d.corruptChunks
	r.Filtered = d.filtered
	r.Equal = d.isEqual
}

// notePeerBCSID keeps the container BCSID that a peer has sent, if this version has the patch and so
// reads the field.
func (r *Reconciliation) notePeerBCSID(v *ReconcileVersion, peer *Replica) {
	if v.SendsBCSID {
		r.PeerKnown = true
		r.PeerBCSID = peer.BCSID
	}
}

// SkipPeer ends the round with a peer that cannot be reached.
func (r *Reconciliation) SkipPeer() { r.endRound() }

// Pending reports whether a block is left to repair.
func (r *Reconciliation) Pending() bool { return r.Whole|r.Pull|r.Fix != 0 || r.Repair.Active }

// Head returns the block whose repair comes next, or -1. Missing blocks come first, then missing
// chunks, then corrupt ones, so a block can come twice.
func (r *Reconciliation) Head() int8 {
	switch {
	case r.Repair.Active:
		return r.Repair.Block
	case r.Whole != 0:
		return r.Whole.lowest()
	case r.Pull != 0:
		return r.Pull.lowest() / ChunksPerBlock
	case r.Fix != 0:
		return r.Fix.lowest() / ChunksPerBlock
	}
	return -1
}

// BlocksRepair allows the repair of the first block of the worklist, from the peer of the round.
func (r *Reconciliation) BlocksRepair(peer, block int8) engine.Reason {
	switch {
	case r.Phase == ReconcileIdle:
		return engine.Because("it is not reconciling")
	case r.Phase < ReconcileRepairs:
		return engine.Because("it has not asked d{0} yet", int(r.Peer()))
	case r.Peer() != peer:
		return engine.Because("it is reconciling with d{0}", int(r.Peer()))
	case !r.Pending():
		return engine.Because("it has no block to repair")
	case r.Head() != block:
		return engine.Because("it must repair block {0} first", int(r.Head()))
	}
	return engine.Reason{}
}

// BlocksWriteTree allows one write of the tree in a round, after the repairs and, unless the version
// writes it first, after the raise.
func (r *Reconciliation) BlocksWriteTree(v *ReconcileVersion, own *Replica) engine.Reason {
	switch {
	case r.Phase == ReconcileIdle:
		return engine.Because("it is not reconciling")
	case r.Phase < ReconcileRepairs:
		return engine.Because("it has not asked d{0} yet", int(r.Peer()))
	case r.Pending():
		return engine.Because("it must repair block {0} first", int(r.Head()))
	case r.Phase == ReconcileWritten:
		return engine.Because("it has written its Merkle tree")
	}
	if value, why := r.Raises(v, own); why.Well() && (r.Equal || !v.WritesTreeFirst) {
		return engine.Because("it first raises its container BCSID to {0}", int(value))
	}
	return engine.Reason{}
}

// WriteTree persists the task's tree as the tree of the replica. That ends the round, unless the container BCSID is
// still to be raised.
func (r *Reconciliation) WriteTree(v *ReconcileVersion, own *Replica) {
	own.Tree = r.Tree
	if _, why := r.Raises(v, own); why.Well() {
		r.Phase = ReconcileWritten
		return
	}
	r.endRound()
}

// endRound goes on to the next peer, or ends the task. It clears the values of the round, so that
// equal situations are equal states.
func (r *Reconciliation) endRound() {
	next := Reconciliation{Phase: ReconcileNext, Tree: r.Tree}
	copy(next.Peers[:], r.Peers[1:])
	if next.Peers[0] == 0 {
		next = Reconciliation{}
	}
	*r = next
}
