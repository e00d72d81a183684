package hdds16804

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
	"interleave/engine/scene"
	"interleave/scenarios/kit"
)

// fewContainers is the number of containers up to which a command has room for its verb.
const fewContainers = 3

// drawScene draws the leaders of SCM beside the datanodes. On a datanode, commands move down the left side. They
// end on the right side: dropped as a duplicate, dropped for their term, or done.
func (m *model) drawScene(s *state, c scene.Context) scene.Scene {
	sent := m.historyOf(s, c)
	nodes := []scene.Node{m.scmNode(s, sent)}
	if m.timePasses {
		now := scene.Item{Text: strconv.Itoa(int(s.now)), Cells: []string{"clock/now"}}
		nodes = append(nodes, scene.Node{Key: "clock", Size: scene.Outside, Places: []scene.Place{scene.ValuePlace("Minute", now)}})
	}
	for n := range m.nodeCount {
		nodes = append(nodes, m.datanodeNode(s, n, c, sent))
	}
	return scene.Scene{Nodes: nodes, Outlook: m.outlookSentence(s)}
}

// nodeDrawing draws one datanode in one state.
type nodeDrawing struct {
	*model
	s        *state
	node     int
	name     string
	context  scene.Context
	commands *datanode.CommandDrawing
	sent     history
}

func (m *model) datanodeNode(s *state, n int, c scene.Context, sent history) scene.Node {
	d := &s.nodes[n]
	rules := &m.rules[n]
	w := &nodeDrawing{model: m, s: s, node: n, name: rules.Name(), context: c, sent: sent}
	w.commands = d.DrawByTerm(rules, m.commandLabel, w.taskFlag)
	w.identifyItems()
	var places []scene.Place
	if m.delaysDelivery {
		places = append(places, scene.Place{Title: "On the way", Hint: "in heartbeat responses", Term: "Heartbeat", Shape: scene.Queue,
			Descends: true, Items: w.commands.Items(datanode.OnTheWay), Cells: []string{"net/" + w.name}})
	}
	arrived := w.commands.CommandQueue()
	waiting := w.commands.SupervisorQueue()
	waiting.Hint = kit.Only(m.nodeCount == 1, "tasks wait for a thread")
	if w.isKeptDuplicateQueued() {
		waiting.Hint = "has the kept duplicate"
	}
	for _, p := range []*scene.Place{&arrived, &waiting} {
		p.Span = scene.Columns / 2
		p.Flows = true
		p.Descends = true
		p.Essential = true
	}
	running := w.commands.RunningTasks()
	running.Essential = true
	if m.hasFewTasks() {
		running.Span = scene.Columns / 2
		running.Flows = m.containersFitBesideTasks()
		running.Hint = strings.TrimPrefix(running.Hint, "the only ")
	}
	if tasks := d.In(datanode.Running); len(tasks) > 1 {
		for i, task := range tasks {
			if running.Items[i].Flag == scene.Harm { // with their verbs, Compare has room for only one of the two
				running.Items[i].Text = containerName(task.Container)
			}
		}
	}
	if len(d.In(datanode.Dropping)) > 0 { // that task has a thread, but is drawn elsewhere
		running.Hint = "a thread drops a task"
	}
	places = append(places, arrived, w.duplicatesPlace(), waiting, w.droppedTasksPlace(), running)
	for _, work := range m.distinctWorkKinds() {
		places = append(places, w.containerRow(work))
	}
	for i := range places {
		places[i].Large = m.canDrawLarge()
	}
	role := "term unknown"
	if d.Term > 0 {
		role = fmt.Sprintf("knows term %d", d.Term)
	}
	return scene.Node{Key: w.name, Role: role, Places: places}
}

// isKeptDuplicateQueued reports whether a duplicate that the patch has kept now waits for a thread.
func (d *nodeDrawing) isKeptDuplicateQueued() bool {
	return slices.ContainsFunc(d.sent, func(c sentCommand) bool { return c.node == d.node && c.wasKept && c.fate == fateQueued })
}

// containersFitBesideTasks reports whether the containers fit beside the running tasks.
func (m *model) containersFitBesideTasks() bool {
	return m.containerCount < fewContainers && m.hasFewTasks()
}

// hasFewTasks reports whether half a row has room for all running tasks.
func (m *model) hasFewTasks() bool {
	return m.containerCount <= fewContainers && len(m.distinctWorkKinds()) == 1
}

// canDrawLarge reports whether the setup has so few things that each can be drawn large.
func (m *model) canDrawLarge() bool {
	return m.hasFewTasks() && m.nodeCount == 1 && !m.delaysDelivery && !m.timePasses
}

// commandLabel names a command by its container, its term and its deadline.
func (m *model) commandLabel(c datanode.Command) (text, sub string) {
	text = containerName(c.Container)
	sub = fmt.Sprintf("term %d", c.Term)
	if m.containerCount <= fewContainers || len(m.kinds) > 1 {
		text = c.Task()
	}
	if work, peer, hasPeer := strings.Cut(text, " with "); hasPeer {
		text = work
		sub = "with " + peer + " · " + sub
	}
	if c.Deadline > 0 {
		sub += fmt.Sprintf(" · until min %d", c.Deadline)
	}
	return text, sub
}

