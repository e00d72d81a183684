package card

import (
	"cmp"
	"image/color"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/scene"
)

// The measures of a scene, in pixels.
const (
	maxNodes    = 4
	gap         = 8
	padding     = 16
	headHeight  = 52
	titleHeight = 26
	itemHeight  = 52
	markHeight  = 26
)

// itemColours has the edge, the inside and the letters of each look.
var itemColours = map[scene.Look][3]color.RGBA{
	scene.Plain:   {plainFill, plainFill, ink},
	scene.Memory:  {fill, fill, ink},
	scene.Applied: {fill, fill, ink},
	scene.Disk:    {strongFill, strongFill, ink},
	scene.Flushed: {strongFill, strongFill, ink},
	scene.Absent:  {plainFill, white, dim},
	scene.Deleted: {paper, paper, dim},
	scene.Held:    {waitFill, waitFill, violet},
	scene.Corrupt: {line, line, ink},
}

// flagColours has the colour of a mark.
var flagColours = map[scene.Flag]color.RGBA{scene.NoFlag: dim, scene.Harm: red, scene.Cause: amber}

// drawScene draws the first nodes as cards, each with as many of its essential or flagged
// places as fit.
func (p *pen) drawScene(top int, s *engine.Scenario, drawing scene.Scene) {
	nodes := slices.DeleteFunc(slices.Clone(drawing.Nodes), func(n scene.Node) bool { return n.Size == scene.Outside })
	nodes = nodes[:min(len(nodes), maxNodes)]
	for i, node := range nodes {
		width := (Width-2*margin+2*gap)/len(nodes) - 2*gap
		x, bottom := margin+i*(width+2*gap), Height-padding
		p.drawFrame(x, top, width, bottom-top, 1, line, white)
		x, width = x+padding, width-2*padding
		name := p.drawText(x, top+36, width, bold, 26, ink, cmp.Or(node.Title, s.TitleOf(node.Key)))
		p.drawText(x+name+12, top+36, width-name-12, regular, 18, dim, cmp.Or(string(node.Condition), node.Role))
		y := top + headHeight
		if len(node.Places) > 0 && node.Places[0].Tree != nil {
			p.drawVariables(x, y, width, bottom-gap, node.Places)
			continue
		}
		for _, place := range node.Places {
			height := titleHeight + itemHeight + len(place.Marks)*markHeight + gap
			if (place.Essential || place.HasFlag(scene.Harm) || place.HasFlag(scene.Cause)) && y+height <= bottom {
				p.drawPlace(x, y, width, place)
				y += height
			}
		}
	}
}

func (p *pen) drawPlace(x, y, width int, place scene.Place) {
	p.drawText(x, y+18, width, bold, 17, ink, place.Title)
	y += titleHeight
	if place.Shape == scene.Queue {
		p.fillRect(x, y, width, itemHeight, paper)
	}
	each := (width + gap/2) / slotCount(place)
	for i, item := range place.Items {
		p.drawItem(x+i*each, y, each-gap/2, item)
	}
	y += itemHeight
	for _, mark := range place.Marks {
		colour := flagColours[mark.Flag]
		p.fillRect(x, y+4, max(2, mark.Through*each-gap/2), 3, colour)
		p.drawText(x, y+22, width, bold, 15, colour, mark.Label)
		y += markHeight
	}
}

// slotCount returns the number of items that share the width of a place.
func slotCount(place scene.Place) int {
	const queueSlots = 3
	if place.Shape == scene.Queue {
		return max(len(place.Items), queueSlots)
	}
	return max(len(place.Items), 1)
}

func (p *pen) drawItem(x, y, width int, item scene.Item) {
	colours, text := itemColours[item.Look], item.Text
	switch item.Flag {
	case scene.Harm:
		colours, text = [3]color.RGBA{red, red, white}, "✕ "+text
	case scene.Cause:
		colours = [3]color.RGBA{{217, 154, 28, 255}, {255, 241, 207, 255}, amber}
	}
	p.drawFrame(x, y, width, itemHeight, 2, colours[0], colours[1])
	if strings.TrimSpace(item.Sub) == "" {
		p.drawFitted(x+gap, y+33, width-2*gap, bold, 20, colours[2], text)
		return
	}
	p.drawFitted(x+gap, y+23, width-2*gap, bold, 19, colours[2], text)
	p.drawFitted(x+gap, y+43, width-2*gap, regular, 15, colours[2], item.Sub)
}
