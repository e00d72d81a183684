package enginetest

import (
	"cmp"

	"interleave/engine/scene"
)

// Flagged describes the items and marks of a drawing that have a flag, in the order of the drawing:
// "om2 Table cache: snapshot s1, delete marker".
func Flagged(drawing scene.Scene, flag scene.Flag) []string {
	var all []string
	for _, node := range drawing.Nodes {
		for _, place := range node.Places {
			where := node.Key + " " + place.Title + ": "
			for _, item := range place.Items {
				if item.Flag != flag {
					continue
				}
				if item.Sub == "" {
					all = append(all, where+item.Text)
				} else {
					all = append(all, where+item.Text+", "+item.Sub)
				}
			}
			for _, mark := range place.Marks {
				if mark.Flag == flag {
					all = append(all, where+cmp.Or(mark.Label, mark.Sentence))
				}
			}
		}
	}
	return all
}
