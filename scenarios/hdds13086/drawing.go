package hdds13086

import (
	"fmt"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/engine/scene"
	"interleave/scenarios/kit"
)

// Each constant is appended to the message of a violated property, and names the cells to highlight.
const (
	highlightRunning = " @ d1/running"
	highlightPeer    = " @ d1/peer/{0:peer}"
)

// drawScene draws SCM above d1 and its peers.
func (m *model) drawScene(s *state, c scene.Context) scene.Scene {
	nodes := []scene.Node{{Key: "scm", Size: scene.Outside, Places: []scene.Place{
		scene.ValuePlace("Peers of d1", scene.Item{Text: peerWords(s.nextKind()), Cells: []string{"scm/replicas"}}),
		scene.ValuePlace("Sent", scene.Item{
			Text:  fmt.Sprintf("%d of %d", commandCount-s.commandsLeft, commandCount),
			Cells: []string{"scm/left"},
		}),
	}}, m.datanodeNode(s, c)}
	for i := range peerNames {
		nodes = append(nodes, peerNode(s, i, c))
	}
	return scene.Scene{Nodes: nodes}
}

func (m *model) datanodeNode(s *state, c scene.Context) scene.Node {
	twice := c.IsBroken("one-at-a-time")
	commands := s.d1.Draw(&m.rules,
		func(c datanode.Command) (text, sub string) { return "reconcile c1", "with " + peerWords(c.Kind) },
		func(p datanode.Place, _ datanode.Command) scene.Flag {
			return scene.Harm.If(twice && p == datanode.Running)
		})
	waiting := commands.SupervisorQueue()
	running := commands.RunningTasks()
	waiting.Essential = true
	running.Essential = true
	running.Span = 4
	running.Flows = true
	key := scene.ValuePlace("Compared by", scene.Item{
		Text:  m.rules.Version.KeySays(datanode.Reconcile),
		Flag:  scene.Cause.If(twice),
		Cells: []string{"d1/equal"},
	})
	key.Key = "duplicates-have-the-same"
	key.Term = "Duplicate"
	key.Essential = true
	drops := c.Tallies["d1/silent/merged"]
	dropped := scene.ValuePlace("Dropped as duplicates", scene.Item{Text: fmt.Sprint(drops), Cells: []string{"d1/silent/merged"},
		Flag: scene.Cause.If(drops > 0 && !m.rules.Version.PeersInKey && isPeerPropertyViolated(c))})
	return scene.Node{
		Key:    "d1",
		Role:   "DATANODE",
		Places: []scene.Place{commands.CommandQueue(), key, dropped, waiting, running, drawOwnReplica(s, twice)},
	}
}

// drawOwnReplica shows the replica of d1, and how many tasks write to it.
func drawOwnReplica(s *state, twice bool) scene.Place {
	writers := []string{"on disk", "1 task writes", "2 tasks write"}[len(s.d1.In(datanode.Running))]
	return scene.Place{Title: "Replica", Term: "Container replica", Span: 2, Essential: true, Main: true,
		Items: []scene.Item{{Text: "c1", Sub: writers, Look: scene.Disk, Flag: scene.Harm.If(twice), Cells: []string{"d1/running"}}}}
}

// isPeerPropertyViolated reports whether a property that requires d1 to ask each listed peer is violated.
func isPeerPropertyViolated(c scene.Context) bool {
	return c.IsBroken("no-lost-peer", "asked-in-the-end")
}

