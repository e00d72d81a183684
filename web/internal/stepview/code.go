package stepview

import (
	"cmp"
	"fmt"
	"net/url"

	"github.com/a-h/templ"

	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/web/internal/page"
)

// codeTab is the tab "Code": the pseudocode with its values, the other versions, and the properties.
type codeTab struct {
	patch    string    // what it does, in words
	versions []Version // how the run ends with each
	ways     []button  // to runs and pages that tell more about the failure

	details templ.Component // which events the failure needs; nil until somebody asks
}

// newCodeTab explains a property, or the one of the step shown if that is "".
func newCodeTab(r *Run, property string) *codeTab {
	e := r.narrative().Guide.Explain(property)
	tab := &codeTab{patch: e.Patch, versions: versionEndings(r)}
	if e.Patched != nil && !r.hasLongAddress() {
		f := e.Patched.Forecast
		to := page.Link{Href: r.places.Href(f.StepInto(e.Patched.At, f.Marks.Acts))}
		tab.ways = append(tab.ways, button{id: "see-it-act", label: fmt.Sprint("See the patch take effect at step ", f.Marks.Acts), link: to})
	}
	if at, ok := violationAddress(r, e); ok {
		linkTo := func(route, fragment string) page.Link {
			return page.Link{Href: address.With(r.places.Beside(at, route), "of="+url.QueryEscape(e.Rule)) + fragment}
		}
		tab.ways = append(tab.ways, button{label: "Shorten this run", link: linkTo("shorten", "")})
		if property == "" {
			tab.ways = append(tab.ways, button{id: "what-it-takes", label: "Which events are needed?", link: linkTo("why", "#what-else")})
		}
	}
	return tab
}

// violationAddress returns the address of e's harmful step, or else of the step that decides the
// harm. ok is false if there is no such step, if the reader has not chosen its way, or if the run is
// too long to shorten or explain.
func violationAddress(r *Run, e analysis.Explanation) (at address.Address, ok bool) {
	n := cmp.Or(max(e.HarmStep, 0), e.Deciding)
	if e.Of == nil || n <= 0 || n > MaxShortenEvents || e.Of.Forecast.End == analysis.Open || r.hasLongAddress() || e.HarmStep >= 0 && !r.narrative().Guide.GivesEndings {
		return at, false
	}
	return e.Of.Forecast.StepInto(e.Of.At, n), true
}
