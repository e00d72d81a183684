package hdds16804

import (
	"fmt"
	"slices"

	"interleave/engine/ozone/datanode"
	"interleave/engine/scene"
)

// A history has one record for each command that SCM has sent in a run, in the order of sending. The diagram needs
// it because a state forgets the commands that have ended, and does not tell equal commands apart.
type history []sentCommand

// A sentCommand is one command that a leader has sent to a datanode.
type sentCommand struct {
	id         string // of its item in the diagram
	node       int
	command    datanode.Command // without marks and deadline
	fate       commandFate
	wasKept    bool
	hasExpired bool
}

// A commandFate says where a command is, or how it has ended.
type commandFate int8

const (
	fateOnItsWay commandFate = iota
	fateArrived
	fateKept // as a duplicate, by the patch
	fateQueued
	fateRunning
	fateDone
	fateDropping  // a thread has dropped its task, and not removed it yet
	fateStale     // dropped for its term or its deadline
	fateDuplicate // dropped because an equal task was in flight
)

// fatesOfPlaces has the fate of the commands in each place. Kept duplicates in Waiting are an exception.
var fatesOfPlaces = [...]commandFate{
	datanode.OnTheWay: fateOnItsWay, datanode.Commands: fateArrived, datanode.Waiting: fateQueued,
	datanode.Kept: fateKept, datanode.Running: fateRunning, datanode.Dropping: fateDropping,
}

// historyOf follows each command through the run, up to the state s. Without a run, it knows only the commands
// that s still has.
func (m *model) historyOf(s *state, c scene.Context) (h history) {
	if c.StateAt == nil {
		for n := range m.nodeCount {
			h.addAll(n, &s.nodes[n])
		}
		return h
	}
	before := c.StateAt(0).(state)
	for step := 1; step <= c.Step; step++ {
		after := c.StateAt(step).(state)
		for n := range m.nodeCount {
			if before.nodes[n] != after.nodes[n] {
				h.follow(n, &m.rules[n], &before.nodes[n], &after.nodes[n])
			}
		}
		before = after
	}
	return h
}

// follow notes what one event has done on a datanode. An event moves at most one command, so the lengths of the
// places tell which event it was. Only a kept duplicate can end or move along with that command.
func (h *history) follow(node int, rules *datanode.Rules, before, after *datanode.Datanode) {
	growth := func(p datanode.Place) int { return len(after.In(p)) - len(before.In(p)) }
	newest := func(p datanode.Place) datanode.Command { return after.In(p)[len(after.In(p))-1] }
	fateOfReleased := fateDuplicate
	switch {
	case growth(datanode.OnTheWay) > 0:
		h.add(node, newest(datanode.OnTheWay), fateOnItsWay)
	case growth(datanode.OnTheWay) < 0:
		h.move(node, before.In(datanode.OnTheWay)[0], fateOnItsWay, fateArrived)
	case growth(datanode.Commands) > 0:
		h.add(node, newest(datanode.Commands), fateArrived)
	case growth(datanode.Commands) < 0:
		c, fate, _ := before.Next(rules)
		h.move(node, c, fateArrived, fateAfterDispatch(fate, rules))
	case growth(datanode.Running) > 0:
		h.move(node, onlyIn(after.In(datanode.Running), before.In(datanode.Running)), fateQueued, fateRunning)
	case growth(datanode.Running) < 0:
		h.move(node, onlyIn(before.In(datanode.Running), after.In(datanode.Running)), fateRunning, fateDone)
	case growth(datanode.Dropping) > 0:
		h.move(node, newest(datanode.Dropping), fateQueued, fateDropping)
	case growth(datanode.Dropping) < 0:
		h.move(node, onlyIn(before.In(datanode.Dropping), after.In(datanode.Dropping)), fateDropping, fateStale)
		if after.InFlight() == before.InFlight() { // the patch has queued the duplicate in place of the task
			fateOfReleased = fateQueued
		}
	}
	h.release(node, after, fateOfReleased)
}

