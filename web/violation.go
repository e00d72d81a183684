package web

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"interleave/engine/address"
	"interleave/engine/explore"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
	"interleave/web/internal/stepview"
)

// violation is a step at which a rule is broken.
type violation struct {
	run      *stepview.Run
	at       address.Address
	property string
}

// violated reads the address of such a step. The rule is the one that the page of the step
// speaks of, unless the address names another.
func (s *site) violated(r *http.Request) (violation, error) {
	query := r.URL.Query()
	property := query.Get("of")
	query.Del("of")
	a, err := s.state(r, query.Encode())
	if err != nil {
		return violation{}, err
	}
	if !a.Scenario.Origin.HasRules() {
		return violation{}, &address.Fault{Kind: address.Malformed, Scenario: a.Scenario,
			Sentence: "This file has no rules, so other orders of its events cannot be judged."}
	}
	if a.Step > stepview.MostCut {
		return violation{}, &address.Fault{Kind: address.Malformed, Scenario: a.Scenario,
			Sentence: fmt.Sprintf("This page explains runs of up to %d steps. This one has %d.", stepview.MostCut, a.Step)}
	}
	u := s.replay(a)
	name, ok := u.Broken(property)
	if title := u.Unpromised(); !ok && title != "" {
		return violation{}, &wrong{http.StatusOK, "This is no bug any more",
			fmt.Sprintf("Step %d breaks the rule “%s”. Nobody promises this rule any more.", a.Step, title),
			[]page.Way{{Label: "Back to the step", Href: s.Href(a.At(a.Step))}}}
	}
	if !ok {
		return violation{}, &address.Fault{Kind: address.Malformed, Scenario: a.Scenario,
			Sentence: fmt.Sprintf("No such rule is broken at step %d. Choose a step that breaks a rule.", a.Step)}
	}
	return violation{u, a, name}, nil
}

// shorten leads to a run without the events that the failure does not need. When it needs all
// of them, a page says whether another run is shorter.
func (s *site) shorten(w http.ResponseWriter, r *http.Request) {
	v, err := s.violated(r)
	if err != nil {
		s.fault(w, r, err)
		return
	}
	ctx, cancel := context.WithTimeout(r.Context(), s.patient(shortenTime))
	defer cancel()
	limits := explore.Options{MaxStates: 200_000, Timeout: s.patient(2 * time.Second), MaxMemory: 128 << 20}
	short, err := explore.Shorten(ctx, v.at.Shown().Machine(), v.at.Schedule[:v.at.Step], v.property, limits)
	if err == nil && len(short.Schedule) == v.at.Step {
		err = s.notShorter(v.at, short)
	}
	if err != nil {
		s.fault(w, r, err)
		return
	}
	redirect(w, r, s.Href(v.at.Onto(short.Schedule, len(short.Schedule))))
}

// notShorter is the page about a run from which no event can be left out.
func (s *site) notShorter(at address.Address, short explore.Shortened) error {
	ways := []page.Way{{Label: "Back to the step", Href: s.Href(at.At(at.Step))}}
	switch n := len(short.Shortest); {
	case short.Least:
		return &wrong{http.StatusOK, "No shorter run breaks this rule", fmt.Sprintf("All runs with fewer than %d events were checked.", at.Step), ways}
	case n > 0:
		show := page.Way{Label: "Show the shorter run", Href: s.Href(at.Onto(short.Shortest, n))}
		return &wrong{http.StatusOK, "Another run is shorter", fmt.Sprintf("It breaks the same rule after %s.", sentences.Count(n, "event", "events")), append([]page.Way{show}, ways...)}
	}
	return &wrong{http.StatusOK, "This run needs all its events", "Nobody knows yet whether another run is shorter.", ways}
}

// why explains why a run breaks a rule.
func (s *site) why(w http.ResponseWriter, r *http.Request) {
	v, err := s.violated(r)
	if err != nil {
		s.fault(w, r, err)
		return
	}
	p := v.run.Why(v.property)
	p.Changes = s.changes(r.Context(), v.run, v.property)
	p.Here = s.printedURL(r, s.Path(r.URL.RequestURI()))
	s.render(w, r, http.StatusOK, stepview.Reasons(p))
}
