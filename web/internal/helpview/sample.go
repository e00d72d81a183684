package helpview

import (
	"interleave/engine/scene"
	"interleave/engine/stage"
)

// part is a part of the sample stage. help.css numbers them in the order in which they are drawn.
type part struct{ name, says string }

var sampleParts = []part{
	{"A node", "is one component, such as a server. A blue frame means that it has just acted. On the step page, its patch switch is at the top and its events are at the bottom."},
	{"A place", "is a log, a cache or a disk. The style of an item shows whether it is in memory or on disk: see the legend."},
	{"An index", "shows the node's position in its log."},
	{"A queue", "has its oldest item on the left. A dot marks what the step has changed."},
	{"The cause", "of a failure has a red frame."},
	{"The failure", "is red. Here two replicas respond differently to one request. In a patched run, green marks the value that the patch kept correct."},
}

// sampleStage returns a small drawing with each part that the reports use.
func sampleStage() *stage.Stage {
	return stage.Sample(sampleScene(false), sampleScene(true), "b")
}

// sampleScene draws two replicas before and after the second one has applied its last entry.
func sampleScene(isAfter bool) scene.Scene {
	entry := func(number, request string, look scene.Look) scene.Item {
		return scene.Item{Text: number, Sub: request, Look: look}
	}
	replica := func(key, title, role string, log []scene.Item, applied scene.Mark, queue []scene.Item, cached, answer scene.Item) scene.Node {
		return scene.Node{Key: key, Title: title, Role: role, Leads: role == "LEADER", Places: []scene.Place{
			{Title: "Log", Essential: true, Items: log, Marks: []scene.Mark{applied}},
			{Title: "To flush", Essential: true, Shape: scene.Queue, Span: 3, Items: queue},
			{Title: "Cache", Essential: true, Span: 3, Items: []scene.Item{cached}},
			{Title: "Entry 3 returns", Essential: true, Shape: scene.Value, Items: []scene.Item{answer}},
		}}
	}
	first := replica("a", "replica 1", "LEADER",
		[]scene.Item{entry("1", "create", scene.Flushed), entry("2", "write", scene.Flushed), entry("3", "delete", scene.Flushed)},
		scene.Mark{Label: "applied 3", Through: 3}, nil, entry("key", "not cached", scene.Absent), scene.Item{Text: "OK"})

	log := []scene.Item{entry("1", "create", scene.Flushed), entry("2", "write", scene.Applied), entry("3", "delete", scene.Plain)}
	applied, queue := scene.Mark{Label: "applied 2", Through: 2}, []scene.Item{{Text: "2", Look: scene.Memory}}
	cached, answer := entry("key", "delete marker", scene.Deleted), scene.Item{Text: "–"}
	if isAfter {
		log[2].Look, applied, queue = scene.Applied, scene.Mark{Label: "applied 3", Through: 3}, append(queue, scene.Item{Text: "3", Look: scene.Memory})
		cached.Flag, answer = scene.Cause, scene.Item{Text: "NOT_FOUND", Flag: scene.Harm}
	}
	second := replica("b", "replica 2", "FOLLOWER", log, applied, queue, cached, answer)
	return scene.Scene{Nodes: []scene.Node{first, second}}
}
