package draw

import (
	"sync"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/scene"
)

// A GraphDrawer draws the states of a state graph. The trace of its topology is only a sample of them.
type GraphDrawer struct {
	*Drawer
	varsOf  func(state int) []trace.Var
	columns func() []*columnPlan

	// Each scene asks these about the earlier steps of its run, so they are cached.
	changed func(from, to int) []trackedValue
	losses  func(from, to int) []frontLoss
}

// ForGraph returns a drawer for the states of a graph. varsOf and changesBetween must return unpacked variables.
func (dr *Drawer) ForGraph(varsOf func(state int) []trace.Var, changesBetween func(from, to int) []trace.Change, cache *EdgeCache) *GraphDrawer {
	g := &GraphDrawer{Drawer: dr, varsOf: varsOf, columns: sync.OnceValue(dr.planColumns)}
	g.changed = cacheByEdge(cache, func(from, to int) []trackedValue {
		return dr.changedValues(changesBetween(from, to))
	})
	g.losses = cacheByEdge(cache, func(from, to int) []frontLoss {
		return dr.lossesOfStep(g.columns(), changesBetween(from, to))
	})
	return g
}

// Scene draws a state. It calls interpret about the step to that state, if the step comes from another state.
func (g *GraphDrawer) Scene(at Position, interpret func(from int) Step) scene.Scene {
	d := drawing{
		Drawer: g.Drawer,
		after:  g.varsOf(at.State),
		step:   at.Step,
		log:    recentChangeLog(at, g.changed),
	}
	d.before = d.after
	if from := at.previousState(); from >= 0 && from != at.State {
		d.before = g.varsOf(from)
		d.ranking = g.newRanking(interpret(from))
	}
	d.columns = g.columns()
	d.lossStep = at.Step
	d.losses = findFrontLosses(d.columns, at.Step, func(step int) []frontLoss {
		return g.losses(at.StateAt(step-1), at.StateAt(step))
	})
	return d.drawScene()
}
