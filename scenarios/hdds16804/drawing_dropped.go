package hdds16804

import (
	"cmp"
	"slices"

	"interleave/engine/ozone/datanode"
	"interleave/engine/scene"
)

// duplicatesPlace shows the commands that equalled a task in flight. Those that were dropped stay in sight.
func (w *nodeDrawing) duplicatesPlace() scene.Place {
	place := scene.Place{Title: "Dropped as a duplicate", Term: "Duplicate", Shape: scene.Queue, Span: scene.Columns / 2,
		Essential: true, Main: true, Recalls: true, Cells: []string{w.name + "/lost"}}
	var dropped []droppedCommand
	keeps := w.rules[w.node].Version.KeepsEqual
	if keeps {
		place.Title, place.Hint = "Duplicates", "kept here, if newer"
		for container := int8(1); int(container) <= w.containerCount; container++ {
			place.Cells = append(place.Cells, w.name+"/last-equal/"+containerName(container))
			for _, c := range w.s.nodes[w.node].KeptCommands(container) {
				c.Deadline = 0
				place.Items = append(place.Items, w.commands.Item(c, scene.Held))
			}
		}
	}
	w.eachFate(func(c datanode.Command, f fate, cell string) {
		place.Cells = append(place.Cells, cell)
		if f.merged && !keeps || f.stage == lost || f.stage == lostWithExpired {
			dropped = append(dropped, droppedCommand{Command: c, flag: scene.Cause.If(w.lossBreaksRule(f))})
		}
		if f.stage == lost && w.canDrawLarge() && !keeps {
			place.Hint = "of the older task"
		}
	})
	ended := w.droppedItems(false, dropped)
	if keeps && place.Items == nil && ended != nil {
		place.Hint = ""
	}
	place.Items = append(ended, place.Items...)
	return place
}

// droppedCommand is a command that has ended without running.
type droppedCommand struct {
	datanode.Command
	flag scene.Flag
	why  string // replaces its term
}

// droppedItems draws the commands of the run that were dropped as stale if areStale is set, and otherwise the
// commands that were dropped as duplicates. They are in the order in which SCM sent them. known has the dropped
// commands that the current state shows; these are drawn too.
func (w *nodeDrawing) droppedItems(areStale bool, known []droppedCommand) []scene.Item {
	var all []droppedCommand
	for _, sent := range w.sent {
		if sent.node != w.node || sent.fate != fateDropped || sent.isStale != areStale {
			continue
		}
		isSame := func(c datanode.Command) bool {
			return c.Container == sent.command.Container && c.Kind.Work() == sent.command.Kind.Work() && c.Term == sent.command.Term
		}
		isDropping := slices.ContainsFunc(w.s.nodes[w.node].In(datanode.Dropping), func(c datanode.Command) bool { return isSame(c) && c.Kind == sent.command.Kind })
		if i := slices.IndexFunc(known, func(c droppedCommand) bool { return isSame(c.Command) }); i >= 0 {
			all, known = append(all, known[i]), slices.Delete(known, i, i+1)
		} else if !isDropping {
			all = append(all, droppedCommand{Command: sent.command})
		}
	}
	var items []scene.Item
	for _, c := range append(all, known...) {
		item := w.commands.Item(c.Command, scene.Deleted)
		item.Flag, item.Sub = c.flag, cmp.Or(c.why, item.Sub)
		items = append(items, item)
	}
	return items
}

// droppedTasksPlace shows the tasks that got a thread and did not run, and the commands that came too late.
func (w *nodeDrawing) droppedTasksPlace() scene.Place {
	place := scene.Place{Title: "Dropped for its old term", Term: "Term", Shape: scene.Queue, Span: scene.Columns / 2, Essential: true, Recalls: true,
		Cells: []string{w.name + "/dropping"}}
	dropping := w.commands.Items(datanode.Dropping)
	if w.hasReplicationManager() {
		place.Title = "Dropped for its old term or deadline"
	}
	var dropped []droppedCommand
	w.eachFate(func(c datanode.Command, f fate, cell string) {
		place.Cells = append(place.Cells, cell)
		if f.stage < lost {
			return
		}
		task := droppedCommand{Command: c}
		switch f.stage {
		case expiredAlone, lostWithExpired:
			task.why = "expired"
		case lost:
			task.Term = w.termOfDroppedTask(c)
		}
		dropped = append(dropped, task)
	})
	place.Items = append(w.droppedItems(true, dropped), dropping...)
	return place
}

// termOfDroppedTask returns the term of the dropped task of which a lost command was the duplicate.
func (w *nodeDrawing) termOfDroppedTask(lost datanode.Command) int8 {
	for _, sent := range slices.Backward(w.sent) {
		if c := sent.command; sent.node == w.node && sent.isStale && c.Container == lost.Container && c.Kind.Work() == lost.Kind && c.Term < lost.Term {
			return c.Term
		}
	}
	return lost.Term - 1
}
