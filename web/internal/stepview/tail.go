package stepview

import (
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/stage"
)

// loadAccount analyses r, which must be a run of a model. It sets r.account and r.forecast, and
// marks the findings on r's stage.
func (r *Run) loadAccount() {
	r.account = analysis.NewPageAccount(r.source, r.addr.Alone(r.isSecond))
	r.forecast = r.account.Forecast
	markOutcomeOnStage(r)
}

// markOutcomeOnStage marks on r's stage the outcome of the step shown. Outside a challenge, if the
// run ends well, it also highlights the values that the patch kept correct or that agree again.
func markOutcomeOnStage(r *Run) {
	if r.hidesSpoilers {
		r.Stage().Judge(r.forecast.At(r.addr.Step))
		return
	}
	r.tryModelCall(func() { stage.NewAnnotator(r.account).Annotate(r.Stage(), r.addr.Step) })
}

// lastTailStep returns the last step of the tail, limited to the number of events that an address
// can hold.
func lastTailStep(f *analysis.Forecast) int { return min(f.Trace.Len(), address.MaxEvents) }

// advanceIntoTail returns a new Run that is n steps into r's tail, or at its end if the tail is
// shorter.
func (r *Run) advanceIntoTail(n int) *Run {
	later := newRun(r.places, r.replays, r.forecast.StepInto(r.addr, r.addr.Step+n), r.isSecond, r.onFailure)
	later.searches, later.caption, later.source, later.account, later.forecast = r.searches, r.caption, r.source, r.account, r.forecast
	later.hidesSpoilers, later.isVote = r.hidesSpoilers, r.isVote
	if later.addr.Step < r.addr.Step+n {
		later.beforeStep, later.before = later.addr.Step, later.after // it has ended, so nothing has just changed
	}
	markOutcomeOnStage(later)
	return later
}

// showsTail reports whether the run has a tail that the reader may see.
func (r *Run) showsTail() bool { return r.forecast != nil && !r.hidesSpoilers }

// wayToHarm returns the account of r followed by the way to harm that Next takes, or nil if Next
// follows the run and its tail.
func (r *Run) wayToHarm() *analysis.Account {
	if r.guide == nil {
		return nil
	}
	return r.guide.Way
}

// shortcutToDecidedHarm returns the account of a reader's own run followed by a way to its inevitable
// failure, or nil unless that way is shorter than the tail. With it, Next keeps to the announced number of
// steps after the point of no return, where the boxes stop giving outlooks.
func (r *Run) shortcutToDecidedHarm() *analysis.Account {
	f, step := r.account.Forecast, r.addr.Step
	if !r.isOwn || step != f.Own || f.At(step) != analysis.Decided {
		return nil
	}
	harm, ok := r.account.WayToHarm()
	if !ok || harm.Step <= step || harm.Step >= f.Marks.Harm {
		return nil
	}
	way := analysis.NewPageAccount(r.source, harm.At(step))
	if way.Forecast.HarmLabel() != f.HarmLabel() {
		return nil
	}
	return way
}

// ahead returns the forecast that the timeline shows, and along which Next leads.
func (r *Run) ahead() *analysis.Forecast {
	if way := r.wayToHarm(); way != nil {
		return way.Forecast
	}
	return r.forecast
}

// wayAhead returns the address of r with the events that Play adds to it at once, so that the timeline
// draws them: the way to harm, or else the tail of a reader's own run. ok is false if there are none.
func (r *Run) wayAhead(last int) (whole address.Address, ok bool) {
	if way := r.wayToHarm(); way != nil {
		return way.Forecast.StepInto(r.addr, way.Forecast.Own), true
	}
	if !r.isOwn || r.hasLongAddress() || last == r.trace.Len() {
		return whole, false
	}
	return r.forecast.StepInto(r.addr, last), true
}

// skipsTailForWayToHarm reports whether the tail of a reader's own run does harm in only one order,
// and Next will take the announced way in its place once it is at the run's last step. Until then
// the timeline leaves the tail out, as a second forecast.
func (r *Run) skipsTailForWayToHarm() bool {
	return r.guide != nil && !r.guide.GivesEndings && r.addr.Preset == "" && r.addr.Step < r.forecast.Own && r.forecast.End == analysis.Open
}
