package stepview

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/sentences"
	"interleave/web/internal/setupwords"
)

// MaxShortenEvents is the longest schedule that is shortened or explained in detail. Both replay it
// many times.
const MaxShortenEvents = 300

// maxVariantEvents is the longest schedule that the step page replays with other versions or with
// an edited step.
const maxVariantEvents = 150

// WhatElse holds what replays of changed runs show about a broken rule. It is a part of the tab
// "Code" that is filled only on request, since it replays the run hundreds of times.
type WhatElse struct {
	run         *Run
	rule        engine.Verdict // the rule that is broken at the step shown
	omissions   []omission
	Preventions *Preventions // nil if nobody has searched for them
}

// omission is the result of replaying the run without one of its events.
type omission struct {
	sentence string // of the event
	href     string
	skipped  int  // later events that cannot happen then
	breaks   bool // the rule is still broken
}

// Preventions holds the changes of versions and of the event order that prevent a violation.
type Preventions struct {
	Versions   []compare.Given
	Moves      []compare.Move
	MovesWhole bool            // every event was moved to every place
	Swaps      int             // how many pairs of neighbouring events were swapped
	Still      int             // swaps after which the rule still breaks
	SwapsWhole bool            // all neighbours were swapped
	Long       int             // the length limit, if the run exceeds it and no event was moved; otherwise 0
	Failure    *engine.Failure // set if the model failed; then nothing else is known
}

// brokenRule returns property, and whether the rule of that name is broken at the step shown. If
// property is "", it returns the broken rule that the headline is about, or false if there is none.
func brokenRule(r *Run, property string) (name string, ok bool) {
	if property == "" {
		v, ok := r.analysis.ViolationAt(r.addr.Step)
		return v.Property, ok
	}
	return property, isBrokenAt(r.trace, r.addr.Step, property)
}

// isBrokenAt reports whether a rule is broken at a step.
func isBrokenAt(t engine.Trace, n int, property string) bool {
	return slices.ContainsFunc(t.Broken(n), func(v engine.Verdict) bool { return v.Property == property })
}

// brokenUnpromisedRule returns the title of a rule that is broken at the step shown, although
// nobody promises it in this setup. It is empty when there is none.
func brokenUnpromisedRule(r *Run) (title string) {
	for _, v := range r.trace.Broken(r.addr.Step) {
		if v.Unpromised {
			return v.Title
		}
	}
	return ""
}

// isLiveness reports whether a property is a liveness rule: something that must happen eventually.
func isLiveness(r *Run, property string) bool {
	return findVerdict(r.trace.Steps[0].Verdicts, property).Kind == engine.KindEventually
}

// NewWhatElse replays r up to the step shown, leaving out each event in turn, to see which ones are
// needed to break the rule named property. That rule must be broken at the step shown.
func NewWhatElse(r *Run, property string) WhatElse {
	w := WhatElse{run: r, rule: findVerdict(r.trace.Broken(r.addr.Step), property)}
	for n := 1; n <= r.addr.Step; n++ {
		events := append(r.addr.Schedule[:n-1:n-1], r.addr.Schedule[n:r.addr.Step]...)
		o := omission{sentence: r.trace.PageWords(n).Sentence, href: r.places.Href(r.addr.Onto(events, len(events)))}
		t := engine.Replay(r.machine, events)
		o.skipped = len(skippedSteps(t))
		if isLiveness(r, property) {
			t = analysis.NewAccount(analysis.Replaying(), address.Of(r.addr.Scenario, r.setup, events)).Forecast.Trace // only then it is known whether it happens
		}
		o.breaks = isBrokenAt(t, t.Len(), property)
		w.omissions = append(w.omissions, o)
	}
	return w
}

