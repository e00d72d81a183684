package stepview

import (
	"slices"

	"interleave/engine"
	"interleave/engine/sentences"
)

// describeNext returns the remark under the headline on what Next does, if the boxes do not say that. It may also say
// that a bound has halted the run for good. Otherwise it returns "".
func describeNext(r *Run, at position) string {
	if r.account.IsPending() {
		return "" // a search may yet find a counterexample for Next to follow
	}
	switch wayOn := r.next.wayOn; {
	case r.next.isUnannounced:
		return "Next follows an interleaving that fails."
	case wayOn != nil && isElection(wayOn.Event):
		return "Next holds an election."
	case wayOn != nil:
		return "Next ends a fault: " + sentences.Spell(r.addr.Scenario, wayOn.Event.Label) + "."
	case r.offersWayOn() && at.step >= at.last:
		return describeFinalHalt(r)
	}
	return ""
}

// describeFinalHalt names the bound that keeps a halted system with elections from going on, or returns "".
func describeFinalHalt(r *Run) (line string) {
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

// wayOnText returns what the way on does, for the line beside Next.
func (r *Run) wayOnText() string {
	e := r.next.wayOn
	text := sentences.Spell(r.addr.Scenario, e.Words.Sentence)
	if e.needsSetting() {
		text += " (" + e.Hint + ")"
	}
	return text
}

// wayOnURL returns the URL to which the way on leads. In a long run, whose controls submit a form, that is the form's URL.
func (r *Run) wayOnURL() string {
	link := r.next.wayOn.Link
	if link.Go == "" {
		return link.Href
	}
	form := r.addressForm()
	return form.Action + "?" + form.Query + "&to=" + link.Go
}