// taskFlag marks a task that runs beside its twin, or that was started for a deposed leader.
func (d *nodeDrawing) taskFlag(p datanode.Place, c datanode.Command) scene.Flag {
	if p != datanode.Running {
		return scene.NoFlag
	}
	equal := 0
	for _, other := range d.s.nodes[d.node].In(datanode.Running) {
		if other.Container == c.Container && other.Kind.Work() == c.Kind.Work() {
			equal++
		}
	}
	if equal > 1 && d.context.IsBroken("one-at-a-time") {
		return scene.Harm
	}
	return scene.Harm.If(c.Has(datanode.Deposed) && d.context.IsBroken("no-stale-start"))
}

// lossViolatesProperty reports whether the loss of a command violates a property now.
func (d *nodeDrawing) lossViolatesProperty(f fate) bool {
	switch f.stage {
	case lost:
		return d.context.IsBroken("no-lost-command", "processed-in-the-end", "repaired-in-the-end")
	case lostWithExpired:
		return d.context.IsBroken("no-expired-loss", "repaired-in-the-end")
	}
	return false
}

// eachFate calls visit with the newest command for each work on each container, and with the key
// of the cell that shows its fate.
func (d *nodeDrawing) eachFate(visit func(c datanode.Command, f fate, cell string)) {
	for container := int8(1); int(container) <= d.containerCount; container++ {
		for _, work := range d.distinctWorkKinds() {
			f := d.s.fateOf(d.node, container, work)
			visit(datanode.Command{Container: container, Kind: work, Term: f.term}, f, d.taskCellKey(container, work))
		}
	}
}

func (d *nodeDrawing) taskCellKey(container int8, work datanode.Kind) string {
	return d.name + "/task/" + work.String() + "/" + containerName(container)
}

// workResults say what a finished work has done to its container.
var workResults = map[datanode.Kind]string{
	datanode.Reconcile: "reconciled", datanode.EC: "reconstructed", datanode.ReplicationD2: "replicated", datanode.ReplicationD3: "replicated",
}

// containerRow shows for each container how far the newest command for a work has come.
func (d *nodeDrawing) containerRow(work datanode.Kind) scene.Place {
	place := scene.Place{Title: "Containers", Term: "Container", Essential: d.nodeCount == 1,
		Cells: []string{d.name + "/counter/success", d.name + "/counter/failed"}}
	if len(d.distinctWorkKinds()) > 1 {
		place.Title = "To " + taskTitles[work]
	} else if counter := d.name + "/counter/"; d.context.Tallies[counter+"requests"] > 0 {
		format := "counted: %d succeeded, %d failed"
		if d.containersFitBesideTasks() {
			format = "%d done, %d failed"
		}
		place.Hint = fmt.Sprintf(format, d.context.Tallies[counter+"success"], d.context.Tallies[counter+"failed"])
	}
	if d.containersFitBesideTasks() || len(d.distinctWorkKinds()) > 1 && d.containerCount <= fewContainers {
		place.Span = scene.Columns / 2
	}
	result := workResults[work]
	if work == datanode.EC && d.containerCount > fewContainers { // no room for the word
		result = "done"
	}
	for container := int8(1); int(container) <= d.containerCount; container++ {
		f := d.s.fateOf(d.node, container, work)
		item := scene.Item{Text: containerName(container), Look: scene.Absent, Flag: scene.Harm.If(d.lossViolatesProperty(f)),
			Cells: []string{d.taskCellKey(container, work), d.name + "/processed/" + containerName(container)}}
		switch f.stage {
		case notSent:
			item.Sub = "no command"
			item.Look = scene.Plain
		case onItsWay, arrived, inFlight:
			item.Sub = "requested"
		case running:
			item.Sub = "running"
			item.Look = scene.Memory
		case done:
			item.Sub = result
			item.Look = scene.Disk
		default:
			item.Sub = "not done"
		}
		place.Items = append(place.Items, item)
	}
	return place
}

// outlookSentence says that a command of the new leader depends on an old task, or that all work is done.
func (m *model) outlookSentence(s *state) string {
	allDone := slices.ContainsFunc(s.requests[:], func(e request) bool { return s.hasCurrentTerm(&e) && e.term == s.term })
	for i := range s.requests {
		e := &s.requests[i]
		if !e.isUsed() {
			break
		}
		node := int(e.node - 1)
		f := s.fateOf(node, e.container, e.work)
		allDone = allDone && f.stage == done
		version := m.rules[node].Version
		if f.stage != inFlight || !f.merged || f.task.Term == f.term || !version.ChecksTerm {
			continue
		}
		text := "Only the task of term {2} is left for c{1}, and d{0} will not run it."
		if version.KeepsEqual {
			text = "d{0} keeps a duplicate command for c{1} until the old task is gone."
		} else if s.nodes[node].Ahead(e.container, e.work, f.term) > 0 { // another command may still be queued in time
			continue
		}
		return engine.Because(text, node+1, int(e.container), int(f.task.Term)).Say(nil)
	}
	if allDone && !m.setup.Is("kinds", "peers") { // a command with other peers may have been dropped
		return "All work that the current leader has asked for is done."
	}
	return ""
}
