package card

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine/scene"
)

const (
	rowHeight   = 34
	maxRowRunes = 150 // more than the widest row has room for
)

// drawVariables draws the places of an opened file, a row each. If not all fit, the essential ones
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
	for _, place := range shown {
		if place.Tree.Change != scene.Unchanged {
			p.fillRect(x-gap, y+1, width+2*gap, rowHeight-2, itemColours[scene.Memory][1])
		}
		name := p.drawText(x, y+23, width*3/5, regular, 17, dim, place.Title) + gap
		value := []rune(treeText(*place.Tree))
		p.drawText(x+name, y+23, width-name, bold, 19, ink, string(value[:min(len(value), maxRowRunes)]))
		y += rowHeight
	}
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
