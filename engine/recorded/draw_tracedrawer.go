package recorded

import (
	"sync"

	"interleave/engine"
	"interleave/engine/scene"
)

// A traceDrawer draws the states of a trace or a log.
type traceDrawer struct {
	*drawer

	// These describe the recorded run, and are computed when the first state is drawn.
	log     func() changeLog
	columns func() ([]*columnPlan, []frontLosses)
}

// forTrace returns a drawer for the states of the layout's own trace.
func (c *drawer) forTrace() *traceDrawer {
	t := c.trace
	r := &traceDrawer{drawer: c}
	r.log = sync.OnceValue(func() changeLog {
		log := changeLog{}
		for from := range t.stepCount() {
			to, _, _ := t.successor(from)
			log.addStep(from+1, c.changedValues(t.changesBetween(from, to)))
		}
		return log
	})
	r.columns = sync.OnceValues(func() ([]*columnPlan, []frontLosses) {
		columns := c.planColumns()
		return columns, findFrontLosses(columns, t.stepCount(), func(step int) []frontLoss {
			to, _, _ := t.successor(step - 1)
			return c.lossesOfStep(columns, t.changesBetween(step-1, to))
		})
	})
	return r
}

// scene draws a state. It calls interpret about the step to that state, unless the state has stayed the same. source
// is the variable that names the steps, or nil. With isExcerpt, it draws only the part of a log's state that concerns
// the line; see [needsExcerpts].
func (r *traceDrawer) scene(at runPosition, interpret func(from int) stepFacts, source *nameSource, isExcerpt bool) scene.Scene {
	t := r.trace
	from := at.previousState()
	d := drawing{drawer: r.drawer, step: at.step, state: at.state, log: r.log()}
	if isExcerpt {
		d.excerpt = new(t.journal.excerptOfLine(d.state))
		d.before, d.after = t.journal.varsOfExcerpt(*d.excerpt, from), t.journal.varsOfExcerpt(*d.excerpt, d.state)
	} else {
		d.before, d.after = t.varsAt(from), t.varsAt(d.state)
	}
	d.isLast = d.state == len(t.States)-1
	if from != d.state {
		step := interpret(from)
		d.actor = r.processKey(step.actor)
		d.ranking = r.newRanking(step)
	}
	d.columns, d.losses = r.columns()
	d.lossStep = d.state
	if t.Ends == Looping { // the run may have gone round the loop, so the state's index is not enough
		d.lossStep = at.step
	}
	if source != nil {
		d.stepNameVariable = source.variableName()
	}
	isRecorded := at.step == 0 || from == at.step-1 && from != d.state
	if !isRecorded { // the link's events are not the recorded run
		d.log = recentChangeLog(at, func(from, to int) []trackedValue { return r.changedValues(t.changesBetween(from, to)) })
	}
	return d.drawScene()
}

// viewsOfStep returns the views before and after a step, with only the cells that it changes.
func (r *traceDrawer) viewsOfStep(from, to int) (was, is engine.View) {
	changes := r.trace.changesBetween(from, to)
	for i, c := range changes {
		if j := r.trace.journal; j != nil && !r.isPerProcess[c.name] { // one cell shows the values of all processes
			changes[i].before = j.wholeVariable(c.name, from)
			changes[i].after = j.wholeVariable(c.name, to)
		}
	}
	was, is = r.changedViews(changes)
	if len(r.wrappers) > 0 {
		changes = r.original.changesBetween(from, to)
	}
	var old, now []Var
	for _, c := range changes {
		old = append(old, Var{c.name, c.before})
		now = append(now, Var{c.name, c.after})
	}
	was.Aliases = r.aliasPanels(old)
	is.Aliases = r.aliasPanels(now)
	return was, is
}
