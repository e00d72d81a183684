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
	later.account = r.account
	later.forecast = r.forecast
	if later.addr.Step < r.addr.Step+n {
		// The tail has ended earlier, so this step changes nothing.
		later.beforeStep = later.addr.Step
		later.before = later.after
	}
	return later
}

// wayToHarm returns the account of r, continued with the counterexample that Next follows. It returns nil if Next
// follows the run and its tail instead.
func (r *Run) wayToHarm() *analysis.Account {
	if !r.offers(withGuide) {
		return nil
	}
	return r.guide.Way
}

// shortcutToDecidedHarm returns the account of a reader's own run, continued with a counterexample that reaches
// its inevitable failure sooner than the tail does. It returns nil if there is none.
//
// Say that the page announces a failure in 5 steps, and the reader presses Next twice. If the failure is now
// inevitable, the page stops announcing it, and Next would follow the tail, which may take longer. With the
// shortcut, the failure still comes after 3 more steps.
func (r *Run) shortcutToDecidedHarm() *analysis.Account {
	f := r.account.Forecast
	step := r.addr.Step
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

// wayAhead returns the address of r, extended by the events that Play adds all at once so that the timeline draws
// them. These are the counterexample that Next follows, or else the tail of a reader's own run. ok is false if there
// are no such events.
func (r *Run) wayAhead(last int) (whole address.Address, ok bool) {
	if way := r.wayToHarm(); way != nil {
		return way.Forecast.StepInto(r.addr, way.Forecast.Own), true
	}
	if !r.isOwn || r.hasLongAddress() || last == r.trace.Len() {
		return whole, false
	}
	return r.forecast.StepInto(r.addr, last), true
}

// skipsTailForWayToHarm reports whether the timeline leaves out the tail of a reader's own run. It does so before
// the run's last step, if the tail fails only because of the order that it happens to take. From the last step on,
// Next follows the announced counterexample instead, so the tail would be a second, competing forecast.
func (r *Run) skipsTailForWayToHarm() bool {
	if !r.offers(withGuide) || r.guide.GivesEndings {
		return false
	}
	isInsideOwnRun := r.presetName() == "" && r.addr.Step < r.forecast.Own
	return isInsideOwnRun && r.forecast.End == analysis.Open
}
