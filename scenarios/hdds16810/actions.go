package hdds16810

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

type action = engine.Action[state]

// actions returns all actions, in the order of the list of events.
func (m *model) actions() []action {
	all := append(m.starts(), m.fetches()...)
	all = append(all, m.repairs()...)
	all = append(all, m.ends()...)
	all = append(all, m.rounds())
	all = append(all, m.scan())
	all = append(all, m.scmActions()...)
	return append(all, m.environment()...)
}

// absent returns why an event does not exist: the datanode is missing, or why is not empty.
func (m *model) absent(nodes int, why string) func(engine.At) string {
	return func(at engine.At) string {
		for _, i := range at[:nodes] {
			if int(i) >= m.n {
				return "there is no d4 with spare=off"
			}
		}
		return why
	}
}

// block is absent for events about a block, which the layout may lack.
func (m *model) block(why string, block func(engine.At) int8) func(engine.At) string {
	nodes := m.absent(2, why)
	return func(at engine.At) string {
		if b := block(at); b >= m.layout.Blocks {
			return fmt.Sprintf("block %d is there only with layout=suite", b)
		}
		return nodes(at)
	}
}

// in returns why an action does not exist with the grain of this setup.
func (m *model) in(grains ...grain) string {
	if slices.Contains(grains, m.grain) {
		return ""
	}
	return "this step is part of another one with grain=" + m.setup.Get("grain")
}

// needs returns why an action does not exist if its setting is off.
func (m *model) needs(setting string) string {
	return kit.NotOff(m.setup, setting)
}

// starts are one action for each order of peers: the order is a choice, because
// SCM sends the peers as a set.
func (m *model) starts() []action {
	var all []action
	for i := range nodeArgs {
		for _, o := range orders(int8(i)) {
			why := m.in(grainFine, grainFine2, grainChunk)
			if o.peers[2] != 0 && m.n < maxNodes {
				why = "there is no d4 with spare=off"
			}
			absent := m.absent(1, why)
			for _, p := range o.peers {
				if int(p) > m.n {
					absent = m.absent(1, "there is no d4 with spare=off")
				}
			}
			all = append(all, action{
				Name: "start", Key: "st", Group: engine.GroupTask, Fair: true, Each: [][]engine.Arg{{nodeArgs[i], o.arg}},
				Label: "{0} starts to reconcile with " + o.words, Brief: "reconcile", Ozone: "ReconcileContainerTask.runTask", Absent: absent,
				Unless: func(s *state, at engine.At) engine.Reason { return m.blocksStart(s, at[0], &o.peers) },
				Do:     func(s *state, at engine.At, _ *engine.Recorder) { s.start(at[0], o.peers) },
			})
		}
	}
	return all
}

// blocksStart: there is a command, no task runs, and the peers are the other
// datanodes with a replica.
func (m *model) blocksStart(s *state, i int8, peers *[datanode.MaxPeers]int8) engine.Reason {
	n := &s.nodes[i]
	switch {
	case n.replica.State == datanode.NoReplica:
		return engine.Because("it has no replica")
	case n.task.Phase != datanode.ReconcileIdle:
		return engine.Because("it is still reconciling")
	case n.commands == 0:
		return engine.Because("it has no more reconcile commands in this run")
	}
	others := 0
	for p := range s.nodes {
		if p != int(i) && s.nodes[p].replica.State != datanode.NoReplica {
			others++
		}
	}
	for _, p := range peers {
		switch {
		case p == 0:
		case s.nodes[p-1].replica.State == datanode.NoReplica:
			return engine.Because("d{0} has no replica", int(p))
		default:
			others--
		}
	}
	if others > 0 {
		return engine.Because("it must also ask another peer")
	}
	return engine.Reason{}
}

func (s *state) start(i int8, peers [datanode.MaxPeers]int8) {
	n := &s.nodes[i]
	n.commands--
	n.task.Start(&n.replica, peers)
}

