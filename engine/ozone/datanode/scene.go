package datanode

import (
	"fmt"

	"interleave/engine/scene"
)

// CommandLabel returns the two lines with which a command or a task is drawn.
type CommandLabel func(Command) (text, sub string)

// CommandDrawing draws the commands and tasks of one datanode in one state. It gives each of them
// an ID, so that they slide from queue to queue.
type CommandDrawing struct {
	datanode *Datanode
	rules    *Rules
	label    CommandLabel
	items    [placeCount][]scene.Item
	byTerm   bool
	seen     map[string]int // how many items have each ID, before it is numbered
}

// Draw returns the drawing of the datanode's commands. flag says which commands to mark as the failure or as
// its cause.
func (d *Datanode) Draw(r *Rules, label CommandLabel, flag func(Place, Command) scene.Flag) *CommandDrawing {
	return d.draw(r, label, flag, false)
}

// DrawByTerm is like [Datanode.Draw], but gives the commands of each term a colour of their own.
func (d *Datanode) DrawByTerm(r *Rules, label CommandLabel, flag func(Place, Command) scene.Flag) *CommandDrawing {
	return d.draw(r, label, flag, true)
}

func (d *Datanode) draw(r *Rules, label CommandLabel, flag func(Place, Command) scene.Flag, byTerm bool) *CommandDrawing {
	w := &CommandDrawing{datanode: d, rules: r, label: label, byTerm: byTerm, seen: map[string]int{}}
	// Equal commands are numbered from the oldest, which keeps its ID when another one arrives.
	for _, p := range [...]Place{Running, Dropping, Waiting, Commands, OnTheWay} {
		for _, c := range d.In(p) {
			if c.Has(Remembered) {
				continue
			}
			item := w.Item(c, placeLooks[p])
			item.Flag = flag(p, c)
			if p == Commands || p == OnTheWay {
				item.From = "scm"
			}
			w.items[p] = append(w.items[p], item)
		}
	}
	return w
}

var placeLooks = [placeCount]scene.Look{Waiting: scene.Blocked, Running: scene.Memory, Dropping: scene.Deleted}

// Item draws one more command, such as one that was dropped, with an ID of its own.
func (d *CommandDrawing) Item(c Command, look scene.Look) scene.Item {
	id := fmt.Sprintf("%s-c%d-%s-t%d", d.rules.Name(), c.Container, c.Kind, c.Term)
	d.seen[id]++
	text, sub := d.label(c)
	item := scene.Item{ID: fmt.Sprint(id, "-", d.seen[id]), Text: text, Sub: sub, Look: look}
	if d.byTerm {
		item.Sender = c.Term
	}
	return item
}

// Items returns the drawn commands of a place.
func (d *CommandDrawing) Items(p Place) []scene.Item { return d.items[p] }

// CommandQueue draws the commands that have arrived from SCM and are no task yet.
func (d *CommandDrawing) CommandQueue() scene.Place {
	return d.queuePlace(Commands, "commands", scene.Place{Title: "Command queue", Hint: "from SCM", Term: "Command"})
}

// SupervisorQueue draws the tasks that wait for a thread.
func (d *CommandDrawing) SupervisorQueue() scene.Place {
	return d.queuePlace(Waiting, "queue", scene.Place{
		Title: "Supervisor queue",
		Hint:  "tasks that wait for a thread",
		Term:  "Replication supervisor",
	})
}

// RunningTasks draws the tasks whose work is being done.
func (d *CommandDrawing) RunningTasks() scene.Place {
	return d.queuePlace(Running, "running", scene.Place{Title: "Running", Hint: d.datanode.describeBusyThreads(d.rules)})
}

func (d *CommandDrawing) queuePlace(p Place, cell string, place scene.Place) scene.Place {
	place.Shape = scene.Queue
	place.Items = d.items[p]
	place.Cells = []string{d.rules.Name() + "/" + cell}
	return place
}

// describeBusyThreads returns a phrase such as "2 of 10 threads busy".
func (d *Datanode) describeBusyThreads(r *Rules) string {
	use := fmt.Sprintf("%d of %d threads busy", d.busyThreads(r, Global), r.Threads)
	if r.Threads == 1 {
		use = "the only thread is free"
		if d.busyThreads(r, Global) > 0 {
			use = "the only thread is busy"
		}
	}
	if r.VolumeThreads > 0 {
		use += fmt.Sprintf(", %d of %d for replication", d.busyThreads(r, Volume), r.VolumeThreads)
	}
	return use
}

// KeptCommands returns the duplicates that a version with [Version.KeepsEqual] has kept for the
// tasks of a container.
func (d *Datanode) KeptCommands(container int8) []Command {
	var kept []Command
	for _, p := range [...]Place{Waiting, Kept} {
		for _, c := range d.In(p) {
			if c.Container == container && c.isKeptDuplicateIn(p) {
				kept = append(kept, c)
			}
		}
	}
	return kept
}
