package stepview

import (
	"interleave/engine/address"
	"interleave/engine/analysis"
)

// lastTailStep returns the last step of the tail, limited to the number of events that an address
// can hold.
func lastTailStep(f *analysis.Forecast) int { return min(f.Trace.Len(), address.MaxEvents) }

// advanceIntoTail returns a new Run that is n steps into r's tail, or at its end if the tail is
// shorter.
func (r *Run) advanceIntoTail(n int) *Run {
	later := r.newRun(r.forecast.StepInto(r.addr, r.addr.Step+n), r.isSecond)
	later.account, later.forecast = r.account, r.forecast
	if later.addr.Step < r.addr.Step+n {
		later.beforeStep, later.before = later.addr.Step, later.after // it has ended, so nothing has just changed
	}
	return later
}

// wayToHarm returns the account of r followed by the way to harm that Next takes, or nil if Next
// follows the run and its tail.
func (r *Run) wayToHarm() *analysis.Account {
	if !r.offers(withGuide) {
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
	if !r.offers(withGuide) || r.guide.GivesEndings {
		return false
	}
	isInsideOwnRun := r.addr.Preset == "" && r.addr.Step < r.forecast.Own
	return isInsideOwnRun && r.forecast.End == analysis.Open
}
