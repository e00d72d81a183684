package datanode

import (
	"fmt"
	"strconv"
	"strings"

	"interleave/engine"
)

// PlaceCells returns the cells that show the term, and the commands in each place. now is the time in minutes,
// or -1 if the setup has no clock.
func (d *Datanode) PlaceCells(now int16) []engine.Cell {
	term := "-"
	if d.Term > 0 {
		term = strconv.Itoa(int(d.Term))
	}
	return []engine.Cell{
		{Key: "term", Label: "newest SCM term that it knows", Value: term, Pinned: true},
		d.commandsCell("commands", "command queue", Commands, now),
		d.commandsCell("queue", "supervisor queue", Waiting, now),
		d.commandsCell("running", "running tasks", Running, -1),
		d.commandsCell("dropping", "tasks being dropped", Dropping, -1),
		{Key: "in-flight", Label: "tasks in flight", Value: strconv.Itoa(d.InFlight()), Derived: true},
	}
}

// commandsCell returns a cell that lists the commands in a place.
func (d *Datanode) commandsCell(key, label string, p Place, now int16) engine.Cell {
	members, said := d.describeCommands(p, now)
	c := engine.Cell{Key: key, Label: label, Value: engine.Empty, List: true, Phrases: true}
	if len(members) > 0 {
		c.Value = strings.Join(members, " / ")
		c.Says = strings.Join(said, " / ")
	}
	return c
}

// describeCommands names the commands in a place, except for kept duplicates with the mark Remembered. Unless now is
// negative, each name includes the command's deadline, if it has any.
func (d *Datanode) describeCommands(p Place, now int16) (all, said []string) {
	for _, c := range d.In(p) {
		if c.Has(Remembered) {
			continue
		}
		until := ""
		if now >= 0 && c.Deadline > 0 {
			until = fmt.Sprintf(" until %d min", c.Deadline)
		}
		all = append(all, c.String()+until)
		said = append(said, c.Said()+until)
	}
	return all, said
}

// OnTheWayCell shows the heartbeat responses that have not arrived.
func (d *Datanode) OnTheWayCell(r *Rules, now int16) engine.Cell {
	return d.commandsCell(r.Name(), "on the way to "+r.Name(), OnTheWay, now)
}

// Remembers lists the duplicates that the patch has kept for the tasks of a container. It returns "-" if there
// are none.
func (d *Datanode) Remembers(container int8) string {
	var all []string
	for _, c := range d.KeptCommands(container) {
		all = append(all, fmt.Sprintf("%s t%d", c.Kind, c.Term))
	}
	if all == nil {
		return "-"
	}
	return strings.Join(all, " / ")
}

// Counters returns the supervisor's counters. Dropping a duplicate, or a task of an old term, moves
// none of them but the gauge "queued".
func Counters(r *Rules, t engine.Tallies) engine.Table {
	table := engine.Table{Key: "counter", Title: "counters"}
	return withTallyCells(r, t, table, "requests", "success", "failed", "timeout", "skipped", "queued")
}

// Silent returns a table of the drops that Ozone does not count. Ozone drops a duplicate without a log line, and a
// task of an old term with one log line.
func Silent(r *Rules, t engine.Tallies) engine.Table {
	table := withTallyCells(r, t, engine.Table{Key: "silent", Title: "dropped, in no counter"}, "merged", "term")
	table.Cells[0].Label = "dropped as duplicates"
	table.Cells[1].Label = "dropped for an old term"
	return table
}

// withTallyCells returns the table with a cell for each of the named tallies.
func withTallyCells(r *Rules, t engine.Tallies, table engine.Table, names ...string) engine.Table {
	table.Shape = engine.Strip
	table.Cells = make([]engine.Cell, 0, len(names))
	from := r.Name() + "/" + table.Key + "/"
	for _, name := range names {
		n := t[from+name]
		c := engine.Cell{Key: name, Label: table.Title + ", " + name, Tally: true, Value: strconv.Itoa(n)}
		if n > 0 {
			c.Slot = engine.SlotDone
		}
		table.Cells = append(table.Cells, c)
	}
	return table
}
