package hdds16804

import (
	"fmt"

	"interleave/engine/scene"
)

// scmNode shows the leader of each term, with its commands and what has become of them.
func (m *model) scmNode(s *state, sent history) scene.Node {
	node := scene.Node{Key: "scm", Size: scene.Narrow}
	for term := int8(1); int(term) <= m.termCount; term++ {
		leader := leaderPlace(s, term)
		commands := m.commandsPlace(sent, term)
		if m.nodeCount > 1 { // too narrow for one row
			leader.Shape = scene.Value
			leader.Span = 0
			leader.Flows = false
			leader.Items[0].Sub = ""
			commands.Span = 0
		}
		if m.nodeCount == 1 && m.termCount == 2 && m.commandCount > 2 && m.containerCount <= fewContainers {
			commands.Rows = 2
		} else if m.canDrawLarge() && m.termCount == 2 {
			leader.Large = true
			commands.Large = true
		}
		node.Places = append(node.Places, leader, commands)
	}
	count := scene.Item{Text: fmt.Sprintf("%d (limit: %d)", m.commandCount-int(s.commandsLeft), m.commandCount), Cells: []string{"scm/left"}}
	node.Places = append(node.Places, scene.ValuePlace("Commands sent", count))
	if m.hasReplicationManager() {
		manager := scene.ValuePlace("Sends from", scene.Item{
			Text:  fmt.Sprintf("min %d", s.firstManagerPassMinute()),
			Cells: []string{"scm/manager"},
		})
		manager.Term = "Replication manager"
		node.Places = append(node.Places, manager)
	}
	return node
}

// leaderPlace shows whether the leader of a term is the current one. At an election, the item LEADER slides to the
// next term's place.
func leaderPlace(s *state, term int8) scene.Place {
	item := scene.Item{ID: "scm-lead", Text: "LEADER", Sub: "current", Look: scene.Memory, Sender: term, Cells: []string{"scm/term"}}
	switch {
	case term < s.term:
		item.ID = ""
		item.Text = "old leader"
		item.Sub = "replaced"
		item.Look = scene.Plain
	case term > s.term:
		item.ID = ""
		item.Text = "no leader"
		item.Sub = "yet"
		item.Look = scene.Absent
		item.Sender = 0
	}
	return scene.Place{
		Title:     fmt.Sprintf("Term %d", term),
		Term:      "Term",
		Span:      scene.Columns / 3,
		Flows:     true,
		Essential: true,
		Items:     []scene.Item{item},
	}
}

const droppedWord = "dropped"

// fateWords say how a command with each fate is drawn.
var fateWords = [...]struct {
	words string
	look  scene.Look
}{
	fateOnItsWay:  {"on its way", scene.Plain},
	fateArrived:   {"arrived", scene.Plain},
	fateKept:      {"kept", scene.Blocked},
	fateQueued:    {"queued", scene.Blocked},
	fateRunning:   {"running", scene.Memory},
	fateDone:      {"done", scene.Disk},
	fateDropping:  {droppedWord, scene.Deleted},
	fateStale:     {droppedWord, scene.Deleted},
	fateDuplicate: {droppedWord, scene.Deleted},
}

// commandsPlace shows the commands of one leader.
func (m *model) commandsPlace(sent history, term int8) scene.Place {
	place := scene.Place{Title: fmt.Sprintf("Commands of term %d", term), Shape: scene.Queue, Span: 2 * scene.Columns / 3,
		Essential: true, Recalls: true, Cells: []string{"scm/left"}}
	for _, c := range sent {
		if c.command.Term != term {
			continue
		}
		fate := fateWords[c.fate]
		item := scene.Item{Sub: fate.words, Look: fate.look, Sender: term}
		item.Text, _ = m.commandLabel(c.command)
		if m.nodeCount > 1 {
			item.Sub = m.rules[c.node].Name() + ": " + item.Sub
		} else if fate.words == droppedWord { // name the datanode, or it would seem that SCM dropped it
			item.Sub = m.rules[c.node].Name() + " dropped it"
		}
		place.Items = append(place.Items, item)
	}
	return place
}
