package hdds16810

import (
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// replicationFactor is the number of good replicas that SCM keeps.
const replicationFactor = 3

// scmActions returns the events of SCM, which exist with scm=on. They show what follows from a
// container BCSID that is too high.
func (m *model) scmActions() []action {
	whyOff := kit.NotOff(m.setup, "scm")
	eachNode := engine.Each(nodeArgs)
	return []action{
		{
			Name:   "report",
			Key:    "rt",
			Group:  engine.GroupSCM,
			Each:   eachNode,
			Ozone:  "AbstractContainerReportHandler.updateContainerStats",
			Absent: m.absent(1, whyOff),
			Unless: blocksReportReplica,
			Do:     reportReplica,
		},
		{
			Name:   "force-close",
			Key:    "fc",
			Group:  engine.GroupSCM,
			Each:   engine.Each(scmArgs),
			Ozone:  "QuasiClosedContainerHandler.forceCloseContainer",
			Absent: kit.AbsentIf(whyOff),
			Unless: blocksForceClose,
			Do:     forceClose,
		},
		{
			Name:   "close-mismatched",
			Key:    "cm",
			Group:  engine.GroupSCM,
			Each:   eachNode,
			Ozone:  "MismatchedReplicasHandler.handle",
			Absent: m.absent(1, whyOff),
			Unless: blocksCloseMismatched,
			Do:     closeMismatched,
		},
		{
			Name:   "close",
			Key:    "cl",
			Group:  engine.GroupSCM,
			Each:   eachNode,
			Ozone:  "KeyValueHandler.closeContainer",
			Absent: m.absent(1, whyOff),
			Unless: blocksCloseReplica,
			Do:     closeReplica,
		},
		{
			Name:   "copy",
			Key:    "cp",
			Group:  engine.GroupSCM,
			Each:   engine.Pairs(nodeArgs),
			Ozone:  "RatisUnderReplicationHandler.processAndSendCommands",
			Absent: m.absent(2, whyOff),
			Unless: blocksCopyReplica,
			Do:     copyReplica,
		},
		{
			Name:   "delete-stale",
			Key:    "ds",
			Group:  engine.GroupSCM,
			Each:   eachNode,
			Ozone:  "ReplicationManagerUtil.selectUnhealthyReplicasForDelete",
			Absent: m.absent(1, whyOff),
			Unless: blocksDeleteStale,
			Do:     deleteStale,
		},
	}
}

// blocksReportReplica lets a datanode report a replica that has changed
// (AbstractContainerReportHandler.updateContainerStats).
func blocksReportReplica(s *state, at engine.At) engine.Reason {
	switch n := &s.nodes[at[0]]; {
	case !n.hasReplica():
		return engine.Because("it has no replica")
	case s.scm.replicas[at[0]] == replicaReport(&n.replica):
		return engine.Because("SCM knows this already")
	}
	return engine.Reason{}
}

// reportReplica also closes the container, if the replica is CLOSED at the container's sequence ID.
func reportReplica(s *state, at engine.At, r *engine.Recorder) {
	replica := &s.nodes[at[0]].replica
	c := &s.scm
	c.replicas[at[0]] = replicaReport(replica)
	if replica.State != datanode.Unhealthy {
		c.sequenceID = max(c.sequenceID, replica.BCSID)
	}
	recordReportToSCM(at[0], r)
	if replica.State != datanode.Closed || c.containerState == datanode.Closed {
		return
	}
	if replica.BCSID != c.sequenceID {
		logBCSIDMismatch(r)
		return
	}
	c.containerState = datanode.Closed
	logContainerClosed(r)
}

// blocksForceClose lets SCM send the close commands that it has not sent yet
// (QuasiClosedContainerHandler.forceCloseContainer).
func blocksForceClose(s *state, _ engine.At) engine.Reason {
	chosen, why := s.scm.replicasToForceClose()
	if !why.Well() {
		return why
	}
	for i, isChosen := range chosen {
		if isChosen && !s.scm.closeSent[i] {
			return engine.Reason{}
		}
	}
	return engine.Because("SCM has told them to close already")
}

func forceClose(s *state, _ engine.At, r *engine.Recorder) {
	chosen, _ := s.scm.replicasToForceClose()
	for i, isChosen := range chosen {
		if isChosen {
			s.scm.closeSent[i] = true
		}
	}
	logForceClose(chosen, r)
}

// replicasToForceClose returns all QUASI_CLOSED replicas with the highest sequence ID, or why SCM
// closes none. It needs three origins, and waits while an UNHEALTHY replica has a higher one.
func (s *scm) replicasToForceClose() (chosen nodeSet, why engine.Reason) {
	if s.containerState == datanode.Closed {
		return chosen, engine.Because("the container is closed already")
	}
	highestQuasiClosed := int8(-1)
	highestUnhealthy := int8(-1)
	unhealthyNode := 0
	var origins [maxNodes + 1]bool
	for i, replica := range s.replicas {
		switch replica.state {
		case datanode.QuasiClosed:
			highestQuasiClosed = max(highestQuasiClosed, replica.sequenceID)
			origins[replica.origin] = true
		case datanode.Unhealthy:
			if replica.sequenceID > highestUnhealthy {
				highestUnhealthy = replica.sequenceID
				unhealthyNode = i
			}
			origins[replica.origin] = true
		}
	}
	switch originCount := countTrue(origins[:]); {
	case originCount < replicationFactor:
		return chosen, engine.Because("SCM knows replicas of only {0|origin|origins}, not 3", originCount)
	case highestQuasiClosed < 0:
		return chosen, engine.Because("no replica is QUASI_CLOSED")
	case highestQuasiClosed < highestUnhealthy:
		return chosen, engine.Because("d{0} is UNHEALTHY and has a higher BCSID", unhealthyNode+1)
	}
	for i, replica := range s.replicas {
		chosen[i] = replica.state == datanode.QuasiClosed && replica.sequenceID == highestQuasiClosed
	}
	return chosen, engine.Reason{}
}

// blocksCloseMismatched lets SCM force close a QUASI_CLOSED replica of a CLOSED container, if it has
// the container's sequence ID (MismatchedReplicasHandler.handle).
func blocksCloseMismatched(s *state, at engine.At) engine.Reason {
	switch replica := s.scm.replicas[at[0]]; {
	case s.scm.containerState != datanode.Closed:
		return engine.Because("the container is not closed")
	case replica.state == datanode.NoReplica:
		return engine.Because("SCM knows no replica there")
	case replica.state != datanode.QuasiClosed:
		return engine.Because("for SCM this replica is {0:state}", int(replica.state))
	case replica.sequenceID != s.scm.sequenceID:
		return engine.Because("its BCSID is not the container's sequence ID")
	case s.scm.closeSent[at[0]]:
		return engine.Because("SCM has told it to close already")
	}
	return engine.Reason{}
}

func closeMismatched(s *state, at engine.At, _ *engine.Recorder) { s.scm.closeSent[at[0]] = true }

// blocksCloseReplica lets a datanode handle a force close (KeyValueHandler.closeContainer).
func blocksCloseReplica(s *state, at engine.At) engine.Reason {
	if !s.scm.closeSent[at[0]] {
		return engine.Because("SCM has not told it to close")
	}
	return engine.Reason{}
}

// closeReplica closes a QUASI_CLOSED replica without a look at its chunks. An UNHEALTHY one stays so.
func closeReplica(s *state, at engine.At, r *engine.Recorder) {
	s.scm.closeSent[at[0]] = false
	if replica := &s.nodes[at[0]].replica; replica.State == datanode.QuasiClosed {
		replica.State = datanode.Closed
		logReplicaClosed(at[0], r)
	}
}

// blocksCopyReplica lets SCM copy a source of an under-replicated container to a datanode without
// a replica (RatisUnderReplicationHandler.processAndSendCommands).
func blocksCopyReplica(s *state, at engine.At) engine.Reason {
	switch source, target := at[0], at[1]; {
	case s.nodes[target].hasReplica():
		return engine.Because("d{0} has a replica already", int(numberOf(target)))
	case !s.scm.copySources()[source] || !s.nodes[source].hasReplica():
		return engine.Because("this model copies only from replicas with the highest BCSID")
	case s.scm.goodReplicaCount() >= replicationFactor:
		return engine.Because("SCM has enough good replicas: {0}", s.scm.goodReplicaCount())
	}
	return engine.Reason{}
}

func copyReplica(s *state, at engine.At, r *engine.Recorder) {
	source, target := at[0], at[1]
	s.nodes[target].replica = s.nodes[source].replica
	logCopy(source, target, r)
}

// copySources returns the usable replicas with the highest sequence ID
// (RatisUnderReplicationHandler.getSources). A CLOSED container prefers CLOSED replicas. UNHEALTHY
// ones are usable only if there is no other.
func (s *scm) copySources() (chosen nodeSet) {
	usable := func(replica reportedReplica) bool {
		return replica.state == datanode.Closed || replica.state == datanode.QuasiClosed
	}
	switch {
	case s.containerState == datanode.Closed && s.hasReplica(func(replica reportedReplica) bool { return replica.state == datanode.Closed }):
		usable = func(replica reportedReplica) bool { return replica.state == datanode.Closed }
	case !s.hasReplica(usable):
		usable = func(replica reportedReplica) bool { return replica.state == datanode.Unhealthy }
	}
	highest := int8(-1)
	for _, replica := range s.replicas {
		if usable(replica) {
			highest = max(highest, replica.sequenceID)
		}
	}
	for i, replica := range s.replicas {
		chosen[i] = usable(replica) && replica.sequenceID == highest
	}
	return chosen
}

func (s *scm) hasReplica(is func(reportedReplica) bool) bool {
	return slices.ContainsFunc(s.replicas[:], is)
}

// blocksDeleteStale lets SCM delete a stale replica once it has enough good ones
// (ReplicationManagerUtil.selectUnhealthyReplicasForDelete).
func blocksDeleteStale(s *state, at engine.At) engine.Reason {
	switch replica := s.scm.replicas[at[0]]; {
	case s.scm.containerState != datanode.Closed:
		return engine.Because("the container is not closed")
	case replica.state == datanode.NoReplica:
		return engine.Because("SCM knows no replica there")
	case replica.state != datanode.QuasiClosed:
		return engine.Because("for SCM this replica is {0:state}", int(replica.state))
	case replica.sequenceID == s.scm.sequenceID:
		return engine.Because("its BCSID is the container's sequence ID")
	case s.scm.goodReplicaCount() < replicationFactor:
		return engine.Because("SCM wants 3 good replicas beside it, and has only {0}", s.scm.goodReplicaCount())
	}
	return engine.Reason{}
}

func deleteStale(s *state, at engine.At, r *engine.Recorder) {
	n := &s.nodes[at[0]]
	*n = node{commandsLeft: n.commandsLeft, upgraded: n.upgraded}
	s.scm.replicas[at[0]] = reportedReplica{}
	s.scm.closeSent[at[0]] = false
	logDelete(at[0], r)
}

// goodReplicaCount returns how many replicas are CLOSED, or QUASI_CLOSED and not stale.
func (s *scm) goodReplicaCount() int {
	n := 0
	for _, replica := range s.replicas {
		if replica.state == datanode.Closed || replica.state == datanode.QuasiClosed && !s.isStale(replica) {
			n++
		}
	}
	return n
}

// isStale reports whether a replica is QUASI_CLOSED in a CLOSED container, at another sequence ID.
func (s *scm) isStale(replica reportedReplica) bool {
	return s.containerState == datanode.Closed && replica.state == datanode.QuasiClosed && replica.sequenceID != s.sequenceID
}

// scmKnowledge returns what SCM knows. With scm=off it has no events, and knows every replica as it
// is.
func (m *model) scmKnowledge(s *state) scm {
	if m.scmActs {
		return s.scm
	}
	return m.fullyInformedSCM(s)
}

// fullyInformedSCM returns what SCM knows once every datanode has reported. Each replica was healthy
// when it reported its initial BCSID, so that counts for the sequence ID.
func (m *model) fullyInformedSCM(s *state) scm {
	c := scm{containerState: datanode.QuasiClosed, sequenceID: s.scm.sequenceID}
	if m.isSuiteLayout {
		c.containerState = datanode.Closed
	}
	for i := range m.nodeCount {
		replica := &s.nodes[i].replica
		initial := &m.init.nodes[i]
		c.replicas[i] = replicaReport(replica)
		c.sequenceID = max(c.sequenceID, initial.replica.BCSID)
		if replica.State != datanode.Unhealthy || !initial.hasReplica() {
			c.sequenceID = max(c.sequenceID, replica.BCSID)
		}
	}
	return c
}

func countTrue(all []bool) int {
	n := 0
	for _, is := range all {
		if is {
			n++
		}
	}
	return n
}
