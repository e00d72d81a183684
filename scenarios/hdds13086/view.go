package hdds13086

import (
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/scenarios/kit"
)

// with are the peers of a command, in a sentence.
func with(k datanode.Kind) string {
	if k == datanode.ReconcileD4 {
		return "d2 and d4"
	}
	return "d2 and d3"
}

// panels are what SCM may still send, and what d1 makes of the commands.
func (m *model) panels() []engine.PanelView[state] {
	return []engine.PanelView[state]{
		{Build: scmPanel, Reads: func(part, s *state) { part.moved, part.left = s.moved, s.left }},
		{Build: m.nodePanel, Reads: func(part, s *state) { part.d1, part.named, part.asked = s.d1, s.named, s.asked }},
	}
}

func scmPanel(s *state, _ engine.Tallies) engine.Panel {
	return engine.Panel{Key: "scm", Kind: "scm", Title: "SCM", Tables: []engine.Table{{Cells: []engine.Cell{
		{Key: "replicas", Label: "other replicas of c1 are on", Value: strings.ReplaceAll(with(s.next()), " and", ""), List: true, Pinned: true},
		{Key: "left", Label: "commands that it may still send", Value: strconv.Itoa(int(s.left))},
	}}}}
}

func (m *model) nodePanel(s *state, t engine.Tallies) engine.Panel {
	asked := engine.Table{Key: "peer", Title: "asks", Shape: engine.Strip}
	for i, name := range []string{"d2", "d3", "d4"} {
		c := engine.Cell{Key: name, Label: "asks " + name, Value: engine.Nothing, Says: "in no command"}
		switch {
		case s.asked[i]:
			c.Value, c.Says, c.Slot = "asked", "", engine.SlotDone
		case s.named[i] && s.d1.Idle():
			c.Value, c.Says, c.Slot = "lost", "never asked", engine.SlotHole
		case s.named[i]:
			c.Value, c.Says, c.Slot = "named", "to be asked", engine.SlotPart
		}
		asked.Cells = append(asked.Cells, c)
	}
	return engine.Panel{Key: "d1", Kind: "dn", Title: "d1", Tables: []engine.Table{asked, {Title: "commands and tasks, by their peers", Cells: []engine.Cell{
		list(s, datanode.Commands, "commands", "command queue"),
		list(s, datanode.Waiting, "queue", "supervisor queue"),
		list(s, datanode.Running, "running", "running tasks"),
		{Key: "equal", Label: "tasks are equal if they share", Value: m.rules.Version.Key(datanode.Reconcile), Says: m.rules.Version.KeySays(datanode.Reconcile), Derived: true},
	}}, datanode.Silent(&m.rules, t)}}
}

// list shows the commands or tasks in a place by their peers: "d2+d3 d2+d4", in words
// "with d2 and d3 / with d2 and d4".
func list(s *state, p datanode.Place, key, label string) engine.Cell {
	var all, said []string
	for _, c := range s.d1.In(p) {
		all = append(all, strings.ReplaceAll(with(c.Kind), " and ", "+"))
		said = append(said, "with "+with(c.Kind))
	}
	return engine.Cell{Key: key, Label: label, Value: kit.List(strings.Join(all, " ")), Says: strings.Join(said, " / "), List: true, Pinned: true}
}
