package stepview

import (
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/stage"
)

// loadAccount sets the account and the forecast of a model's run, and annotates its stage.
func (r *Run) loadAccount() {
	r.account = analysis.NewAccount(r.source, r.addr.Alone(r.isSecond))
	r.forecast = r.account.Forecast
	annotateStage(r)
}

// annotateStage marks on the stage what the account tells. A challenge gives away nothing beyond
// the step.
func annotateStage(r *Run) {
	if r.hidesSpoilers {
		r.Stage().Judge(r.forecast.At(r.addr.Step))
		return
	}
	r.tryModelCall(func() { stage.NewAnnotator(r.account).Annotate(r.Stage(), r.addr.Step) })
}

// lastTailStep returns the last step of the tail, as far as an address can hold it.
func lastTailStep(f *analysis.Forecast) int { return min(f.Trace.Len(), address.MaxEvents) }

// advanceIntoTail returns one of two runs after n steps of its own tail, or at the end of that.
func (r *Run) advanceIntoTail(n int) *Run {
	later := newRun(r.places, r.replays, r.forecast.StepInto(r.addr, r.addr.Step+n), r.isSecond, r.onFailure)
	later.searches, later.caption, later.source, later.account, later.forecast = r.searches, r.caption, r.source, r.account, r.forecast
	if later.addr.Step < r.addr.Step+n {
		later.beforeStep, later.before = later.addr.Step, later.after // it has ended, so nothing has just changed
	}
	annotateStage(later)
	return later
}

// showsTail reports whether the reader may see what lies behind the run.
func (r *Run) showsTail() bool { return r.forecast != nil && !r.hidesSpoilers }
