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

// showHarmButton returns the button "Show me", with the element ID id, which leads to the harm that
// a box announces. With JavaScript it plays the steps up to there, unless the run is
// long. It returns the zero button if no path to harm is known.
func showHarmButton(r *Run, box analysis.Box, id string) button {
	harm, ok := box.WayToHarm()
	if !ok {
		return button{}
	}
	if r.hasLongAddress() {
		return button{id: id, label: "Show me", link: page.Link{Go: "harm." + accountFormKey(r, box.Of)}}
	}
	return playButton(r, id, "Show me", harm, harm.Step-len(box.Outlook.Way))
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

// leaveAloneButton returns "Run to the end", which plays r's tail. It is the zero button unless Next
// takes another way than that.
func leaveAloneButton(r *Run) button {
	if f := r.forecast; f.Trace.Len() == f.Own || slices.Equal(f.Schedule, r.ahead().Schedule) {
		return button{}
	}
	return playAheadButton(r, "leave-alone", "Run to the end", lastTailStep(r.forecast))
}

// accountFormKey returns the key by which a form command refers to an account: "" for the run
// shown, "b" for the second of two runs, and otherwise the role of its setup.
func accountFormKey(r *Run, account *analysis.Account) string {
	switch {
	case account == r.account:
		return ""
	case r.offers(withSecondRun):
		return "b"
	case account == r.account.UnderRole(engine.SetupShipped):
		return string(engine.SetupShipped)
	}
	return string(engine.SetupPatched)
}