// peerNode shows whether a peer has a replica of c1, and whether d1 has asked it.
func peerNode(s *state, i int, c scene.Context) scene.Node {
	var hasReplica peerSet
	hasReplica.addPeersOf(s.nextKind())
	replica := scene.Item{Text: "c1", Sub: "no replica", Look: scene.Absent, Cells: []string{"scm/replicas"}}
	if hasReplica[i] {
		// The replica of d3 and that of d4 are the same one, which moves.
		replica.ID = fmt.Sprint("replica-", min(i, d3))
		replica.Sub = "on disk"
		replica.Look = scene.Disk
	}
	asked := scene.Item{Text: "–", Cells: []string{"d1/peer/" + peerNames[i]}}
	switch {
	case s.askedPeers[i]:
		asked.Text = "yes"
	case s.listedPeers[i] && s.d1.Idle():
		asked.Text = "no"
		asked.Flag = scene.Harm.If(isPeerPropertyViolated(c))
	case s.listedPeers[i]:
		asked.Text = "not yet"
		asked.Look = scene.Blocked
	}
	question := scene.ValuePlace("Asked by d1", asked)
	question.Essential = true
	return scene.Node{Key: peerNames[i], Role: "PEER", Size: scene.Narrow, Places: []scene.Place{
		{Title: "Replica", Term: "Container replica", Items: []scene.Item{replica}}, question,
	}}
}

// panels returns the cells of what SCM may still send, and of what d1 makes of the commands.
func (m *model) panels() []engine.PanelView[state] {
	return []engine.PanelView[state]{
		{Build: scmPanel, Reads: func(part, s *state) {
			part.hasMoved = s.hasMoved
			part.commandsLeft = s.commandsLeft
		}},
		{Build: m.nodePanel, Reads: func(part, s *state) {
			part.d1 = s.d1
			part.listedPeers = s.listedPeers
			part.askedPeers = s.askedPeers
		}},
	}
}

func scmPanel(s *state, _ engine.Tallies) engine.Panel {
	return engine.Panel{Key: "scm", Kind: "scm", Title: "SCM", Tables: []engine.Table{{Cells: []engine.Cell{
		{
			Key:    "replicas",
			Label:  "other replicas of c1 are on",
			Value:  strings.ReplaceAll(peerWords(s.nextKind()), " and", ""),
			List:   true,
			Pinned: true,
		},
		{Key: "left", Label: "commands that it may still send", Value: strconv.Itoa(int(s.commandsLeft))},
	}}}}
}

func (m *model) nodePanel(s *state, t engine.Tallies) engine.Panel {
	asked := engine.Table{Key: "peer", Title: "asks", Shape: engine.Strip}
	for i, name := range peerNames {
		c := engine.Cell{Key: name, Label: "asks " + name, Value: engine.Nothing, Says: "in no command"}
		switch {
		case s.askedPeers[i]:
			c.Value = "asked"
			c.Says = ""
			c.Slot = engine.SlotDone
		case s.listedPeers[i] && s.d1.Idle():
			c.Value = "lost"
			c.Says = "never asked"
			c.Slot = engine.SlotHole
		case s.listedPeers[i]:
			c.Value = "named"
			c.Says = "to be asked"
			c.Slot = engine.SlotPart
		}
		asked.Cells = append(asked.Cells, c)
	}
	return engine.Panel{
		Key:   "d1",
		Kind:  "dn",
		Title: "d1",
		Tables: []engine.Table{asked, {Title: "commands and tasks, by their peers", Cells: []engine.Cell{
			commandsCell(s, datanode.Commands, "commands", "command queue"),
			commandsCell(s, datanode.Waiting, "queue", "supervisor queue"),
			commandsCell(s, datanode.Running, "running", "running tasks"),
			{
				Key:     "equal",
				Label:   "tasks are equal if they share",
				Value:   m.rules.Version.Key(datanode.Reconcile),
				Says:    m.rules.Version.KeySays(datanode.Reconcile),
				Derived: true,
			},
		}}, datanode.Silent(&m.rules, t)},
	}
}

// commandsCell shows the commands or tasks in a place by their peers: "d2+d3 d2+d4", in words
// "with d2 and d3 / with d2 and d4".
func commandsCell(s *state, p datanode.Place, key, label string) engine.Cell {
	var all, said []string
	for _, c := range s.d1.In(p) {
		all = append(all, strings.ReplaceAll(peerWords(c.Kind), " and ", "+"))
		said = append(said, "with "+peerWords(c.Kind))
	}
	return engine.Cell{
		Key:    key,
		Label:  label,
		Value:  kit.List(strings.Join(all, " ")),
		Says:   strings.Join(said, " / "),
		List:   true,
		Pinned: true,
	}
}