// fetches are the two steps in which a peer answers, or the one.
func (m *model) fetches() []action {
	serve := action{Name: "serve", Key: "sv", Group: engine.GroupTask, Fair: true, Each: engine.Pairs(nodeArgs),
		Label: "{0} starts to answer {1}", Ozone: "KeyValueHandler.handleGetContainerChecksumInfo",
		Absent: m.absent(2, m.in(grainFine2)),
		Unless: func(s *state, at engine.At) engine.Reason { return m.blocksServe(s, at[1], at[0]) },
		Do: func(s *state, at engine.At, _ *engine.Recorder) {
			s.nodes[at[1]].task.Serve(m.version(s, at[1]), &s.nodes[at[0]].replica, m.version(s, at[0]))
		},
		Says: func(s *state, at engine.At) engine.Words {
			reads := "its container BCSID"
			if m.version(s, at[0]).ServesTreeFirst {
				reads = "its Merkle tree"
			}
			return engine.Words{Sentence: fmt.Sprintf("%s starts to answer %s, and reads %s", dn(at[0]), dn(at[1]), reads), Brief: "answer " + dn(at[1])}
		}}
	fetch := action{Name: "fetch", Key: "f", Group: engine.GroupTask, Fair: true, Each: engine.Pairs(nodeArgs),
		Label: "{0} compares Merkle trees with {1}", Ozone: "DNContainerOperationClient.getContainerChecksumInfo",
		Absent: m.absent(2, m.in(grainFine, grainFine2, grainChunk)),
		Unless: func(s *state, at engine.At) engine.Reason { return m.blocksFetch(s, at[0], at[1]) },
		Do:     func(s *state, at engine.At, r *engine.Recorder) { m.fetch(s, at[0], at[1], r) },
		Says:   m.saysFetch}
	return []action{serve, fetch}
}

// blocksServe: only a version that sends its container BCSID has two reads.
func (m *model) blocksServe(s *state, i, peer int8) engine.Reason {
	switch why := s.nodes[i].task.BlocksFetch(peer + 1); {
	case !why.Well():
		return engine.Because("d{0} does not ask it now", int(i)+1)
	case s.nodes[i].task.Phase == datanode.ReconcileServed:
		return engine.Because("it has started to answer d{0}", int(i)+1)
	case s.nodes[peer].replica.State == datanode.NoReplica:
		return engine.Because("it has no replica")
	case !m.version(s, peer).SendsBCSID:
		return engine.Because("it answers in one step with its version")
	}
	return engine.Reason{}
}

func (m *model) blocksFetch(s *state, i, peer int8) engine.Reason {
	t := &s.nodes[i].task
	if why := t.BlocksFetch(peer + 1); !why.Well() {
		return why
	}
	if m.grain == grainFine2 && t.Phase != datanode.ReconcileServed && m.version(s, peer).SendsBCSID && s.nodes[peer].replica.State != datanode.NoReplica {
		return engine.Because("d{0} has not started to answer", int(peer)+1)
	}
	return engine.Reason{}
}

// fetch gets the peer's answer. A peer without a replica is passed over.
func (m *model) fetch(s *state, i, peer int8, r *engine.Recorder) {
	n, p := &s.nodes[i], &s.nodes[peer]
	if p.replica.State == datanode.NoReplica {
		s.unreached(i, peer, r)
		return
	}
	if r != nil {
		answer := "Merkle tree"
		if m.version(s, peer).SendsBCSID {
			answer += " and BCSID"
		}
		r.Message(dn(peer), dn(i), answer)
		datanode.Tell(i+1, r).Began(peer + 1)
	}
	if !n.task.Fetch(m.version(s, i), &n.replica, &p.replica, m.version(s, peer)) {
		datanode.Tell(i+1, r).Wrote(peer+1, false)
	}
	s.ended(i, r)
}

// unreached ends a round whose peer does not answer.
func (s *state) unreached(i, peer int8, r *engine.Recorder) {
	datanode.Tell(i+1, r).Began(peer + 1)
	datanode.Tell(i+1, r).Unreached(peer + 1)
	s.nodes[i].task.SkipPeer()
	s.ended(i, r)
}

// ended: when the last round is over, the task schedules a scan.
func (s *state) ended(i int8, r *engine.Recorder) {
	if n := &s.nodes[i]; n.task.Phase == datanode.ReconcileIdle {
		n.scanDue = true
		datanode.Tell(i+1, r).Completed()
	}
}

// saysFetch says what the comparison of the two Merkle trees finds.
func (m *model) saysFetch(s *state, at engine.At) engine.Words {
	try := *s
	m.fetch(&try, at[0], at[1], nil)
	t, peer := &try.nodes[at[0]].task, &s.nodes[at[1]].replica
	result := "nothing to pull"
	switch {
	case peer.State == datanode.NoReplica:
		return engine.Words{Sentence: fmt.Sprintf("%s finds no replica on %s", dn(at[0]), dn(at[1])), Brief: "ask " + dn(at[1])}
	case t.Phase != datanode.ReconcileRepairs && s.nodes[at[0]].task.Dropped(peer) > 0:
		result = "what it lacks is corrupt there"
	case t.Phase == datanode.ReconcileRepairs && t.Equal:
		result = "equal, but a higher BCSID there"
	case t.Phase == datanode.ReconcileRepairs:
		result = numbered("block", slices.Compact(slices.Sorted(slices.Values(worklistBlocks(t))))) + " to repair"
	}
	return engine.Words{Sentence: fmt.Sprintf("%s compares Merkle trees with %s: %s", dn(at[0]), dn(at[1]), result), Brief: "ask " + dn(at[1])}
}
