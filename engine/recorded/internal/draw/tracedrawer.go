package draw

import (
	"sync"

	"interleave/engine"
	"interleave/engine/recorded/internal/infer"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/scene"
)

// A TraceDrawer draws the states of a trace or a log.
type TraceDrawer struct {
	*Drawer

	// These describe the recorded run, and are computed when the first state is drawn.
	log     func() changeLog
	columns func() ([]*columnPlan, []frontLosses)
}

// ForTrace returns a drawer for the states of the topology's own trace.
func (dr *Drawer) ForTrace() *TraceDrawer {
	t := dr.Trace
	r := &TraceDrawer{Drawer: dr}
	r.log = sync.OnceValue(func() changeLog {
		log := changeLog{}
		for from := range t.StepCount() {
			to, _, _ := t.Successor(from)
			log.addStep(from+1, dr.changedValues(t.ChangesBetween(from, to)))
		}
		return log
	})
	r.columns = sync.OnceValues(func() ([]*columnPlan, []frontLosses) {
		columns := dr.planColumns()
		return columns, findFrontLosses(columns, t.StepCount(), func(step int) []frontLoss {
			to, _, _ := t.Successor(step - 1)
			return dr.lossesOfStep(columns, t.ChangesBetween(step-1, to))
		})
	})
	return r
}

// Scene draws a state. It calls interpret about the step to that state, unless the state has stayed the same. source
// is the variable that names the steps, or nil. With isExcerpt, it draws only the part of a log's state that concerns
// the line; see [NeedsExcerpts].
func (drawer *TraceDrawer) Scene(at Position, interpret func(from int) Step, source *infer.NameSource, isExcerpt bool) scene.Scene {
	t := drawer.Trace
	from := at.previousState()
	d := drawing{Drawer: drawer.Drawer, step: at.Step, state: at.State, log: drawer.log()}
	if isExcerpt {
		d.excerpt = new(excerptOfLine(t.Journal, d.state))
		d.before, d.after = varsOfExcerpt(t.Journal, *d.excerpt, from), varsOfExcerpt(t.Journal, *d.excerpt, d.state)
	} else {
		d.before, d.after = t.VarsAt(from), t.VarsAt(d.state)
	}
	d.isLast = d.state == len(t.States)-1
	if from != d.state {
		step := interpret(from)
		d.actor = drawer.ProcessKey(step.Actor)
		d.ranking = drawer.newRanking(step)
	}
	d.columns, d.losses = drawer.columns()
	d.lossStep = d.state
	if t.Ends == trace.Looping { // the run may have gone round the loop, so the state's index is not enough
		d.lossStep = at.Step
	}
	if source != nil {
		d.stepNameVariable = source.VariableName()
	}
	isRecorded := at.Step == 0 || from == at.Step-1 && from != d.state
	if !isRecorded { // the link's events are not the recorded run
		d.log = recentChangeLog(at, func(from, to int) []trackedValue { return drawer.changedValues(t.ChangesBetween(from, to)) })
	}
	return d.drawScene()
}

// ViewsOfStep returns the views before and after a step, with only the cells that it changes.
func (drawer *TraceDrawer) ViewsOfStep(from, to int) (was, is engine.View) {
	changes := drawer.Trace.ChangesBetween(from, to)
	for i, c := range changes {
		if j := drawer.Trace.Journal; j != nil && !drawer.IsPerProcess[c.Name] { // one cell shows the values of all processes
			changes[i].Before = j.WholeVariable(c.Name, from)
			changes[i].After = j.WholeVariable(c.Name, to)
		}
	}
	was, is = drawer.changedViews(changes)
	if len(drawer.Wrappers) > 0 {
		changes = drawer.Original.ChangesBetween(from, to)
	}
	var old, now []trace.Var
	for _, c := range changes {
		old = append(old, trace.Var{Name: c.Name, Value: c.Before})
		now = append(now, trace.Var{Name: c.Name, Value: c.After})
	}
	was.Aliases = drawer.aliasPanels(old)
	is.Aliases = drawer.aliasPanels(now)
	return was, is
}
