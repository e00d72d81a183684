package hdds13086

import (
	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// requests is the number of commands that SCM may send in a run.
const requests = 3

// state is where the replicas of c1 are, and what d1 makes of the commands.
type state struct {
	left         int8 // requests that may still come
	moved        bool // the replica of d3 is on d4
	d1           datanode.Datanode
	named, asked [3]bool // d2, d3, d4: by a command, by a task
}

// next is the kind of command that SCM sends now: it names the other replicas.
func (s *state) next() datanode.Kind {
	if s.moved {
		return datanode.ReconcileD4
	}
	return datanode.Reconcile
}

// mark notes the peers of a command.
func mark(peer *[3]bool, k datanode.Kind) {
	peer[0] = true
	peer[1] = peer[1] || k == datanode.Reconcile
	peer[2] = peer[2] || k == datanode.ReconcileD4
}

// model has the parts of a setup that do not change in a run.
type model struct {
	rules datanode.Rules
	code  version
}

func machine(u engine.Setup) engine.Machine {
	v := versions[u.Get("d1")]
	m := &model{datanode.Rules{Number: 1, Version: v.Version, Threads: 2}, v}
	return engine.Compile(engine.Model[state]{
		Init:    state{left: requests, d1: datanode.New(1)},
		Actions: append(scm(), m.tasks()...),
		Properties: []engine.Property[state]{
			engine.Always("one-at-a-time", "No container is reconciled twice at once", overlap),
			engine.Always("no-lost-peer", "d1 asks every peer that a command lists", lost),
			engine.AlwaysEventually("asked-in-the-end", "d1 asks every peer in the end", unasked),
		},
		Panels: m.panels(),
		Scene:  m.scene,
		Names:  engine.Names{"peer": {"d2", "d3", "d4"}},
	})
}

func overlap(s *state) engine.Reason {
	if len(s.d1.In(datanode.Running)) > 1 {
		return engine.Because("d1 runs two reconciliations of c1 at the same time @ d1/running")
	}
	return engine.Reason{}
}

// lost: d1 has nothing left to do, and has not asked a peer.
func lost(s *state) engine.Reason {
	if !s.d1.Idle() {
		return engine.Reason{}
	}
	return unasked(s)
}

func unasked(s *state) engine.Reason {
	for i := range s.named {
		if s.named[i] && !s.asked[i] {
			return engine.Because("d1 has not asked {0:peer}, whose replica may have chunks that d1 lacks ~ d1 never asks {0:peer} @ d1/peer/{0:peer}", i)
		}
	}
	return engine.Reason{}
}
