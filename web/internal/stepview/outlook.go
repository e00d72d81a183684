package stepview

import (
	"fmt"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/web/internal/page"
)

// outlookLine is the line under the headline that says whether harm is still possible. It is shown
// only if the ending does not say that already.
type outlookLine struct {
	*analysis.Outlook
	show button
}

// outlook returns whether harm can still happen after the step shown. It returns nil if the step
// has no outlook, for an opened file, and in a challenge.
func (r *Run) outlook() *analysis.Outlook {
	if !r.showsTail() {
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
	if o := r.outlook(); o != nil {
		return o.Labels[e]
	}
	return 0
}

// newOutlookLine returns the line under the headline that says whether harm can still happen. It
// returns nil if r has no outlook, harm is done, or r's ending is pending or says that already.
func newOutlookLine(r *Run) *outlookLine {
	o := r.outlook()
	if e := r.account.Ending(); o == nil || o.Harm == analysis.HarmDone || e.Outlook != nil || e.IsPending {
		return nil
	}
	return &outlookLine{o, showHarmButton(r, r.account, "show-me")}
}

// showHarmButton returns the button "Show me", with the element ID id, which leads to harm that
// account's run can still reach. With JavaScript it plays the steps up to there, unless the run is
// long. It returns the zero button if no path to harm is known.
func showHarmButton(r *Run, account *analysis.Account, id string) button {
	harm, ok := account.WayToHarm()
	if !ok {
		return button{}
	}
	if r.hasLongAddress() {
		return button{id: id, label: "Show me", link: page.Link{Go: "harm." + accountFormKey(r, account)}}
	}
	return button{id: id, label: "Show me", link: page.Link{Href: r.places.Href(harm)}, attributes: templ.Attributes{
		"data-plays-from": fmt.Sprint(harm.Step - len(account.Outlook().Way)), "data-plays-to": fmt.Sprint(harm.Step),
	}}
}

// accountFormKey returns the key by which a form command refers to an account: "" for the run
// shown, "b" for the second of two runs, and otherwise the role of its setup.
func accountFormKey(r *Run, account *analysis.Account) string {
	switch {
	case account == r.account:
		return ""
	case r.caption != "":
		return "b"
	case account == r.account.UnderRole(engine.SetupShipped):
		return string(engine.SetupShipped)
	}
	return string(engine.SetupPatched)
}
