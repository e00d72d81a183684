package storyview

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"interleave/engine/scene"
	"interleave/engine/stage"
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

	bandHeight     = 4.2 // its captions and heads, and its padding
	boxedRowHeight = 6.1
	laterRowHeight = 3.3
	laterBandWidth = 68
)

// stageHeightClass returns the CSS class for the estimated height of a stage, from which
// lesson.css takes the font size that fills the window. A script could measure it, but the stage
// would jump when the page loads.
func stageHeightClass(st *stage.Stage) string {
	const least, most, step = 28, 40, 2
	replicas, columns := st.Table()
	var strip, tallest float64
	for _, node := range st.Scene.Nodes {
		if node.Size == scene.Outside {
			strip += stripHeight
		} else if !slices.ContainsFunc(replicas, func(n scene.Node) bool { return n.Key == node.Key }) {
			tallest = max(tallest, nodeHeight+placesHeight(node.Places))
		}
	}
	height := step * int(math.Ceil((strip+tableHeight(len(replicas), columns)+tallest)/step))
	return fmt.Sprintf("em%d", min(max(height, least), most))
}

// tableHeight returns the height of a table with some rows.
func tableHeight(rows int, columns []stage.Column) float64 {
	if rows == 0 {
		return 0
	}
	var later float64
	for _, c := range columns {
		if !c.IsFirst {
			later += float64(c.Width)
		}
	}
	return bandHeight + boxedRowHeight*float64(rows) + math.Ceil(later/laterBandWidth)*(bandHeight+laterRowHeight*float64(rows))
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
