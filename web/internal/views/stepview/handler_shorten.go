package stepview

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"interleave/engine/address"
	"interleave/engine/explore"
	"interleave/engine/sentences"
	"interleave/engine/traceinfo"
	"interleave/web/internal/httpx"
	"interleave/web/internal/page"
	"interleave/web/internal/steprun"
)

const shortenTimeout = 3 * time.Second

// violation is a step at which a property is violated.
type violation struct {
	at       address.Address
	property string
}

// findViolation returns the step of an address, which must violate the named property. The name defaults to that of
// the property in the step's headline.
func (h *Handler) findViolation(a address.Address, property string) (violation, error) {
	a = h.resolve(a).Shown
	if !traceinfo.Of(a.Scenario).Origin.HasProperties() {
		return violation{}, &address.ParseError{Kind: address.Malformed, Scenario: a.Scenario,
			Sentence: "This file has no properties, so other interleavings cannot be checked."}
	}
	if a.Step > steprun.MaxShortenEvents {
		return violation{}, &address.ParseError{Kind: address.Malformed, Scenario: a.Scenario,
			Sentence: fmt.Sprintf("Runs can be shortened up to %d steps. This one has %d.", steprun.MaxShortenEvents, a.Step)}
	}
	run := h.knownRun(a)
	name, ok := violatedProperty(run, property)
	if title := violatedOptionalProperty(run); !ok && title != "" {
		return violation{}, httpx.NewError(http.StatusOK, "This violation is expected",
			fmt.Sprintf("Step %d violates “%s”, but this version is not required to satisfy that property.", a.Step, title),
			page.NavLink{Label: "Back to the step", Href: h.Href(a.AtStep(a.Step))})
	}
	if !ok {
		return violation{}, &address.ParseError{Kind: address.Malformed, Scenario: a.Scenario,
			Sentence: fmt.Sprintf("No such property is violated at step %d. Choose a step with a violation.", a.Step)}
	}
	return violation{a, name}, nil
}

// HandleShorten redirects to the requested run without the events that are not needed to violate its
// property, which the parameter "of" may name. If all are needed, it shows a page that says whether another run is
// shorter.
func (h *Handler) HandleShorten(w http.ResponseWriter, r *http.Request) error {
	query := r.URL.Query()
	property := query.Get("of")
	query.Del("of")
	a, err := h.ParseAddress(r, query.Encode())
	if err != nil {
		return err
	}
	href, err := httpx.Build(h.Env, w, r, a.Scenario, func(r *http.Request) (string, error) { return h.shorten(r.Context(), a, property) })
	if err == nil {
		httpx.Redirect(w, r, href)
	}
	return err
}

// shorten returns the link to the shortened run.
func (h *Handler) shorten(ctx context.Context, a address.Address, property string) (href string, err error) {
	v, err := h.findViolation(a, property)
	if err != nil {
		return "", err
	}
	ctx, cancel := context.WithTimeout(ctx, h.ScaleTimeout(shortenTimeout))
	defer cancel()
	limits := explore.Options{MaxStates: 200_000, Timeout: h.ScaleTimeout(2 * time.Second), MaxMemory: 128 << 20}
	short, err := explore.Shorten(ctx, v.at.Shown().Machine(), v.at.Schedule[:v.at.Step], v.property, limits)
	if err == nil && len(short.Schedule) == v.at.Step {
		err = h.alreadyMinimalError(v.at, short)
	}
	if err != nil {
		return "", err
	}
	return h.Href(v.at.BranchTo(short.Schedule, len(short.Schedule))), nil
}

// alreadyMinimalError returns the page for a run from which no event can be left out, as an error
// for h.Fail to render. The page says whether the given search has found another, shorter run.
func (h *Handler) alreadyMinimalError(at address.Address, short explore.Shortened) error {
	links := []page.NavLink{{Label: "Back to the step", Href: h.Href(at.AtStep(at.Step))}}
	switch n := len(short.Shortest); {
	case short.Least:
		detail := fmt.Sprintf("All runs with fewer than %d events were checked.", at.Step)
		return httpx.NewError(http.StatusOK, "There is no shorter counterexample", detail, links...)
	case n > 0:
		show := page.NavLink{Label: "Show the shorter run", Href: h.Href(at.BranchTo(short.Shortest, n))}
		detail := fmt.Sprintf("It violates the same property after %s.", sentences.Count(n, "event", "events"))
		return httpx.NewError(http.StatusOK, "Another run is shorter", detail, append([]page.NavLink{show}, links...)...)
	}
	return httpx.NewError(http.StatusOK, "This run needs all its events", "It is not known yet whether another run is shorter.", links...)
}

// HandleWhy redirects to the step, whose story says why it fails. Only older links lead here.
func (h *Handler) HandleWhy(w http.ResponseWriter, r *http.Request) {
	query := r.URL.Query()
	query.Del("of")
	a, err := h.ParseAddress(r, query.Encode())
	if err != nil {
		h.Fail(w, r, err)
		return
	}
	httpx.Redirect(w, r, h.Href(a))
}
