package diagram

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/scene"
)

// defaultEssentials is the number of places that are essential in a panel without pinned cells.
const defaultEssentials = 4

// slotsPerRow is the most cells of an [engine.Strip] that are drawn in one row.
const slotsPerRow = 12

var slotLooks = map[engine.Slot]scene.Look{
	engine.SlotAbsent:  scene.Absent,
	engine.SlotPart:    scene.Memory,
	engine.SlotDone:    scene.Disk,
	engine.SlotCorrupt: scene.Corrupt,
	engine.SlotHole:    scene.Absent,
	engine.SlotWaiting: scene.Blocked,
}

// sceneFromView derives a scene for a model that declares none. Each panel of v becomes a node. In
// it, a table of shape [engine.Strip] becomes a row of slots, a cell with a list becomes a queue,
// and every other cell a single value.
func sceneFromView(v engine.View) scene.Scene {
	var drawing scene.Scene
	for _, panel := range v.Panels {
		node := scene.Node{Key: panel.Key, Title: panel.Title, Role: strings.Join(panel.Tags, " · ")}
		for _, table := range panel.Tables {
			prefix := panel.Key + "/"
			if table.Key != "" {
				prefix += table.Key + "/"
			}
			if table.Shape == engine.Strip {
				node.Places = append(node.Places, placeFromStrip(prefix, table))
				continue
			}
			for _, cell := range table.Cells {
				node.Places = append(node.Places, placeFromCell(prefix+cell.Key, cell))
			}
		}
		if !slices.ContainsFunc(node.Places, func(p scene.Place) bool { return p.Essential }) {
			for i := range min(len(node.Places), defaultEssentials) {
				node.Places[i].Essential = true
			}
		}
		drawing.Nodes = append(drawing.Nodes, node)
	}
	return drawing
}

func placeFromStrip(prefix string, table engine.Table) scene.Place {
	place := scene.Place{Title: cmp.Or(table.Title, table.Key), Essential: true, Rows: (len(table.Cells) + slotsPerRow - 1) / slotsPerRow}
	for _, cell := range table.Cells {
		key := prefix + cell.Key
		place.Items = append(place.Items, scene.Item{Text: cell.Key, Sub: cell.DisplayText(), Look: slotLooks[cell.Slot], Cells: []string{key}})
	}
	if place.Rows > 1 {
		return place
	}
	for _, b := range table.Brackets {
		place.Marks = append(place.Marks, scene.Mark{Label: b.Label, Through: b.Through})
	}
	return place
}

func placeFromCell(key string, cell engine.Cell) scene.Place {
	title := cmp.Or(cell.Label, cell.Key)
	if !cell.List {
		place := scene.ValuePlace(title, scene.Item{Text: cell.DisplayText(), Cells: []string{key}})
		place.Essential = cell.Pinned
		return place
	}
	members := strings.Fields(cell.Value)
	if cell.Phrases {
		members = strings.Split(cell.Value, " / ")
	}
	place := scene.Place{Title: title, Shape: scene.Queue, Essential: cell.Pinned, Cells: []string{key}}
	for _, member := range members {
		if member != "/" && !engine.Bare(member) {
			place.Items = append(place.Items, scene.Item{Text: member})
		}
	}
	return place
}
