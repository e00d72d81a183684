package hdds13086

import (
	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// Each property is a function that is named after what it requires. It returns a finding if the property is
// violated in a state, and the zero Reason otherwise. The constant at the end of a finding, from
// drawing.go, only says what to highlight.

func properties() []engine.Property[state] {
	return []engine.Property[state]{
		engine.Always("one-at-a-time", "No container is reconciled twice at once", reconciliationsNeverOverlap),
		engine.Always("no-lost-peer", "d1 asks every peer that a command lists", noPeerIsLost),
		engine.AlwaysEventually("asked-in-the-end", "d1 asks every peer in the end", everyListedPeerIsAsked),
	}
}

// reconciliationsNeverOverlap is the main invariant: at most one task works on c1. Others may wait.
func reconciliationsNeverOverlap(s *state) engine.Reason {
	if len(s.d1.In(datanode.Running)) > 1 {
		return engine.Because("d1 runs two reconciliations of c1 at the same time" + highlightRunning)
	}
	return engine.Reason{}
}

// noPeerIsLost requires that every listed peer was asked. It exempts d1 while it has work left.
func noPeerIsLost(s *state) engine.Reason {
	if !s.d1.Idle() {
		return engine.Reason{}
	}
	return everyListedPeerIsAsked(s)
}

// everyListedPeerIsAsked requires that d1 asks each peer that a command has listed, by any task.
func everyListedPeerIsAsked(s *state) engine.Reason {
	for peer, isListed := range s.listedPeers {
		if isListed && !s.askedPeers[peer] {
			return engine.Because("d1 has not asked {0:peer}, whose replica may have chunks that d1 lacks ~ d1 never asks {0:peer}"+highlightPeer, peer)
		}
	}
	return engine.Reason{}
}
