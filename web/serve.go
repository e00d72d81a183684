package web

import (
	"net/http"
	"strings"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/web/internal/page"
)

// kind is a kind of page: an address in, a page out.
type kind[A any] struct {
	parse       func(*http.Request) (A, error)         // its error is an *address.Fault or a *wrong
	canonical   func(A) string                         // the one address, to which others lead; empty: the page has the address that was asked for
	whole, part func(*http.Request, A) templ.Component // the document, and what changes of it; no part: the document is all there is
	status      func(A) int                            // nil: 200
	json        func(*http.Request, A) any             // the page for programs; nil: there is none
}

// serve answers with pages of a kind: parse, redirect, render.
func serve[A any](s *site, k kind[A]) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		a, err := k.parse(r)
		status := http.StatusOK
		if err == nil && k.status != nil {
			status = k.status(a)
		}
		if status == http.StatusBadRequest && s.redirectToLink(w, r) {
			return
		}
		if k.json != nil {
			w.Header().Add("Vary", "Accept")
			if wantsJSON(r) {
				var value any
				if err == nil && status != http.StatusOK {
					err = &wrong{status: status, sentence: "The run has an unknown event. viz list prints all events."}
				} else if err == nil {
					value = k.json(r, a)
				}
				s.sendJSON(w, r, status, value, err)
				return
			}
		}
		if err != nil {
			s.fault(w, r, err)
			return
		}
		path, query, _ := strings.Cut(s.Path(r.URL.RequestURI()), "?")
		ours, others, notes := address.Strip(query, "answer")
		if ours != "" {
			path += "?" + ours
		}
		at := k.canonical(a)
		if at != "" && at != path {
			redirect(w, r, address.With(at, others))
			return
		}
		if len(notes) > 0 {
			r = r.WithContext(page.WithNotes(r.Context(), at, notes))
		}
		view := k.whole
		if k.part != nil {
			w.Header().Add("Vary", fragment)
			if r.Header.Get(fragment) != "" {
				w.Header().Set(fragment, "1")
				view = k.part
			}
		}
		s.render(w, r, status, view(r, a))
	}
}

// state reads the scenario that the route names, with a query of the address.
func (s *site) state(r *http.Request, query string) (address.Address, error) {
	path := "/s/" + chi.URLParam(r, "id")
	if name := chi.URLParam(r, "challenge"); name != "" {
		path += "/challenge/" + name
	}
	return address.Parse(s.scenariosFor(path), path, query)
}

// named is the scenario that the route names, or nil.
func (s *site) named(r *http.Request) *engine.Scenario {
	id := chi.URLParam(r, "id")
	return engine.Find(s.scenariosFor(id), id)
}
