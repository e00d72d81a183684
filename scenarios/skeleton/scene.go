package skeleton

import (
	"interleave/engine"
	"interleave/engine/scene"
	"interleave/scenarios/kit"
)

// view names the values of a state, such as "n1/disk". The terminal, tests and questions read them.
func view(s *state, _ engine.Tallies) engine.View {
	var v engine.View
	for i, r := range s.replicas {
		v.Panels = append(v.Panels, kit.Panel(replicas[i].Name, "replica",
			kit.Cell("running", "running", !r.isDown),
			kit.Cell("buffer", "write in the buffer", r.inBuffer),
			kit.Cell("disk", "write on disk", r.onDisk),
			kit.Cell("acknowledged", "has acknowledged", r.acknowledged)))
	}
	return v
}

// draw returns the stage: nodes have places, and places hold items. All states of a setup must have
// the same nodes and places.
func draw(s *state, c scene.Context) scene.Scene {
	client := scene.Node{Key: "client", Size: scene.Outside}
	var nodes []scene.Node
	for i, r := range s.replicas {
		name := replicas[i].Name
		isLost := c.IsBroken("durable") && r.acknowledged && !r.hasWrite()

		answer := scene.Item{Text: "none", Look: scene.Absent, Cells: []string{name + "/acknowledged"}}
		if r.acknowledged {
			answer.Text, answer.Look, answer.Flag = "OK", scene.Plain, scene.Cause.If(isLost)
		}
		place := scene.ValuePlace("Answer of "+name, answer)
		place.Term = "Acknowledgement"
		client.Places = append(client.Places, place)

		buffer, disk := slot(name, "buffer", r.inBuffer, scene.Memory), slot(name, "disk", r.onDisk, scene.Disk)
		disk.Flag = scene.Harm.If(isLost)
		node := scene.Node{Key: name, Role: "REPLICA", Places: []scene.Place{
			{Title: "Buffer", Term: "Buffer", Span: 3, Flows: true, Essential: true, Items: []scene.Item{buffer}},
			{Title: "Disk", Span: 3, Essential: true, Items: []scene.Item{disk}},
		}}
		if r.isDown {
			node.Condition = scene.Crashed
		}
		nodes = append(nodes, node)
	}
	return scene.Scene{Nodes: append([]scene.Node{client}, nodes...)}
}

// slot draws the write where a cell says that it is. Its ID lets it slide from place to place.
func slot(replica, cell string, isThere bool, look scene.Look) scene.Item {
	item := scene.Item{Text: "no write", Look: scene.Absent, Cells: []string{replica + "/" + cell}}
	if isThere {
		item.ID, item.From, item.Text, item.Look = replica+"-write", "client", "x = 1", look
	}
	return item
}

// differs says in what the replicas differ. Without a reason, the page says that they agree.
func differs(s *state) engine.Reason {
	for i, r := range s.replicas {
		if r.hasWrite() && !s.replicas[1-i].hasWrite() {
			return engine.Because("only n{0} has the write", i+1)
		}
	}
	return engine.Reason{}
}
