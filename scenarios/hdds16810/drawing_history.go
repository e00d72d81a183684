package hdds16810

import (
	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/engine/scene"
)

// history reads the earlier steps of the run that is drawn. A state does not say where a BCSID has
// come from, since that would multiply the states of a search.
type history struct {
	*model
	context scene.Context
}

func (h history) stateAt(step int) state {
	if p, ok := h.context.StateAt(step).(statePair); ok {
		return p.here
	}
	return h.context.StateAt(step).(state)
}

// stepSinceWhichHolds returns the step from which something has been true of a replica. It returns
// false if that was so at the start, or if the run is not known.
func (h history) stepSinceWhichHolds(i int8, is func(*datanode.Replica) bool) (step int, ok bool) {
	if h.context.StateAt == nil {
		return 0, false
	}
	for step = h.context.Step; step > 0; step-- {
		if before := h.stateAt(step - 1).nodes[i].replica; !is(&before) {
			return step, true
		}
	}
	return 0, false
}

// A pastRound records how a replica got data from a peer.
type pastRound struct {
	peer       int8
	served     datanode.Replica // of the peer, when it answered
	isCopy     bool             // SCM had the whole replica copied
	heardBCSID bool             // the peer sent its container BCSID, and the replica read it
	isCapped   bool             // that BCSID lowered a raise
}

// roundAt returns the round in which a step has changed a replica.
func (h history) roundAt(i int8, step int) (pastRound, bool) {
	before := h.stateAt(step - 1)
	after := h.stateAt(step).nodes[i].replica
	if before.nodes[i].task.Phase >= datanode.ReconcileRepairs {
		return h.roundInProgressAt(i, step-1), true
	}
	for peer := range int8(h.nodeCount) {
		served := before.nodes[peer].replica
		if peer == i || served.State == datanode.NoReplica {
			continue
		}
		if before.nodes[i].replica.State == datanode.NoReplica {
			if served.Origin == after.Origin && served.BCSID == after.BCSID {
				return pastRound{peer: peer, served: served, isCopy: true}, true
			}
			continue
		}
		if r, ok := h.findRoundWithResult(before, i, peer, after); ok {
			return r, true
		}
	}
	return pastRound{}, false
}

// roundInProgressAt returns the round whose repairs are under way at a step.
func (h history) roundInProgressAt(i int8, step int) pastRound {
	during := h.stateAt(step)
	peer := during.nodes[i].task.Peer()
	isInside := func(n int) bool {
		t := h.stateAt(n).nodes[i].task
		return t.Phase >= datanode.ReconcileRepairs && t.Peer() == peer
	}
	first, last := step, step
	for isInside(first - 1) {
		first--
	}
	for last < h.context.Step && isInside(last+1) {
		last++
	}
	t := h.stateAt(last).nodes[i].task
	r := pastRound{peer: peer - 1, served: h.stateAt(first).nodes[peer-1].replica, heardBCSID: t.PeerKnown}
	if t.PeerKnown {
		r.served.BCSID = t.PeerBCSID
		r.isCapped = t.Covered && t.Filtered == 0 && t.PeerBCSID < t.Adopted
	}
	return r
}

// findRoundWithResult looks for a round with the peer that turns the replica of datanode i into want. It runs the
// whole round as one event, first without a failing call and then with each GetBlock or ReadChunk call failing.
func (h history) findRoundWithResult(before state, i, peer int8, want datanode.Replica) (pastRound, bool) {
	for failing := noRPC; failing < getChecksumInfo; failing++ {
		try := before
		uncapped := before
		h.runRound(&try, engine.At{i, peer}, failing, nil)
		if try.nodes[i].replica != want {
			continue
		}
		uncapped.nodes[peer].replica.BCSID = h.layout.Last()
		h.runRound(&uncapped, engine.At{i, peer}, failing, nil)
		return pastRound{
			peer: peer, served: before.nodes[peer].replica, isCapped: uncapped.nodes[i].replica.BCSID > want.BCSID,
			heardBCSID: h.version(&before, i).SendsBCSID && h.version(&before, peer).SendsBCSID,
		}, true
	}
	return pastRound{}, false
}
