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
func (t *Reconciliation) Start(own *Replica, peers [MaxPeers]int8) {
	*t = Reconciliation{Phase: ReconcileNext, Peers: peers, Tree: own.Tree}
}

// Peer returns the number of the peer whose turn it is, or 0 without a task.
func (t *Reconciliation) Peer() int8 { return t.Peers[0] }

// BlocksFetch returns why the task cannot fetch from a peer. It must be that peer's turn, and the previous
// round must be over.
func (t *Reconciliation) BlocksFetch(peer int8) engine.Reason {
	switch {
	case t.Phase == ReconcileIdle:
		return engine.Because("it is not reconciling")
	case t.Phase > ReconcileServed:
		return engine.Because("it is not finished with d{0}", int(t.Peer()))
	case t.Peer() != peer:
		return engine.Because("it asks d{0} first", int(t.Peer()))
	}
	return engine.Reason{}
}

// Serve does the first of the two reads with which a patched peer answers. The task keeps what was
// read until [Reconciliation.Fetch] does the second.
func (t *Reconciliation) Serve(v *ReconcileVersion, peer *Replica, sender *ReconcileVersion) {
	t.Phase = ReconcileServed
	if sender.ServesTreeFirst {
		t.setWorklistFromDiff(peer.Tree)
		return
	}
	t.notePeerBCSID(v, peer)
}

// Fetch reads the parts of the peer's answer that Serve has not read, and compares the trees. It reports whether the
// round goes on. The round ends if there is no block to repair and no BCSID to adopt.
func (t *Reconciliation) Fetch(v *ReconcileVersion, own, peer *Replica, sender *ReconcileVersion) (goesOn bool) {
	hasTree := t.Phase == ReconcileServed && sender.ServesTreeFirst
	hasBCSID := t.Phase == ReconcileServed && !sender.ServesTreeFirst
	if !hasTree {
		t.setWorklistFromDiff(peer.Tree)
	}
	if sender.SendsBCSID && !hasBCSID { // the new field of the patch
		t.notePeerBCSID(v, peer)
	}
	t.Phase = ReconcileRepairs
	t.Covered = true
	trustsPeer := peer.State != Unhealthy || !v.AdoptsHealthyOnly
	peerIsAhead := t.PeerKnown && t.PeerBCSID > own.BCSID
	t.Equal = t.Equal && v.AdoptsEqual && peerIsAhead && trustsPeer
	if t.Pending() || t.Equal {
		return true
	}
	t.endRound()
	return false
}

// Dropped returns how many chunks a round with a peer would drop as unhealthy.
func (t *Reconciliation) Dropped(peer *Replica) int8 { return t.Tree.diff(peer.Tree).filtered }

// setWorklistFromDiff makes the difference to a peer's tree the worklist of the round.
func (t *Reconciliation) setWorklistFromDiff(tree Tree) {
	d := t.Tree.diff(tree)
	t.Whole = d.missingBlocks
	t.Pull = d.missingChunks
	t.Skip = d.unhealthyAtPeer
	t.Fix = d.corruptChunks
	t.Filtered = d.filtered
	t.Equal = d.isEqual
}

// notePeerBCSID keeps the container BCSID that a peer has sent, if this version has the patch and so
// reads the field.
func (t *Reconciliation) notePeerBCSID(v *ReconcileVersion, peer *Replica) {
	if v.SendsBCSID {
		t.PeerKnown = true
		t.PeerBCSID = peer.BCSID
	}
}

// SkipPeer ends the round with a peer that cannot be reached.
func (t *Reconciliation) SkipPeer() { t.endRound() }

// Pending reports whether a block is left to repair.
func (t *Reconciliation) Pending() bool { return t.Whole|t.Pull|t.Fix != 0 || t.Repair.Active }

// Head returns the block whose repair comes next, or -1. Missing blocks come first, then missing
// chunks, then corrupt ones, so a block can come twice.
func (t *Reconciliation) Head() int8 {
	switch {
	case t.Repair.Active:
		return t.Repair.Block
	case t.Whole != 0:
		return t.Whole.lowest()
	case t.Pull != 0:
		return t.Pull.lowest() / ChunksPerBlock
	case t.Fix != 0:
		return t.Fix.lowest() / ChunksPerBlock
	}
	return -1
}

// BlocksRepair allows the repair of the first block of the worklist, from the peer of the round.
func (t *Reconciliation) BlocksRepair(peer, block int8) engine.Reason {
	switch {
	case t.Phase == ReconcileIdle:
		return engine.Because("it is not reconciling")
	case t.Phase < ReconcileRepairs:
		return engine.Because("it has not asked d{0} yet", int(t.Peer()))
	case t.Peer() != peer:
		return engine.Because("it is reconciling with d{0}", int(t.Peer()))
	case !t.Pending():
		return engine.Because("it has no block to repair")
	case t.Head() != block:
		return engine.Because("it must repair block {0} first", int(t.Head()))
	}
	return engine.Reason{}
}

// BlocksWriteTree allows one write of the tree in a round, after the repairs and, unless the version
// writes it first, after the raise.
func (t *Reconciliation) BlocksWriteTree(v *ReconcileVersion, own *Replica) engine.Reason {
	switch {
	case t.Phase == ReconcileIdle:
		return engine.Because("it is not reconciling")
	case t.Phase < ReconcileRepairs:
		return engine.Because("it has not asked d{0} yet", int(t.Peer()))
	case t.Pending():
		return engine.Because("it must repair block {0} first", int(t.Head()))
	case t.Phase == ReconcileWritten:
		return engine.Because("it has written its Merkle tree")
	}
	if value, why := t.Raises(v, own); why.Well() && (t.Equal || !v.WritesTreeFirst) {
		return engine.Because("it first raises its container BCSID to {0}", int(value))
	}
	return engine.Reason{}
}

// WriteTree persists the task's tree as the tree of the replica. That ends the round, unless the container BCSID is
// still to be raised.
func (t *Reconciliation) WriteTree(v *ReconcileVersion, own *Replica) {
	own.Tree = t.Tree
	if _, why := t.Raises(v, own); why.Well() {
		t.Phase = ReconcileWritten
		return
	}
	t.endRound()
}

// endRound goes on to the next peer, or ends the task. It clears the values of the round, so that
// equal situations are equal states.
func (t *Reconciliation) endRound() {
	next := Reconciliation{Phase: ReconcileNext, Tree: t.Tree}
	copy(next.Peers[:], t.Peers[1:])
	if next.Peers[0] == 0 {
		next = Reconciliation{}
	}
	*t = next
}
