package hdds13086

import (
	"fmt"

	"interleave/engine/ozone/datanode"
	"interleave/engine/scene"
)

// peerNames are the other datanodes, in the order of state.named and state.asked.
var peerNames = []string{"d2", "d3", "d4"}

// scene draws SCM above d1 and its peers.
func (m *model) scene(s *state, c scene.Context) scene.Scene {
	nodes := []scene.Node{{Key: "scm", Size: scene.Outside, Places: []scene.Place{
		scene.ValuePlace("Peers of d1", scene.Item{Text: with(s.next()), Cells: []string{"scm/replicas"}}),
		scene.ValuePlace("Sent", scene.Item{Text: fmt.Sprintf("%d of %d", requests-s.left, requests), Cells: []string{"scm/left"}}),
	}}, m.datanodeNode(s, c)}
	for i := range peerNames {
		nodes = append(nodes, peerNode(s, i, c))
	}
	return scene.Scene{Nodes: nodes}
}

func (m *model) datanodeNode(s *state, c scene.Context) scene.Node {
	twice := c.IsBroken("one-at-a-time")
	commands := s.d1.Draw(&m.rules,
		func(c datanode.Command) (text, sub string) { return "reconcile c1", "with " + with(c.Kind) },
		func(p datanode.Place, _ datanode.Command) scene.Flag {
			return scene.Harm.If(twice && p == datanode.Running)
		})
	waiting, running := commands.SupervisorQueue(), commands.RunningTasks()
	waiting.Essential, running.Essential = true, true
	running.Span, running.Flows = 4, true
	key := scene.ValuePlace("Duplicates have the same", scene.Item{Text: m.rules.Version.KeySays(datanode.Reconcile), Flag: scene.Cause.If(twice), Cells: []string{"d1/equal"}})
	key.Term, key.Essential = "Duplicate", true
	drops := c.Tallies["d1/silent/merged"]
	dropped := scene.ValuePlace("Dropped as duplicates", scene.Item{Text: fmt.Sprint(drops), Cells: []string{"d1/silent/merged"},
		Flag: scene.Cause.If(drops > 0 && !m.rules.Version.PeersInKey && missesPeer(c))})
	return scene.Node{Key: "d1", Role: "DATANODE", Places: []scene.Place{commands.CommandQueue(), key, dropped, waiting, running, ownReplica(s, twice)}}
}

// ownReplica shows the replica of d1, and how many tasks write to it.
func ownReplica(s *state, twice bool) scene.Place {
	writers := []string{"on disk", "1 task writes", "2 tasks write"}[len(s.d1.In(datanode.Running))]
	return scene.Place{Title: "Replica", Term: "Container replica", Span: 2, Essential: true, Main: true,
		Items: []scene.Item{{Text: "c1", Sub: writers, Look: scene.Disk, Flag: scene.Harm.If(twice), Cells: []string{"d1/running"}}}}
}

func missesPeer(c scene.Context) bool { return c.IsBroken("no-lost-peer", "asked-in-the-end") }

// peerNode shows whether a peer has a replica of c1, and whether d1 has asked it.
func peerNode(s *state, i int, c scene.Context) scene.Node {
	var named [3]bool
	mark(&named, s.next())
	replica := scene.Item{Text: "c1", Sub: "no replica", Look: scene.Absent, Cells: []string{"scm/replicas"}}
	if named[i] {
		// The replica of d3 and that of d4 are the same one, which moves.
		replica.ID, replica.Sub, replica.Look = fmt.Sprint("replica-", min(i, 1)), "on disk", scene.Disk
	}
	asked := scene.Item{Text: "–", Cells: []string{"d1/peer/" + peerNames[i]}}
	switch {
	case s.asked[i]:
		asked.Text = "yes"
	case s.named[i] && s.d1.Idle():
		asked.Text, asked.Flag = "no", scene.Harm.If(missesPeer(c))
	case s.named[i]:
		asked.Text, asked.Look = "not yet", scene.Held
	}
	question := scene.ValuePlace("Asked by d1", asked)
	question.Essential = true
	return scene.Node{Key: peerNames[i], Role: "PEER", Size: scene.Narrow, Places: []scene.Place{
		{Title: "Replica", Term: "Container replica", Items: []scene.Item{replica}}, question,
	}}
}