// neededEventsSummary returns text on how many events are needed to break the rule, such as "3 of 8
// are needed."
func (w WhatElse) neededEventsSummary() string {
	needed := 0
	for _, o := range w.omissions {
		if !o.breaks {
			needed++
		}
	}
	switch needed {
	case 0:
		return "No single event is essential: the property is still violated if any one is left out."
	case len(w.omissions):
		return fmt.Sprintf("All %d are needed. Leaving out any one of them avoids the violation.", needed)
	}
	return fmt.Sprintf("%d of %d are needed.", needed, len(w.omissions))
}

// maxListedMoves limits how many moved events the page lists.
const maxListedMoves = 8

// reorderingSearchSummary returns sentences on how complete the search for other orders was, and on
// what swapping neighbouring events does.
func (p Preventions) reorderingSearchSummary() []string {
	if p.Long > 0 {
		return []string{fmt.Sprintf("This was not tried, because the run has more than %d events.", p.Long)}
	}
	var says []string
	if more := len(p.Moves) - maxListedMoves; more > 0 {
		says = append(says, sentences.Count(more, "other move is as small.", "other moves are as small."))
	}
	switch {
	case !p.MovesWhole:
		says = append(says, "There was no time to try all moves. Another one may be smaller.")
	case len(p.Moves) == 0:
		says = append(says, "Not by moving one event: each was tried at every position.")
	}
	swaps := sentences.Count(p.Swaps, "pair", "pairs") + " of neighbouring events can change places."
	if !p.SwapsWhole {
		swaps = "There was time to swap " + sentences.Count(p.Swaps, "pair", "pairs") + " of neighbouring events."
	}
	return append(says, fmt.Sprintf("%s After %d of these changes the property is still violated.", swaps, p.Still))
}

// describeMovedEvent returns a phrase such as "Step 4, 2 steps earlier".
func describeMovedEvent(m compare.Move) string {
	way := "later"
	if m.To < m.From {
		way = "earlier"
	}
	return fmt.Sprintf("Step %d, %s %s", m.From, sentences.Count(m.Distance(), "step", "steps"), way)
}

// describePreventionResult returns text such as "no rule breaks. 2 events cannot happen then." The
// parameter lost is the number of events that no longer happen. breaks is the step at which another
// rule breaks, or -1.
func describePreventionResult(lost, breaks int) string {
	says := "no property is violated."
	if breaks >= 0 {
		says = fmt.Sprintf("another property is violated at step %d.", breaks)
	}
	if lost > 0 {
		says += " " + sentences.Count(lost, "event cannot happen then.", "events cannot happen then.")
	}
	return says
}

// prevention is a changed run that does not break the rule.
type prevention struct {
	label, outcome string
	href           string
	beside         string // to both runs side by side; empty: their events differ
}

// preventingVersions returns the changes of one component's version that prevent the violation.
func (w WhatElse) preventingVersions() []prevention {
	r := w.run
	var all []prevention
	for _, g := range w.Preventions.Versions {
		label := fmt.Sprintf("%s with “%s”", r.addr.Scenario.TitleOf(g.Switch.Component), setupwords.ChoiceTitle(r.addr.Scenario, g.Choice.Title))
		all = append(all, prevention{label, describePreventionResult(g.Lost, g.Breaks), r.places.Href(r.addr.With(r.isSecond, g.Setup)), r.places.Href(r.addr.Alone(r.isSecond).Beside(g.Setup))})
	}
	return all
}

// preventingReorderings returns up to maxListedMoves ways to prevent the violation by moving one
// event to another step.
func (w WhatElse) preventingReorderings() []prevention {
	r, moves := w.run, w.Preventions.Moves
	var all []prevention
	for _, m := range moves[:min(maxListedMoves, len(moves))] {
		outcome := r.trace.PageWords(m.From).Sentence + ". " + sentences.Capitalize(describePreventionResult(m.Lost, m.Breaks))
		all = append(all, prevention{label: describeMovedEvent(m), outcome: outcome, href: r.places.Href(r.addr.Onto(m.Schedule, m.To))})
	}
	return all
}
