package diagram

import (
	"slices"

	"github.com/a-h/templ"

	"interleave/engine/render/textwidth"
)

// A layout is one way to draw a diagram. Go uses its sizes to plan which columns fit a row, and how large the type may
// be. The browser draws the rows with the variables of the layout's class, in static/css/stage/layouts.css.
// TestSheetsHaveThePlannedSizes compares the two.
type layout struct {
	class     string
	variant   string       // a second class, which changes some sizes
	boxWidth  textwidth.Em // of the box with a replica's name and buttons
	width     textwidth.Em // for the columns beside that box
	rowHeight textwidth.Em // an estimate for one replica, with the gap above it; --row-height in layouts.css sets the real one
	lines     int          // of text in a cell of the row

	isFramed   bool // a node is one frame, from its name to its last cell
	hasButtons bool // the reader chooses the next event in the boxes
	isDetailed bool // a row has room for sentences under its log, and for wider heads and values
	isRowOnly  bool // the columns that do not fit the row are left out, since there is no fold
	isLow      bool // two diagrams share a window, so the names above a log cannot wrap
}

// The layouts. They are planned for a diagram of 930 pixels with type of 12 pixels, and slim for one of 860.
var (
	// For the Run page and tasks, if the model has declared its row. A replica's box is narrow and has three lines,
	// which leaves more room for columns.
	slimLayout = layout{
		class:      "slim",
		boxWidth:   15.5,
		width:      55,
		rowHeight:  9,
		lines:      3,
		isFramed:   true,
		hasButtons: true,
		isDetailed: true,
	}
	// Like slim, if a node has more buttons than fit one line. Its patch switch then stands beside its name.
	gridLayout = layout{
		class:      "slim",
		variant:    "gridded",
		boxWidth:   17.5,
		width:      55,
		rowHeight:  9.2,
		lines:      3,
		isFramed:   true,
		hasButtons: true,
		isDetailed: true,
	}
	// For the Run page and tasks, if the model declares no row or has too many replicas for slim. A box has two lines.
	broadLayout = layout{
		class:      "broad",
		boxWidth:   23,
		width:      48,
		rowHeight:  6.7,
		lines:      3,
		isFramed:   true,
		hasButtons: true,
		isDetailed: true,
	}
	// A diagram without buttons, as on a saved page or in a reader's note. It has the same columns as Run.
	bareLayout = layout{class: "bare", boxWidth: 13, width: 55, rowHeight: 6.7, lines: 3, isFramed: true, isDetailed: true}
	// A chapter of a walkthrough.
	narratedLayout = layout{class: "narrated", boxWidth: 13, width: 58, rowHeight: 5.4, lines: 3, isFramed: true}
	// A chapter that looks inside one replica. Its box stands above its columns, which get the whole width.
	loneLayout = layout{class: "narrated", variant: "lone", width: 60, rowHeight: 10, lines: 3, isFramed: true}
	// For the Compare page, where two runs share the window.
	pairedLayout = layout{class: "paired", boxWidth: 16, width: 76, rowHeight: 6.7, lines: 2, isRowOnly: true, isLow: true}
	// For the Compare page with three replicas or more. A box has one line.
	flatLayout = layout{class: "flat", boxWidth: 19.5, width: 66, rowHeight: 6.7, lines: 2, isRowOnly: true, isLow: true}
	// A picture on the start page or in a report. Rows have names in place of boxes.
	compactLayout = layout{class: "compact", boxWidth: namesWidth, width: 48, rowHeight: 6.7, lines: 2, isRowOnly: true}
	// For the Run page, tasks and saved pages, if all nodes are cards.
	tieredLayout = layout{class: "tiered"}
)

const (
	maxSlimReplicas   = 3
	maxPairedReplicas = 2

	largeWidth textwidth.Em = 47 // for type of 16 pixels on a projector of 1280
)

// chooseLayout returns the layout for a table, which may have no replicas. It does not depend on the step.
func (r *renderer) chooseLayout(t *table) layout {
	switch {
	case r.Compact && t.isDeclared:
		return compactLayout.withWidth(r.Width)
	case r.Compact:
		return compactLayout
	case r.isCompared() && len(r.replicas) > maxPairedReplicas:
		return flatLayout
	case r.isCompared():
		return pairedLayout
	}
	l := r.chooseSingleLayout(t)
	if !r.Large {
		return l
	}
	cards := r.grid()
	isLone := len(t.replicas) == 1 && len(cards.tiers) == 0 && len(cards.strip) <= 1 // it has no gutter to pass a strip
	if l.is(narratedLayout) && isLone {
		return loneLayout
	}
	return l.withWidth(largeWidth)
}

// chooseSingleLayout returns the layout of a diagram that has its page to itself.
func (r *renderer) chooseSingleLayout(t *table) layout {
	hasButtons := slices.ContainsFunc(t.feet, func(foot templ.Component) bool { return foot != nil })
	hasGrid := slices.ContainsFunc(t.feet, isGrid)
	suitsSlim := t.isDeclared && len(r.replicas) <= maxSlimReplicas
	switch {
	case r.isNarrated():
		return narratedLayout
	case len(t.replicas) == 0:
		return tieredLayout
	case hasGrid && suitsSlim:
		return gridLayout
	case hasButtons && suitsSlim:
		return slimLayout
	case hasGrid:
		tall := broadLayout
		tall.rowHeight = gridLayout.rowHeight
		return tall
	case hasButtons:
		return broadLayout
	case suitsSlim:
		return bareLayout
	}
	return bareLayout.withWidth(broadLayout.width)
}

// isGrid reports whether a page has marked the foot of a node as several lines of buttons.
func isGrid(foot templ.Component) bool {
	_, ok := foot.(interface{ IsGrid() })
	return ok
}

func (l layout) withWidth(width textwidth.Em) layout {
	l.width = width
	return l
}

// is reports whether l is the other layout, with any width and in any variant.
func (l layout) is(other layout) bool { return l.class == other.class }
