package etcd13766

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/scenarios/kit"
)

// Each constant is appended to the message of a violated property, and names the cell to highlight. A placeholder
// such as {0} stands for an argument of that message.
const (
	highlightKeyInMemory = " @ m{0}/memory-{2:key}"
	highlightKeyOnDisk   = " @ m{0}/disk-{2:key}"
	highlightRevision    = " @ m{0}/revision"
	highlightDiskIndex   = " @ m{0}/disk-index"
)

// visibleBackend returns what a member serves, or will serve after its restart.
func (m *member) visibleBackend() backend {
	if m.isDown {
		return m.disk
	}
	return m.memory
}

func (m *member) activityText() string {
	if m.isDown {
		return "down"
	}
	return [...]string{"idle", "about to write", "has written"}[m.phase]
}

func (m *model) buildView(s *state, _ engine.Tallies) engine.View {
	var v engine.View
	for i, r := range s.members[:m.memberCount] {
		cells := []engine.Cell{
			kit.Cell("revision", "revision", r.visibleBackend().revision()),
			kit.Cell("loop", "apply loop", r.activityText()),
			kit.Cell("passed", "entries applied or skipped", r.appliedIndex),
			kit.Cell("memory-index", "consistent index in memory", r.memory.consistentIndex),
			kit.Cell("disk-index", "consistent index on disk", r.disk.consistentIndex),
		}
		for e, key := range keys[:m.entryCount] {
			cells = append(cells,
				kit.Cell("memory-"+key, "key "+key+" in memory", writeCountText(r.memory.writes[e])),
				kit.Cell("disk-"+key, "key "+key+" on disk", writeCountText(r.disk.writes[e])),
			)
		}
		v.Panels = append(v.Panels, kit.Panel(members[i].Name, "member", cells...))
	}
	return v
}

// writeCountText says how often a key was written. Each of at most two crashes may add a write.
func writeCountText(writes int8) string {
	return [...]string{engine.Absent, "written", "written twice", "written 3 times"}[writes]
}

func (m *model) drawScene(s *state, c scene.Context) scene.Scene {
	var drawing scene.Scene
	for i := range m.memberCount {
		drawing.Nodes = append(drawing.Nodes, m.memberNode(members[i].Name, &s.members[i], c))
	}
	return drawing
}

// memberNode draws the WAL, the memory and the disk of a member.
func (m *model) memberNode(name string, r *member, c scene.Context) scene.Node {
	cell := func(key string) []string { return []string{name + "/" + key} }
	index := func(b backend, key string) []scene.Mark {
		return []scene.Mark{
			{Label: fmt.Sprint("consistent index ", b.consistentIndex), Term: "Consistent index", Through: int(b.consistentIndex), Cells: cell(key)},
		}
	}
	wal := scene.Place{
		Title: "WAL",
		Term:  "WAL",
		Cells: cell("loop"),
		Marks: []scene.Mark{
			{Label: fmt.Sprint("applied or skipped ", r.appliedIndex), Term: "Apply", Through: int(r.appliedIndex), Cells: cell("passed")},
		},
	}
	memory := scene.Place{Title: "Backend in memory", Term: "Backend", Essential: true, Marks: index(r.memory, "memory-index")}
	disk := scene.Place{Title: "Backend on disk", Term: "Backend", Essential: true, Marks: index(r.disk, "disk-index")}
	revision := scene.Item{Text: fmt.Sprint(r.visibleBackend().revision()), Cells: cell("revision")}
	for e, key := range keys[:m.entryCount] {
		entry := scene.Item{ID: name + "-wal-" + key, Text: fmt.Sprint(e + 1), Sub: "put " + key, Look: scene.Disk}
		if e == int(r.appliedIndex) && r.phase != idle {
			wal.Hint = r.activityText() + " " + key
		}
		inMemory := keyItem(name, "memory", "wal", key, r.memory.writes[e], scene.Memory)
		onDisk := keyItem(name, "disk", "memory", key, r.disk.writes[e], scene.Disk)
		isSkipped := c.IsBroken("no-skip") && r.hasSkipped(e)
		isRepeated := c.IsBroken("no-repeat") && r.hasRepeated(e)
		isTorn := c.IsBroken("atomic") && (r.isIndexAhead(e) || r.isIndexBehind(e))
		inMemory.Flag = scene.Harm.If(isSkipped || isRepeated && !r.isDown)
		onDisk.Flag = scene.Harm.If(isTorn && !isRepeated)
		if isTorn {
			disk.Marks[0].Flag = scene.Cause
		}
		if isRepeated {
			revision.Flag = scene.Harm
		}
		wal.Items = append(wal.Items, entry)
		memory.Items = append(memory.Items, inMemory)
		disk.Items = append(disk.Items, onDisk)
	}
	wal.Data = &scene.Data{Content: scene.Contents(wal.Items), Unit: [2]string{"entry", "entries"},
		Progress: []scene.Progress{{Index: int(r.appliedIndex), Behind: "applied fewer", Volatile: true}}}
	memory.Data = r.memoryData(memory.Items...)
	disk.Data = &scene.Data{Kind: scene.Store, Content: scene.Contents(disk.Items), Position: int(r.disk.consistentIndex)}
	node := scene.Node{Key: name, Role: "MEMBER", Places: []scene.Place{
		wal,
		memory,
		disk,
		{
			Title:     "Revision",
			Term:      "Revision",
			Shape:     scene.Value,
			Span:      scene.Columns / 3,
			Essential: true,
			Items:     []scene.Item{revision},
			Data:      r.memoryData(revision),
		},
	}}
	for i := range node.Places {
		node.Places[i].Placement = scene.InRow
	}
	if r.isDown {
		node.Condition = scene.Crashed
	}
	return node
}

// memoryData returns the data of items in memory. Their position is the consistent index, except within
// an apply, where that index is raised before or after the write.
func (m *member) memoryData(items ...scene.Item) *scene.Data {
	position := [...]int8{idle: m.memory.consistentIndex, begun: m.appliedIndex, written: m.nextEntry()}[m.phase]
	return &scene.Data{Kind: scene.Store, Content: scene.Contents(items), Position: int(position), Volatile: true}
}

// keyItem draws a key in a place, to which it slides from another one.
func keyItem(name, place, from, key string, writes int8, look scene.Look) scene.Item {
	item := scene.Item{Text: "key " + key, Sub: writeCountText(writes), Look: scene.Absent, Cells: []string{name + "/" + place + "-" + key}}
	if writes > 0 {
		item.ID = name + "-" + place + "-" + key
		item.From = name + "-" + from + "-" + key
		item.Look = look
	}
	return item
}

// compareMembers returns the first difference between m1 and another member, or the zero Reason.
func (m *model) compareMembers(s *state) engine.Reason {
	for i := 1; i < m.memberCount; i++ {
		switch first, other := s.members[0].visibleBackend(), s.members[i].visibleBackend(); {
		case first.revision() != other.revision():
			return engine.Because("m1 is at revision {0}, m{1} at {2}", first.revision(), i+1, other.revision())
		case first.writes != other.writes:
			return engine.Because("m1 and m{0} have other keys at the same revision", i+1)
		}
	}
	return engine.Reason{}
}
