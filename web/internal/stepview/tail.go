package stepview

import (
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/stage"
)

// lookAhead gives the run of a model its account.
func (u *Run) lookAhead() {
	u.account = analysis.NewAccount(u.source, u.a.Alone(u.second))
	u.forecast = u.account.Forecast
	annotate(u)
}

// annotate marks on the stage what the account tells. A challenge gives away nothing beyond the step.
func annotate(u *Run) {
	if u.hidesAhead {
		u.Stage().Judge(u.forecast.At(u.a.Step))
		return
	}
	u.try(func() { stage.NewAnnotator(u.account).Annotate(u.Stage(), u.a.Step) })
}

// lastStep returns the last step of the tail, as far as an address can hold it.
func lastStep(f *analysis.Forecast) int { return min(f.Trace.Len(), address.MaxEvents) }

// inTail returns one of two runs after n steps of its own tail, or at the end of that.
func (u *Run) inTail(n int) *Run {
	r := newRun(u.places, u.replays, u.forecast.StepInto(u.a, u.a.Step+n), u.second, u.onFailure)
	r.searches, r.caption, r.source, r.account, r.forecast = u.searches, u.caption, u.source, u.account, u.forecast
	if r.a.Step < u.a.Step+n {
		r.from, r.before = r.a.Step, r.after // it has ended, so nothing has just changed
	}
	annotate(r)
	return r
}

// showsTail reports whether the reader may see what lies behind the run.
func (u *Run) showsTail() bool { return u.forecast != nil && !u.hidesAhead }
