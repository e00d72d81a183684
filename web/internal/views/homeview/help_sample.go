package homeview

import (
	"interleave/engine/render/diagram"
	"interleave/engine/scene"
)

// part names and explains a part of the sample diagram. help.css numbers the parts in the order in which they are drawn.
type part struct{ name, says string }

var sampleParts = []part{
	{"A replica", "is a row. Its box has the patch switch and its next events. An outline marks a change."},
	{"A column", "is a log, queue, cache or disk."},
	{"A sign", "says whether the replicas are the same in a column, or one lags, or they have diverged. The names of the slots that differ have its colour."},
	{"A pointer", "shows a log index, such as the commit index."},
	{"The failure", "is solid red. In a patched run, green marks what the patch kept correct."},
	{"Its cause", "is amber."},
}

// sampleDiagram returns a small drawing with each part that the reports use.
func sampleDiagram() *diagram.Diagram {
	return diagram.Sample(sampleScene(false), sampleScene(true), "b")
}

// sampleScene draws two replicas before and after the second one has applied its last entry.
func sampleScene(isAfter bool) scene.Scene {
	entry := func(number, request string, look scene.Look) scene.Item {
		return scene.Item{Text: number, Sub: request, Look: look}
	}
	replica := func(key, title, role string, log []scene.Item, queue []scene.Item, cached, answer scene.Item) scene.Node {
		flushed := scene.Progress{Index: len(log) - len(queue), Behind: "flushed fewer"}
		entries := &scene.Data{Content: scene.Contents(log), Unit: [2]string{"entry", "entries"}, Progress: []scene.Progress{flushed}}
		return scene.Node{Key: key, Title: title, Role: role, Leads: role == "LEADER", Places: []scene.Place{
			{
				Title:     "Log",
				Placement: scene.InRow,
				Flows:     true,
				Items:     log,
				Data:      entries,
				Marks:     []scene.Mark{{Label: "committed 3", Through: 3}},
			},
			{
				Title:     "Cache",
				Placement: scene.InRow,
				Flows:     true,
				Heads:     []string{"key"},
				Items:     []scene.Item{cached},
				Data:      &scene.Data{Kind: scene.Store},
			},
			{Title: "To flush", Placement: scene.InRow, Shape: scene.Queue, Items: queue},
			{
				Title:     "Entry 3 returns",
				Placement: scene.InRow,
				Shape:     scene.Value,
				Items:     []scene.Item{answer},
				Data:      &scene.Data{Content: []string{answer.Text}, Position: 1},
			},
		}}
	}
	first := replica("a", "n1", "LEADER",
		[]scene.Item{entry("1", "create key", scene.Flushed), entry("2", "write key", scene.Flushed), entry("3", "delete key", scene.Flushed)},
		nil, entry("key", "not cached", scene.Absent), scene.Item{Text: "OK"})

	log := []scene.Item{entry("1", "create key", scene.Flushed), entry("2", "write key", scene.Applied), entry("3", "delete key", scene.Plain)}
	queue := []scene.Item{{Text: "2", Look: scene.Memory}}
	cached := entry("key", "delete marker", scene.Deleted)
	answer := scene.Item{Text: "–"}
	if isAfter {
		log[2].Look = scene.Applied
		queue = append(queue, scene.Item{Text: "3", Look: scene.Memory})
		cached.Flag = scene.Cause
		answer = scene.Item{Text: "NOT_FOUND", Flag: scene.Harm}
	}
	second := replica("b", "n2", "FOLLOWER", log, queue, cached, answer)
	return scene.Scene{Nodes: []scene.Node{first, second}}
}

// faultsDiagram draws three replicas with one fault each, and a message that the partition has lost.
func faultsDiagram() *diagram.Diagram {
	log := []scene.Place{{
		Title:   "Log",
		Compare: scene.CompareNever,
		Items:   []scene.Item{{Text: "1", Look: scene.Flushed}, {Text: "2", Look: scene.Flushed}},
	}}
	drawing := scene.Scene{
		Nodes: []scene.Node{
			{Key: "a", Title: "n1", Paused: "flush", Places: log},
			{Key: "b", Title: "n2", Condition: scene.Partitioned, Places: log},
			{Key: "c", Title: "n3", Condition: scene.Crashed, Places: log},
		},
		Arrows: []scene.Arrow{{From: "a", To: "b", Text: "heartbeat lost", Lost: true}},
	}
	return diagram.Sample(drawing, drawing, "a")
}
