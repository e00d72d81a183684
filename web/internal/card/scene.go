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
	scene.Plain:   {line, white, ink},
	scene.Memory:  {{43, 85, 207, 255}, {224, 233, 255, 255}, ink},
	scene.Disk:    {{43, 61, 107, 255}, {43, 61, 107, 255}, white},
	scene.Applied: {{43, 61, 107, 255}, fill, ink},
	scene.Flushed: {{43, 61, 107, 255}, {43, 61, 107, 255}, white},
	scene.Absent:  {fill, white, dim},
	scene.Deleted: {line, fill, dim},
	scene.Held:    {{125, 81, 0, 255}, {255, 239, 201, 255}, ink},
	scene.Corrupt: {{125, 81, 0, 255}, {255, 239, 201, 255}, ink},
}

// drawScene draws the first nodes side by side, each with as many of its essential or flagged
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
	const queueSlots = 5
	p.drawText(x, y+18, width, bold, 17, ink, place.Title)
	y += titleHeight
	slots := max(1, len(place.Items))
	if place.Shape == scene.Queue {
		slots = max(slots, queueSlots)
		p.fillRect(x, y, width, itemHeight, paper)
	}
	each := (width + gap/2) / slots
	for i, item := range place.Items {
		p.drawItem(x+i*each, y, each-gap/2, item)
	}
	if covered := place.Cover.Through*each - gap/2; covered > 0 {
		colours := itemColours[scene.Disk]
		p.fillRect(x, y+itemHeight/2+2, covered, itemHeight/2-2, colours[1])
		p.drawText(x+gap, y+itemHeight-7, covered-gap, bold, 15, colours[2], place.Cover.Label)
	}
	y += itemHeight
	for _, mark := range place.Marks {
		colour := dim
		if mark.Flag != scene.NoFlag {
			colour = red
		}
		p.fillRect(x, y+4, max(2, mark.Through*each-gap/2), 3, colour)
		p.drawText(x, y+22, width, bold, 15, colour, mark.Label)
		y += markHeight
	}
}

func (p *pen) drawItem(x, y, width int, item scene.Item) {
	colours, text := itemColours[item.Look], item.Text
	switch item.Flag {
	case scene.Harm:
		colours, text = [3]color.RGBA{red, blush, red}, "✕ "+text
	case scene.Cause:
		colours[0] = red
	}
	p.drawFrame(x, y, width, itemHeight, 2, colours[0], colours[1])
	if strings.TrimSpace(item.Sub) == "" {
		p.drawText(x+gap, y+33, width-2*gap, bold, 20, colours[2], text)
		return
	}
	p.drawText(x+gap, y+23, width-2*gap, bold, 19, colours[2], text)
	p.drawText(x+gap, y+43, width-2*gap, regular, 15, colours[2], item.Sub)
}
