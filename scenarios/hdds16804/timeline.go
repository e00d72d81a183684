package hdds16804

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/datanode"
)

// timeline shows whether the new leader's command arrives while the old leader's task still waits.
func (m *model) timeline() engine.Timeline[state] {
	return engine.Timeline[state]{
		Names:    map[string]string{"failover": "New leader", "heartbeat": "Learns new term", "send-old": "Old leader sends"},
		KeyEvent: m.keyEvent, MessageLabel: messageLabel,
		Window: "a task of an older term is still in flight",
		Nodes:  nodeArgs[:m.nodeCount],
		InWindow: func(s *state, x int8) bool {
			isOld := func(c datanode.Command) bool { return c.Term < s.term && !c.Has(datanode.Remembered) }
			return slices.ContainsFunc(s.nodes[x].In(datanode.Waiting), isOld) || slices.ContainsFunc(s.nodes[x].In(datanode.Dropping), isOld)
		},
		Values: []engine.MainValue{
			{Key: "term", Label: "SCM term"}, {Key: "queue", Label: "Queued tasks"},
			{Key: "running", Label: "Running tasks"}, {Key: "lost", Label: "Lost commands"},
		},
	}
}

func (m *model) keyEvent(t engine.Transition[state]) (key engine.KeyEvent) {
	switch t.Action {
	case "failover":
		key.Subject = "scm"
	case "send":
		if container, kind, _ := taskOf(t.At); awaitsThread(&t.Before.nodes[t.At[0]], container, kind) {
			key.Name = fmt.Sprintf("Sends c%d again", container)
			key.Caption = fmt.Sprintf("The leader of term %d sends the command for c%d again", t.After.term, container)
		}
	case "dispatch":
		return m.dispatchKeyEvent(t)
	case "pick":
		key.Name = m.pickName(t, datanode.Global)
		key.Caption = m.lastThreadCaption(t)
	case "pick-volume":
		key.Name = m.pickName(t, datanode.Volume)
	case "cleanup":
		if container, _, _ := taskOf(t.At); t.After.nodes[t.At[0]].InFlight() == t.Before.nodes[t.At[0]].InFlight() {
			key.Name = fmt.Sprint("Requeues c", container)
		}
	}
	return key
}

// awaitsThread reports whether a datanode has a command or a task for this work that has not started.
func awaitsThread(d *datanode.Datanode, container int8, kind datanode.Kind) bool {
	unstarted := slices.Concat(d.In(datanode.OnTheWay), d.In(datanode.Commands), d.In(datanode.Waiting), d.In(datanode.Dropping))
	return slices.ContainsFunc(unstarted, func(c datanode.Command) bool { return c.Container == container && c.Kind.Work() == kind.Work() })
}

// dispatchKeyEvent names what becomes of a command. With more containers than one can follow, it is
// routine that a task is queued for a free thread.
func (m *model) dispatchKeyEvent(t engine.Transition[state]) (key engine.KeyEvent) {
	const fewContainers = 3
	d, rules := m.datanodeOf(t.Before, t.At)
	c, fate, task := d.Next(rules)
	switch {
	case fate == datanode.Outdated:
		key.Name = "Drops old command"
	case fate == datanode.Queued && (m.containerCount <= fewContainers || d.InFlight() >= int(rules.Threads)):
		key.Name = fmt.Sprint("Queues c", c.Container)
	case fate == datanode.Queued, fate == datanode.Covered:
	case slices.ContainsFunc(t.After.nodes[t.At[0]].KeptCommands(c.Container), func(kept datanode.Command) bool { return kept.Term == c.Term }):
		key.Name = "Keeps duplicate"
	default:
		key.Name, key.IsCause = "Drops duplicate", task.Term < c.Term && !t.After.requests.isServed(rules.Number, &c)
	}
	return key
}

// isServed reports whether the work of a command was done for its term.
func (l *requestList) isServed(node int8, c *datanode.Command) bool {
	e := l.find(node, c.Container, c.Kind.Work(), c.Term)
	return e != nil && e.has(served)
}

// pickName names what a thread does with the task that it takes, or returns "" for a routine start.
func (m *model) pickName(t engine.Transition[state], pool datanode.Pool) string {
	d, rules := m.datanodeOf(t.Before, t.At)
	switch task, verdict := d.Picked(rules, pool, t.Before.now); {
	case verdict == datanode.TooLate:
		return "Drops expired task"
	case verdict == datanode.TermOver:
		return "Drops old task"
	case t.Before.term > 1 || rules.Threads == 1:
		return fmt.Sprint("Thread takes c", task.Container)
	case !m.setup.Is("pools", "per-volume") && len(d.In(datanode.Running))+1 == int(rules.Threads):
		return "All threads busy"
	}
	return ""
}

// lastThreadCaption returns a caption if a task takes the last free thread in the first term, or "".
func (m *model) lastThreadCaption(t engine.Transition[state]) string {
	d, rules := m.datanodeOf(t.Before, t.At)
	task, _ := d.Picked(rules, datanode.Global, t.Before.now)
	running := len(t.After.nodes[t.At[0]].In(datanode.Running))
	if t.Before.term > 1 || m.setup.Is("pools", "per-volume") || running != int(rules.Threads) || running == len(d.In(datanode.Running)) {
		return ""
	}
	return fmt.Sprintf("%s starts the task for c%d, and now has no free thread", nodeArgs[t.At[0]].Name, task.Container)
}
