package diagram

import (
	"slices"

	"interleave/engine/scene"
)

// The CSS classes by which static/css/stage/faults.css draws the faults of a node.
const (
	downClass   = "down"   // it does not run, or not yet
	haltedClass = "halted" // it is down, and has run before
	cutOffClass = "cut-off"
	pausedClass = "paused"
)

// faultClass returns the CSS classes for the condition of a node and for its pause, or "" if it runs normally.
func faultClass(n scene.Node) string {
	return joinClasses(
		textIf(isDown(n), downClass),
		textIf(isHalted(n), haltedClass),
		textIf(n.Condition == scene.Partitioned, cutOffClass),
		textIf(pauseText(n) != "", pausedClass),
	)
}

func isDown(n scene.Node) bool {
	return n.Condition != scene.Running && n.Condition != scene.Partitioned
}

func isHalted(n scene.Node) bool { return isDown(n) && n.Condition != scene.NotStarted }

// pauseText returns the words of a node's tag, such as "flush paused", or "" if it has none.
func pauseText(n scene.Node) string {
	if n.Paused == "" || isDown(n) {
		return ""
	}
	return n.Paused + " paused"
}

// faultLegend lists the entries that explain faults. Those of a node share one sign, so that they can be told apart.
var faultLegend = []legendEntry{
	{signNodeFault, haltedClass, "down", "the node has crashed, stopped or terminated. It keeps what is on its disk"},
	{signNodeFault, cutOffClass, "partitioned", "the node runs, but is cut off from the others"},
	{signNodeFault, pausedClass, "paused", "the node runs, but a part of it is paused, such as its flush thread"},
	{signLostMessage, "lost", "lost", "a message or a call that does not arrive"},
}

// faultSigns returns the legend entries for the faults that the diagram shows.
func (d *Diagram) faultSigns() Signs {
	hasFault := func(n scene.Node) bool { return faultClass(n) != "" && n.Condition != scene.NotStarted }
	isLost := func(r route) bool { return r.delivery == vanished }
	return signNodeFault.onlyIf(slices.ContainsFunc(d.Scene.Nodes, hasFault)) |
		signLostMessage.onlyIf(slices.ContainsFunc(d.routes, isLost))
}
