package stepview

import (
	"fmt"
	"slices"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/web/internal/page"
)

// outlook returns whether harm can still happen after the step shown. It returns nil if the step
// has no outlook, for an opened file, and in a challenge.
func (r *Run) outlook() *analysis.Outlook {
	if !r.offers(withAccount | withFuture) {
		return nil
	}
	o := r.account.Outlook()
	if o != nil && o.Failure != nil {
		r.onFailure(o.Failure)
	}
	return o
}

// eventHarmLabel returns what choosing e after the step shown decides, such as [analysis.DoesHarm],
// or 0 if it decides nothing or that is unknown or hidden.
func (r *Run) eventHarmLabel(e engine.Event) analysis.Label {
	switch o := r.outlook(); {
	case o == nil:
		return 0
	case r.offers(withGuide):
		return r.guide.Label(e)
	default:
		return o.Labels[e]
	}
}

const showMeID = "show-me"

// showHarmButton returns the button "Show me", which leads to the failure that an outlook announces. With
// JavaScript it plays the steps up to there, unless the run is long. It is the zero button if no way is known.
func showHarmButton(r *Run, o *analysis.Outlook) button {
	harm, ok := analysis.Box{Ending: analysis.Ending{Outlook: o}, Of: r.account}.WayToHarm()
	switch {
	case !ok:
		return button{}
	case r.hasLongAddress():
		return button{id: showMeID, label: "Show me", link: page.Link{Go: "harm."}}
	}
	return playButton(r, showMeID, "Show me", harm, harm.Step-len(o.Way))
}

// playButton returns a button that leads to an address. With JavaScript it plays the steps of that
// run from a given one on.
func playButton(r *Run, id, label string, to address.Address, from int) button {
	href := r.places.Href(to)
	if len(to.Branches) == address.MaxBranches {
		href = address.With(href, r.addr.DroppedNote(to))
	}
	return button{id: id, label: label, link: page.Link{Href: href}, attributes: templ.Attributes{
		"data-plays-from": fmt.Sprint(from), "data-plays-to": fmt.Sprint(to.Step),
	}}
}

// playAheadButton is like [playButton] for a later step of r or of its tail.
func playAheadButton(r *Run, id, label string, step int) button {
	to := r.forecast.StepInto(r.addr, step)
	if r.hasLongAddress() {
		return button{id: id, label: label, link: r.link(to, fmt.Sprint("k.", to.Step))}
	}
	return playButton(r, id, label, to, r.addr.Step)
}

// leaveAloneButton returns "Run to the end", which plays r's tail. It is the zero button if r has no tail, or if
// Next follows the tail anyway.
func leaveAloneButton(r *Run) button {
	if f := r.forecast; f.Trace.Len() == f.Own || slices.Equal(f.Schedule, r.ahead().Schedule) {
		return button{}
	}
	return playAheadButton(r, "leave-alone", "Run to the end", lastTailStep(r.forecast))
}
