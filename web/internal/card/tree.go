package card

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/image/font"

	"interleave/engine/scene"
)

const (
	rowHeight     = 34
	maxExtraRows  = 2   // of a long value
	maxValueRunes = 450 // more than its rows have room for
)

// drawVariables draws the places of an opened file. If not all fit, the essential ones
// stay, and the last row counts the others.
func (p *pen) drawVariables(x, y, width, bottom int, places []scene.Place) {
	shown := slices.DeleteFunc(slices.Clone(places), func(place scene.Place) bool { return place.Tree == nil })
	if rows := (bottom - y) / rowHeight; len(shown) > rows {
		for i := len(shown) - 1; i >= 0 && len(shown) >= rows; i-- {
			if !shown[i].Essential {
				shown = slices.Delete(shown, i, i+1)
			}
		}
		shown = shown[:min(len(shown), rows-1)]
		p.drawText(x, y+len(shown)*rowHeight+23, width, regular, 17, dim, fmt.Sprintf("%d more", len(places)-len(shown)))
	}
	spare := (bottom-y)/rowHeight - min(len(shown)+1, len(places))
	for _, place := range shown {
		extra := p.drawVariable(x, y, width, min(spare, maxExtraRows), place)
		y, spare = y+(1+extra)*rowHeight, spare-extra
	}
}

// drawVariable draws a name and its value, and returns how many of the spare rows a long one took.
func (p *pen) drawVariable(x, y, width, spare int, place scene.Place) int {
	name := min(font.MeasureString(p.fontFace(regular, 17), place.Title).Ceil(), width*3/5)
	value, room := []rune(treeText(*place.Tree)), width-name-gap
	lines := p.wrapText(string(value[:min(len(value), maxValueRunes)]), room, bold, 19)
	if len(lines) > spare+1 {
		lines = append(lines[:spare], strings.Join(lines[spare:], " "))
	}
	extra := max(0, len(lines)-1)
	if place.Tree.Change != scene.Unchanged {
		p.fillRect(x-gap, y+1, width+2*gap, (1+extra)*rowHeight-2, itemColours[scene.Memory][1])
	}
	p.drawText(x, y+23, name, regular, 17, dim, place.Title)
	for i, text := range lines {
		p.drawText(x+name+gap, y+23+i*rowHeight, room, bold, 19, ink, text)
	}
	return extra
}

// treeText returns a value in one line, without the members that the step has removed.
func treeText(t scene.Tree) string {
	if len(t.Members) == 0 || t.Folds && t.Text != "" {
		return cmp.Or(t.Text, "empty")
	}
	var members []string
	for _, m := range t.Members {
		if m.Change == scene.Removed {
			continue
		}
		if m.Skipped > 0 {
			members = append(members, "…")
		}
		if t.Layout == scene.Fields || t.Layout == scene.Pairs {
			members = append(members, m.Key+": "+treeText(m))
		} else {
			members = append(members, treeText(m))
		}
	}
	if t.More > 0 {
		members = append(members, "…")
	}
	if len(members) == 0 {
		return "empty"
	}
	if t.Layout == scene.Group {
		return "{" + strings.Join(members, ", ") + "}"
	}
	return "[" + strings.Join(members, ", ") + "]"
}