func fateAfterDispatch(fate datanode.Fate, rules *datanode.Rules) commandFate {
	switch {
	case fate == datanode.Outdated:
		return fateStale
	case fate == datanode.Queued:
		return fateQueued
	case rules.Version.KeepsEqual:
		return fateKept
	}
	return fateDuplicate
}

// onlyIn returns the command that longer has and shorter lacks.
func onlyIn(longer, shorter []datanode.Command) datanode.Command {
	i := 0
	for i < len(shorter) && longer[i] == shorter[i] {
		i++
	}
	return longer[i]
}

func bareCommand(c datanode.Command) datanode.Command {
	return datanode.Command{Container: c.Container, Kind: c.Kind, Term: c.Term}
}

func (h *history) add(node int, c datanode.Command, fate commandFate) {
	c = bareCommand(c)
	number := 1
	for _, earlier := range *h {
		if earlier.node == node && earlier.command == c {
			number++
		}
	}
	id := fmt.Sprintf("%s-c%d-%s-t%d-%d", nodeArgs[node].Name, c.Container, c.Kind, c.Term, number)
	*h = append(*h, sentCommand{id: id, node: node, command: c, fate: fate})
}

// addAll adds the commands that a datanode has.
func (h *history) addAll(node int, d *datanode.Datanode) {
	for place, fate := range fatesOfPlaces {
		for _, c := range d.In(datanode.Place(place)) {
			if c.Has(datanode.Remembered) {
				h.add(node, c, fateKept)
			} else {
				h.add(node, c, fate)
			}
		}
	}
}

// move gives a new fate to the oldest record of a command that has the fate from.
func (h history) move(node int, c datanode.Command, from, to commandFate) {
	sent := &h[slices.IndexFunc(h, func(o sentCommand) bool { return o.node == node && o.command == bareCommand(c) && o.fate == from })]
	sent.fate = to
	sent.wasKept = sent.wasKept || to == fateKept
	sent.hasExpired = c.Has(datanode.Expired)
}

// release gives a fate to the kept duplicates that a datanode keeps no more. Of two equal ones it keeps the newer.
func (h history) release(node int, d *datanode.Datanode, fate commandFate) {
	var stillKept []datanode.Command
	for i, sent := range slices.Backward(h) {
		if sent.node != node || sent.fate != fateKept {
			continue
		}
		isSame := func(c datanode.Command) bool { return bareCommand(c) == sent.command }
		if slices.ContainsFunc(d.KeptCommands(sent.command.Container), isSame) && !slices.Contains(stillKept, sent.command) {
			stillKept = append(stillKept, sent.command)
		} else {
			h[i].fate = fate
		}
	}
}

// withFate returns a datanode's commands that have a fate.
func (h history) withFate(node int, fate commandFate) history {
	return slices.DeleteFunc(slices.Clone(h), func(c sentCommand) bool { return c.node != node || c.fate != fate })
}

// identifyItems gives the drawn commands and tasks the IDs of their records, so that each slides from place to place
// even if an equal one has ended. The items are in the order of their place, which need not be that of sending.
func (d *nodeDrawing) identifyItems() {
	for _, place := range []datanode.Place{datanode.OnTheWay, datanode.Commands, datanode.Waiting, datanode.Running} {
		items := d.commands.Items(place)
		records := d.sent.withFate(d.node, fatesOfPlaces[place])
		drawn := slices.DeleteFunc(slices.Clone(d.s.nodes[d.node].In(place)), func(c datanode.Command) bool { return c.Has(datanode.Remembered) })
		for i, c := range drawn {
			own := slices.IndexFunc(records, func(sent sentCommand) bool { return sent.command == bareCommand(c) })
			items[i].ID = records[own].id
			records = slices.Delete(records, own, own+1)
		}
	}
}
