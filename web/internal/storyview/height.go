package storyview

import (
	"cmp"
	"fmt"
	"math"

	"interleave/engine/scene"
)

// The heights of the parts of a stage in stage.css, in units of its font size.
const (
	stripHeight   = 3.4
	nodeHeight    = 5.6 // the gutter above a node, its head and its padding
	captionHeight = 1.4
	rowHeight     = 3.1
	largeHeight   = 4.3
	markHeight    = 1.4
	valueHeight   = 1.9
	bigHeight     = 2.7
	gapHeight     = 0.55
)

// stageHeightClass returns the CSS class for the estimated height of a stage, from which
// chapter.css takes the font size that fills the window. A script could measure it, but the stage
// would jump when the page loads.
func stageHeightClass(drawing scene.Scene) string {
	const least, most, step = 28, 40, 2
	var strip, tallest float64
	for _, node := range drawing.Nodes {
		if node.Size == scene.Outside {
			strip += stripHeight // several may stand under each other
		} else {
			tallest = max(tallest, placesHeight(node.Places))
		}
	}
	height := step * int(math.Ceil((strip+nodeHeight+tallest)/step))
	return fmt.Sprintf("em%d", min(max(height, least), most))
}

// placesHeight returns the height of places that fill the rows of a node in their order.
func placesHeight(places []scene.Place) float64 {
	var above, row float64
	used := 0
	for _, p := range places {
		span := cmp.Or(p.Span, scene.Columns)
		if used += span; used > scene.Columns {
			above, row, used = above+row+gapHeight, 0, span
		}
		switch {
		case p.Large:
			row = max(row, captionHeight+largeHeight)
		case p.Shape == scene.Value:
			row = max(row, valueHeight)
		case p.Shape == scene.BigValue:
			row = max(row, bigHeight)
		default:
			row = max(row, captionHeight+rowHeight*float64(max(1, p.Rows))+markHeight*float64(len(p.Marks)))
		}
	}
	return above + row
}
