package hdds16804

import (
	"fmt"
	"slices"

	"interleave/engine/ozone/datanode"
	"interleave/engine/scene"
)

// scmNode shows the leader of each term, with its commands and what has become of them.
func (m *model) scmNode(s *state, sent []sentCommand) scene.Node {
	node := scene.Node{Key: "scm", Size: scene.Narrow}
	for term := int8(1); int(term) <= m.termCount; term++ {
		leader, commands := leaderPlace(s, term), m.commandsPlace(sent, term)
		if m.nodeCount > 1 { // too narrow for one row
			leader.Shape, leader.Span, leader.Flows, leader.Items[0].Sub, commands.Span = scene.Value, 0, false, "", 0
		}
		if m.nodeCount == 1 && m.termCount == 2 && m.commandCount > 2 && m.containerCount <= fewContainers {
			commands.Rows = 2
		} else if m.canDrawLarge() && m.termCount == 2 {
			leader.Large, commands.Large = true, true
		}
		node.Places = append(node.Places, leader, commands)
	}
	count := scene.Item{Text: fmt.Sprintf("%d (limit: %d)", m.commandCount-int(s.commandsLeft), m.commandCount), Cells: []string{"scm/left"}}
	node.Places = append(node.Places, scene.ValuePlace("Commands sent", count))
	if m.hasReplicationManager() {
		manager := scene.ValuePlace("Sends from", scene.Item{Text: fmt.Sprintf("min %d", s.firstManagerPassMinute()), Cells: []string{"scm/manager"}})
		manager.Term = "Replication manager"
		node.Places = append(node.Places, manager)
	}
	return node
}

// leaderPlace shows whether the leader of a term is in office. The lead slides on at an election.
func leaderPlace(s *state, term int8) scene.Place {
	item := scene.Item{ID: "scm-lead", Text: "LEADER", Sub: "current", Look: scene.Memory, Sender: term, Cells: []string{"scm/term"}}
	switch {
	case term < s.term:
		item.ID, item.Text, item.Sub, item.Look = "", "old leader", "replaced", scene.Plain
	case term > s.term:
		item.ID, item.Text, item.Sub, item.Look, item.Sender = "", "no leader", "yet", scene.Absent, 0
	}
	return scene.Place{Title: fmt.Sprintf("Term %d", term), Term: "Term", Span: scene.Columns / 3, Flows: true, Essential: true, Items: []scene.Item{item}}
}

// A sentCommand is a command that a leader has sent to a datanode, once or several times.
type sentCommand struct {
	node    int
	command datanode.Command // without marks and deadline
	fate    string
	look    scene.Look
	hasRun  bool
	wasKept bool
	isStale bool // its datanode would drop it, or has dropped it, for its term or its deadline
}

const (
	fateDropped = "dropped"
	fateKept    = "kept"
	fateQueued  = "queued"
)

// commandFates say where a command is. If it is in several places, the last one counts.
var commandFates = []struct {
	place datanode.Place
	words string
	look  scene.Look
}{
	{datanode.Dropping, fateDropped, scene.Deleted},
	{datanode.OnTheWay, "on its way", scene.Plain},
	{datanode.Commands, "arrived", scene.Plain},
	{datanode.Kept, fateKept, scene.Held},
	{datanode.Waiting, fateQueued, scene.Held},
	{datanode.Running, "running", scene.Memory},
}

// sentCommands follows each command through the run, since a state forgets those that have ended.
func (m *model) sentCommands(s *state, c scene.Context) []sentCommand {
	var all []sentCommand
	for step := 0; step < c.Step && c.StateAt != nil; step++ {
		earlier := c.StateAt(step).(state)
		all = m.updateFates(all, &earlier)
	}
	return m.updateFates(all, s)
}

// updateFates updates the fates of commands to a later state, and adds those that are new there.
func (m *model) updateFates(all []sentCommand, s *state) []sentCommand {
	for i := range all {
		if all[i].fate, all[i].look = fateDropped, scene.Deleted; all[i].hasRun {
			all[i].fate, all[i].look = "done", scene.Disk
		}
	}
	for n := range m.nodeCount {
		for _, f := range commandFates {
			for _, c := range s.nodes[n].In(f.place) {
				bare := datanode.Command{Container: c.Container, Kind: c.Kind, Term: c.Term}
				i := slices.IndexFunc(all, func(o sentCommand) bool { return o.node == n && o.command == bare })
				if i < 0 {
					i, all = len(all), append(all, sentCommand{node: n, command: bare})
				}
				all[i].fate, all[i].look, all[i].hasRun = f.words, f.look, all[i].hasRun || f.place == datanode.Running
				all[i].isStale = f.place == datanode.Dropping || f.place == datanode.Commands && c.Term < s.nodes[n].Term
				if c.Has(datanode.Remembered) {
					all[i].fate = fateKept
				}
				all[i].wasKept = all[i].wasKept || all[i].fate == fateKept
			}
		}
	}
	return all
}

// commandsPlace shows the commands of one leader.
func (m *model) commandsPlace(sent []sentCommand, term int8) scene.Place {
	place := scene.Place{Title: fmt.Sprintf("Commands of term %d", term), Shape: scene.Queue, Span: 2 * scene.Columns / 3,
		Essential: true, Recalls: true, Cells: []string{"scm/left"}}
	for _, c := range sent {
		if c.command.Term != term {
			continue
		}
		item := scene.Item{Sub: c.fate, Look: c.look, Sender: term}
		if item.Text, _ = m.commandLabel(c.command); m.nodeCount > 1 {
			item.Sub = m.rules[c.node].Name() + ": " + item.Sub
		} else if c.fate == fateDropped { // SCM has not done so, and never learns of it
			item.Sub = m.rules[c.node].Name() + " dropped it"
		}
		place.Items = append(place.Items, item)
	}
	return place
}
