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

// outlook returns the outlook of the step shown, or nil if it has none or the reader must not see
// it.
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

// eventLabel returns the label of a next event, such as "does harm", or 0 if it has none.
func (r *Run) eventLabel(e engine.Event) analysis.Label {
	if o := r.outlook(); o != nil {
		return o.Labels[e]
	}
	return 0
}

// newOutlookLine returns the outlook line of a single run, or nil if it needs none.
func newOutlookLine(r *Run) *outlookLine {
	o := r.outlook()
	if e := r.account.Ending(); o == nil || o.Harm == analysis.HarmDone || e.Outlook != nil || e.IsPending {
		return nil
	}
	return &outlookLine{o, showHarmButton(r, r.account, "show-me")}
}

// showHarmButton returns the button "Show me", which leads to the harm in an account's outlook, or
// the zero button if no path is known. With JavaScript it plays the steps up to there.
func showHarmButton(r *Run, account *analysis.Account, id string) button {
	harm, ok := account.WayToHarm()
	if !ok {
		return button{}
	}
	if r.hasLongAddress() {
		return button{id: id, label: "Show me", link: page.Link{Go: "harm." + accountKey(r, account)}}
	}
	return button{id: id, label: "Show me", link: page.Link{Href: r.places.Href(harm)}, attributes: templ.Attributes{
		"data-plays-from": fmt.Sprint(harm.Step - len(account.Outlook().Way)), "data-plays-to": fmt.Sprint(harm.Step),
	}}
}

// accountKey returns the key by which a form command refers to an account: "" for the run shown,
// "b" for the second of two runs, and otherwise the role of its setup.
func accountKey(r *Run, account *analysis.Account) string {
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
