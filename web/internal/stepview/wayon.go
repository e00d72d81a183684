package stepview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/sentences"
)

// A tail never holds an election or ends a fault. So if the leader has crashed, the tail stops and the system
// stays halted. On the page "Run", Next then takes one event that helps, such as an election or a restart. This
// package calls that event the way on. Play never takes it.

// offersWayOn reports whether r is a kind of page whose Next goes on after the tail.
func (r *Run) offersWayOn() bool { return r.offers(withFaults | withOutlooks) }

// chooseWayOn returns the event that Next takes when nothing more happens by itself, or nil. next has the events that
// can happen, and chooseWayOn marks its choice there.
//
// A halted system gets an election that lets it go on, even one that needs another setting. Otherwise a fault ends, if
// possible the one that halts the system.
func chooseWayOn(r *Run, at position, next []Event) *Event {
	if !r.offersWayOn() || at.step < at.last || at.step >= address.MaxEvents {
		return nil
	}
	halted := newHaltTest(r.setup)
	isHalted := halted.holds(r.State())
	if !isHalted && !r.isOwn && r.presetName() != "" {
		return nil // a preset ends where its author meant it to, even if a node is still down
	}
	endsHalt := func(e Event) bool {
		return isHalted && !halted.holds(r.analysis.Peek(r.addr.Step, e.Event.Event).State)
	}
	choose := func(suits func(Event) bool) *Event {
		for i, e := range next {
			if e.Breaks != modelFails && suits(e) {
				next[i].startsTail = true
				return &next[i]
			}
		}
		return nil
	}

	if e := choose(func(e Event) bool { return isElection(e.Event) && endsHalt(e) }); e != nil {
		return e
	}
	if isHalted {
		for _, c := range r.addr.Scenario.Components {
			if e := injectedElection(r, c.Key); e != nil {
				return e
			}
		}
	}
	if e := choose(func(e Event) bool { return analysis.IsRemedy(e.Event) && endsHalt(e) }); e != nil {
		return e
	}
	return choose(func(e Event) bool { return analysis.IsRemedy(e.Event) })
}

// wayRepeatsFault reports whether the announced counterexample injects a fault, and thereby returns to a state that
// the run has been in. Next must not follow it, or it would crash a node and restart it in turns, forever.
func (r *Run) wayRepeatsFault() bool {
	if r.guide.Way == nil {
		return false
	}
	way := r.guide.Way.Forecast
	past := r.trace.Steps[:r.addr.Step+1]
	for n := r.addr.Step + 1; n <= way.Own; n++ {
		isSame := func(s engine.Step) bool { return s.State == way.Trace.Steps[n].State }
		if isFault(way.Trace.Event(n)) && slices.ContainsFunc(past, isSame) {
			return true
		}
	}
	return false
}

// describeWayOn says how Next gets the run going again, or that a bound has halted it for good. Otherwise it
// returns "".
func describeWayOn(r *Run, at position) (line string) {
	if !r.offersWayOn() || at.step < at.last || r.account.IsPending() { // a search may yet find a counterexample for Next to follow
		return ""
	}
	if r.wayOn != nil && isElection(r.wayOn.Event) {
		return "Next holds an election."
	}
	if r.wayOn != nil {
		return "Next ends a fault: " + sentences.Spell(r.addr.Scenario, r.wayOn.Event.Label) + "."
	}
	if !newHaltTest(r.setup).holds(r.State()) || !slices.ContainsFunc(r.machine.Events(), isElection) {
		return ""
	}
	_ = engine.Contain(func() { // a panic is reported when the run is analysed
		if spent := r.addr.Scenario.Ending(r.setup).Spent; spent != nil && spent(r.State()) != "" {
			line = "The run ends here, at the model’s bound on " + spent(r.State()) + "."
		}
	})
	return line
}

// wayOnText returns what Next does, for the line beside it.
func (r *Run) wayOnText() string {
	text := sentences.Spell(r.addr.Scenario, r.wayOn.Words.Sentence)
	if r.wayOn.needsSetting() {
		text += " (" + r.wayOn.Hint + ")"
	}
	return text
}

// wayOnURL returns the URL to which Next leads. In a long run, whose controls submit a form, that is the form's URL.
func (r *Run) wayOnURL() string {
	link := r.wayOn.Link
	if link.Go == "" {
		return link.Href
	}
	form := r.addressForm()
	return form.Action + "?" + form.Query + "&to=" + link.Go
}
