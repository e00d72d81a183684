package stepview

import (
	"fmt"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/web/internal/page"
)

// outlookLine is the outlook under the headline. It stands there if the ending has a sentence of its own.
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

// eventLabel returns what a next event decides.
func (r *Run) eventLabel(e engine.Event) analysis.Label {
	if o := r.outlook(); o != nil {
		return o.Labels[e]
	}
	return 0
}

// newOutlookLine returns the line of a run that is shown alone, or nil if it needs none.
func newOutlookLine(r *Run) *outlookLine {
	o := r.outlook()
	if e := r.account.Ending(); o == nil || o.Harm == analysis.HarmDone || e.Outlook != nil || e.IsPending {
		return nil
	}
	return &outlookLine{o, showHarmButton(r, r.account, "show-me")}
}

// showHarmButton returns the button that leads to the harm of an outlook. With a script, it plays the
// way there.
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

// accountKey names an account of a page for its form: "" is the run shown, and "b" the second of two.
// Any other is named by the role of its versions.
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
