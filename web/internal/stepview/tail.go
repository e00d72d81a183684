package stepview

import (
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/stage"
)

// loadAccount sets the account and the forecast of a model's run, and annotates its stage.
func (u *Run) loadAccount() {
	u.account = analysis.NewAccount(u.source, u.addr.Alone(u.second))
	u.forecast = u.account.Forecast
	annotateStage(u)
}

// annotateStage marks on the stage what the account tells. A challenge gives away nothing beyond
// the step.
func annotateStage(u *Run) {
	if u.hidesAhead {
		u.Stage().Judge(u.forecast.At(u.addr.Step))
		return
	}
	u.tryModelCall(func() { stage.NewAnnotator(u.account).Annotate(u.Stage(), u.addr.Step) })
}

// lastTailStep returns the last step of the tail, as far as an address can hold it.
func lastTailStep(f *analysis.Forecast) int { return min(f.Trace.Len(), address.MaxEvents) }

// advanceIntoTail returns one of two runs after n steps of its own tail, or at the end of that.
func (u *Run) advanceIntoTail(n int) *Run {
	r := newRun(u.places, u.replays, u.forecast.StepInto(u.addr, u.addr.Step+n), u.second, u.onFailure)
	r.searches, r.caption, r.source, r.account, r.forecast = u.searches, u.caption, u.source, u.account, u.forecast
	if r.addr.Step < u.addr.Step+n {
		r.from, r.before = r.addr.Step, r.after // it has ended, so nothing has just changed
	}
	annotateStage(r)
	return r
}

// showsTail reports whether the reader may see what lies behind the run.
func (u *Run) showsTail() bool { return u.forecast != nil && !u.hidesAhead }
