package stepview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
)

// forecastOf returns what comes of a schedule in a setup. All parts of a page get their forecasts here.
func (u *Run) forecastOf(setup engine.Setup, schedule engine.Schedule) *analysis.Forecast {
	return u.replays.Forecast(setup, schedule)
}

// lookAhead gives the run of a model its forecast. It never searches.
func (u *Run) lookAhead() {
	u.forecast = u.forecastOf(u.setup, u.a.Schedule)
	u.Stage().Judge(u.forecast.At(u.a.Step))
}

// lastStep returns the last step of the tail, as far as an address can hold it.
func lastStep(f *analysis.Forecast) int { return min(f.Trace.Len(), address.MaxEvents) }

// stepInto returns the address of a step of a run or of its tail. The tail becomes a part of the
// run as far as it is entered.
func stepInto(a address.Address, f *analysis.Forecast, n int) address.Address {
	a.Tail = 0
	if n = min(n, lastStep(f)); n > len(a.Schedule) {
		return a.Onto(f.Schedule[:n:n], n)
	}
	return a.At(n)
}

// withoutTail returns the address without the steps that a reader has taken into the tail of a
// preset. Those are the events of one version, and another one has a tail of its own.
func (u *Run) withoutTail() address.Address {
	a := u.a.Alone(u.second)
	start, ok := u.places.Preset(a.Scenario, a.Preset)
	if own := len(start.Schedule); ok && own < len(a.Schedule) {
		whole := u.forecastOf(u.setup, start.Schedule).Schedule
		if len(a.Schedule) <= len(whole) && slices.Equal(a.Schedule, whole[:len(a.Schedule)]) {
			return a.At(own).Dropped().At(min(own, a.Step))
		}
	}
	return a
}

// inTail returns one of two runs after n steps of its own tail, or at the end of that.
func (u *Run) inTail(n int) *Run {
	r := newRun(u.places, u.replays, stepInto(u.a, u.forecast, u.a.Step+n), u.second, u.onFailure)
	r.searches, r.caption, r.forecast = u.searches, u.caption, u.forecast
	if r.a.Step < u.a.Step+n {
		r.from, r.before = r.a.Step, r.after // it has ended, so nothing has just changed
	}
	r.Stage().Judge(r.forecast.At(r.a.Step))
	return r
}

// showsTail reports whether the reader may see what lies behind the run.
func (u *Run) showsTail() bool { return u.forecast != nil && !u.hidesAhead }
