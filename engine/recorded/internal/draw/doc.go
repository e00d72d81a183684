// Package draw shows the states of a trace or a state graph: as a scene, as the cells of a view, and as a name for a
// step that has none. It takes the processes and the messages from an [infer.Topology], and guesses none itself.
//
// [New] makes a [Drawer] for a file, and [Drawer.ForSetup] one for each setup. [Drawer.View] returns the cells, and
// [Drawer.NameStep] the name. A scene also depends on the earlier steps of its run, so [Drawer.ForTrace] and
// [Drawer.ForGraph] return the drawers that have the method Scene.
package draw
