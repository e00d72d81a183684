package hdds16810

import (
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// This file has the steps of a reconciliation, in their order: start, and then for each peer fetch,
// repair (actions_repair.go), raise and write-tree, and at last scan. The bug and the patch are in
// raise. A guard blocksX returns why X cannot happen now; its effect follows it.
//
// at has the arguments of an event. The first is the index of the datanode that acts.

type action = engine.Action[state]

// actions returns all actions, in the order of the list of events.
func (m *model) actions() []action {
	inSteps := m.absentUnlessGrain(grainFine, grainFine2, grainChunk)
	return m.withWords(slices.Concat(
		m.startActions(inSteps),
		[]action{
			{Name: "serve", Key: "sv", Group: engine.GroupTask, Fair: true, Each: engine.Pairs(nodeArgs),
				Ozone: "KeyValueHandler.handleGetContainerChecksumInfo", Absent: m.absent(2, m.absentUnlessGrain(grainFine2)),
				Unless: m.blocksServeChecksumInfo, Do: m.serveChecksumInfo},
			{Name: "fetch", Key: "f", Group: engine.GroupTask, Fair: true, Each: engine.Pairs(nodeArgs),
				Ozone: "DNContainerOperationClient.getContainerChecksumInfo", Absent: m.absent(2, inSteps),
				Unless: m.blocksFetch, Do: m.fetch},
		},
		m.repairActions(),
		[]action{
			{Name: "raise", Key: "ra", Group: engine.GroupTask, Fair: true, Each: engine.Each(nodeArgs),
				Ozone: "KeyValueHandler.advanceContainerBcsIdForFullyCoveredRound", Absent: m.absent(1, inSteps),
				Unless: m.blocksRaiseBCSID, Do: m.raiseBCSID},
			{Name: "write-tree", Key: "wt", Group: engine.GroupTask, Fair: true, Each: engine.Each(nodeArgs),
				Ozone: "KeyValueHandler.updateAndGetContainerChecksum", Absent: m.absent(1, inSteps),
				Unless: m.blocksWriteTree, Do: m.writeTree},
			{Name: "round", Key: "rn", Group: engine.GroupTask, Fair: true, Each: engine.Pairs(nodeArgs),
				Ozone: "KeyValueHandler.reconcileContainerInternal", Absent: m.absent(2, m.absentUnlessGrain(grainRound)),
				Unless: m.blocksRound, Do: m.round},
			{Name: "scan", Key: "sc", Group: engine.GroupTask, Fair: true, Each: engine.Each(nodeArgs),
				Ozone: "OnDemandContainerScanner.scanContainerWithoutGap", Absent: m.absent(1, m.whyScanIsNoOwnEvent()),
				Unless: m.blocksScanReplica, Do: scanReplica},
		},
		m.scmActions(),
		m.environmentActions(),
	))
}

// startActions returns one action for each datanode and each order of its peers. SCM sends the
// peers as a set, so any order can happen.
func (m *model) startActions(whyAbsent string) []action {
	var all []action
	for i := range int8(maxNodes) {
		for _, order := range peerOrders(i) {
			all = append(all, action{Name: "start", Key: "st", Group: engine.GroupTask, Fair: true, Each: [][]engine.Arg{{nodeArgs[i], order.arg}},
				Ozone: "ReconcileContainerTask.runTask", Absent: m.absentOrder(order, whyAbsent),
				Unless: func(s *state, _ engine.At) engine.Reason { return blocksStartReconciliation(s, i, &order.peers) },
				Do:     func(s *state, _ engine.At, _ *engine.Recorder) { startReconciliation(s, i, order.peers) }})
		}
	}
	return all
}

// blocksStartReconciliation lets an idle datanode run a reconcile command
// (ReconcileContainerTask.runTask). Its peers must be exactly the other datanodes that have a
// replica.
func blocksStartReconciliation(s *state, i int8, peers *peerNumbers) engine.Reason {
	switch n := &s.nodes[i]; {
	case !n.hasReplica():
		return engine.Because("it has no replica")
	case n.isReconciling():
		return engine.Because("it is still reconciling")
	case n.commandsLeft == 0:
		return engine.Because("it has no more reconcile commands in this run")
	}
	for _, number := range peers {
		if number != 0 && !s.nodes[number-1].hasReplica() {
			return engine.Because("d{0} has no replica", int(number))
		}
	}
	for other := range int8(maxNodes) {
		if other != i && s.nodes[other].hasReplica() && !slices.Contains(peers[:], numberOf(other)) {
			return engine.Because("it must also ask another peer")
		}
	}
	return engine.Reason{}
}

func startReconciliation(s *state, i int8, peers peerNumbers) {
	n := &s.nodes[i]
	n.commandsLeft--
	n.task.Start(&n.replica, peers)
}

// blocksServeChecksumInfo lets a peer begin its answer
// (KeyValueHandler.handleGetContainerChecksumInfo). Only a patched peer has two things to read, its
// container BCSID and its Merkle tree.
func (m *model) blocksServeChecksumInfo(s *state, at engine.At) engine.Reason {
	peer := at[0]
	asker := at[1]
	switch task := &s.nodes[asker].task; {
	case !task.BlocksFetch(numberOf(peer)).Well():
		return engine.Because("d{0} does not ask it now", int(numberOf(asker)))
	case task.Phase == datanode.ReconcileServed:
		return engine.Because("it has started to answer d{0}", int(numberOf(asker)))
	case !s.nodes[peer].hasReplica():
		return engine.Because("it has no replica")
	case !m.version(s, peer).SendsBCSID:
		return engine.Because("it answers in one step with its version")
	}
	return engine.Reason{}
}

// serveChecksumInfo does the first of the peer's two reads, of its container BCSID and its Merkle tree. The second
// read happens in [model.fetch].
func (m *model) serveChecksumInfo(s *state, at engine.At, _ *engine.Recorder) {
	peer := at[0]
	asker := at[1]
	s.nodes[asker].task.Serve(m.version(s, asker), &s.nodes[peer].replica, m.version(s, peer))
}

// blocksFetch lets a datanode get the answer of the peer whose turn it is
// (DNContainerOperationClient.getContainerChecksumInfo).
func (m *model) blocksFetch(s *state, at engine.At) engine.Reason {
	task := &s.nodes[at[0]].task
	peer := at[1]
	if why := task.BlocksFetch(numberOf(peer)); !why.Well() {
		return why
	}
	answersInTwoSteps := m.grain == grainFine2 && m.version(s, peer).SendsBCSID && s.nodes[peer].hasReplica()
	if answersInTwoSteps && task.Phase != datanode.ReconcileServed {
		return engine.Because("d{0} has not started to answer", int(numberOf(peer)))
	}
	return engine.Reason{}
}

// fetch compares the peer's Merkle tree with the datanode's own. If both have the patch, the task
// also keeps the container BCSID of the peer, which caps the raise.
func (m *model) fetch(s *state, at engine.At, r *engine.Recorder) {
	i := at[0]
	peer := at[1]
	n := &s.nodes[i]
	p := &s.nodes[peer]
	if !p.hasReplica() {
		s.skipPeer(i, peer, r)
		return
	}
	m.logAnswer(s, i, peer, r)
	m.recordAnswer(s, i, peer, r)
	if goesOn := n.task.Fetch(m.version(s, i), &n.replica, &p.replica, m.version(s, peer)); !goesOn {
		logOf(i, r).Wrote(numberOf(peer), false)
	}
	s.scheduleScanIfDone(i, r)
}

// skipPeer ends a round whose peer does not answer.
func (s *state) skipPeer(i, peer int8, r *engine.Recorder) {
	logOf(i, r).Began(numberOf(peer))
	logOf(i, r).Unreached(numberOf(peer))
	s.nodes[i].task.SkipPeer()
	s.scheduleScanIfDone(i, r)
}

// blocksRaiseBCSID lets the container BCSID rise after the repairs of a clean round
// (KeyValueHandler.advanceContainerBcsIdForFullyCoveredRound). [datanode.Reconciliation.Raises]
// decides whether and how far, and has the branch of the patch.
func (m *model) blocksRaiseBCSID(s *state, at engine.At) engine.Reason {
	n := &s.nodes[at[0]]
	return n.task.BlocksRaise(m.version(s, at[0]), &n.replica)
}

func (m *model) raiseBCSID(s *state, at engine.At, r *engine.Recorder) {
	n := &s.nodes[at[0]]
	m.recordRaise(s, at[0], r)
	n.task.Raise(m.version(s, at[0]), &n.replica)
	s.scheduleScanIfDone(at[0], r)
}

// blocksWriteTree lets a datanode persist its Merkle tree at the end of a round
// (KeyValueHandler.updateAndGetContainerChecksum). Until then, peers see the old tree.
func (m *model) blocksWriteTree(s *state, at engine.At) engine.Reason {
	n := &s.nodes[at[0]]
	return n.task.BlocksWriteTree(m.version(s, at[0]), &n.replica)
}

func (m *model) writeTree(s *state, at engine.At, r *engine.Recorder) {
	n := &s.nodes[at[0]]
	logOf(at[0], r).Wrote(n.task.Peer(), n.replica.Tree != n.task.Tree)
	n.task.WriteTree(m.version(s, at[0]), &n.replica)
	s.scheduleScanIfDone(at[0], r)
}

// scheduleScanIfDone schedules the on-demand scan once a task has had a round with each peer.
func (s *state) scheduleScanIfDone(i int8, r *engine.Recorder) {
	if n := &s.nodes[i]; !n.isReconciling() {
		n.scanDue = true
		logOf(i, r).Completed()
	}
}

// blocksScanReplica lets the scanner run after a task, or with scanner=on at any time
// (OnDemandContainerScanner.scanContainerWithoutGap).
func (m *model) blocksScanReplica(s *state, at engine.At) engine.Reason {
	n := &s.nodes[at[0]]
	if why := n.replica.BlocksScan(); !why.Well() {
		return why
	}
	if !n.scanDue && !m.scansAnyTime {
		return engine.Because("it scans only after a reconciliation")
	}
	return engine.Reason{}
}

// scanReplica finds damaged chunks, but not a chunk that the replica never got.
func scanReplica(s *state, at engine.At, r *engine.Recorder) {
	n := &s.nodes[at[0]]
	n.scanDue = false
	n.replica.Scan(nodeName(at[0]), r)
}

// blocksRound lets any two replicas reconcile at any time, without a command
// (KeyValueHandler.reconcileContainerInternal). With grain=round, that replaces the steps above.
func (m *model) blocksRound(s *state, at engine.At) engine.Reason {
	i := at[0]
	peer := at[1]
	switch {
	case !s.nodes[i].hasReplica():
		return engine.Because("it has no replica")
	case !s.nodes[peer].hasReplica():
		return engine.Because("d{0} has no replica", int(numberOf(peer)))
	}
	return engine.Reason{}
}

func (m *model) round(s *state, at engine.At, r *engine.Recorder) { m.runRound(s, at, noRPC, r) }

// runRound does all steps of a round, and the scan. failing is a call that fails the first time it is made, or
// noRPC. runRound reports whether the round made that call.
func (m *model) runRound(s *state, at engine.At, failing rpc, r *engine.Recorder) (hasFailed bool) {
	i := at[0]
	peer := at[1]
	n := &s.nodes[i]
	p := &s.nodes[peer]
	v := m.version(s, i)
	n.task.Start(&n.replica, peerNumbers{numberOf(peer)})
	m.fetch(s, at, r)
	for n.isReconciling() {
		switch {
		case n.task.Pending():
			failsNow := noRPC
			if !hasFailed && n.nextRepairMakesCall(failing, &p.replica) {
				hasFailed = true
				failsNow = failing
			}
			n.task.RepairBlock(v, &n.replica, &p.replica, failsNow.withinBlock(), logOf(i, r))
			m.recordIfNoRaise(s, i, r)
		case n.task.BlocksRaise(v, &n.replica).Well():
			m.recordRaise(s, i, r)
			n.task.Raise(v, &n.replica)
		default:
			logOf(i, r).Wrote(n.task.Peer(), n.replica.Tree != n.task.Tree)
			n.task.WriteTree(v, &n.replica)
		}
	}
	scanReplica(s, at, r)
	return hasFailed
}

// nextRepairMakesCall reports whether the repair of the next block makes a call to the peer.
func (n *node) nextRepairMakesCall(call rpc, peer *datanode.Replica) bool {
	switch {
	case call == noRPC || n.task.Head() != call.block():
		return false
	case call.isGetBlock():
		return !n.task.Repair.Active
	}
	return n.task.Reads(&n.replica, peer, call.chunk())
}
