package recorded

import (
	"sync"

	"interleave/engine/scene"
)

// A graphDrawer draws the states of a state graph. The trace of its layout is only a sample of them.
type graphDrawer struct {
	*drawer
	varsOf  func(state int) []Var
	columns func() []*columnPlan

	// Each scene asks these about the earlier steps of its run, so they are cached.
	changed func(from, to int) []trackedValue
	losses  func(from, to int) []frontLoss
}

// forGraph returns a drawer for the states of a graph. varsOf and changesBetween must return unpacked variables.
func (c *drawer) forGraph(varsOf func(state int) []Var, changesBetween func(from, to int) []change, cache *edgeCache) *graphDrawer {
	g := &graphDrawer{drawer: c, varsOf: varsOf, columns: sync.OnceValue(c.planColumns)}
	g.changed = cacheByEdge(cache, func(from, to int) []trackedValue {
		return c.changedValues(changesBetween(from, to))
	})
	g.losses = cacheByEdge(cache, func(from, to int) []frontLoss {
		return c.lossesOfStep(g.columns(), changesBetween(from, to))
	})
	return g
}

// scene draws a state. It calls interpret about the step to that state, if the step comes from another state.
func (g *graphDrawer) scene(at runPosition, interpret func(from int) stepFacts) scene.Scene {
	d := drawing{
		drawer: g.drawer,
		after:  g.varsOf(at.state),
		step:   at.step,
		log:    recentChangeLog(at, g.changed),
	}
	d.before = d.after
	if from := at.previousState(); from >= 0 && from != at.state {
		d.before = g.varsOf(from)
		d.ranking = g.newRanking(interpret(from))
	}
	d.columns = g.columns()
	d.lossStep = at.step
	d.losses = findFrontLosses(d.columns, at.step, func(step int) []frontLoss {
		return g.losses(at.stateAt(step-1), at.stateAt(step))
	})
	return d.drawScene()
}
