package stepview

import (
	"net/http"

	"github.com/a-h/templ"

	"interleave/engine/address"
	"interleave/web/internal/httpx"
)

// VotePage returns the handler of the page that a class sees while a vote is open. Its address has
// the whole run, so that the teacher can return to it. The page ends at the step shown.
func (h *Handler) VotePage() http.HandlerFunc {
	build := func(r *http.Request, a address.Address) *Page {
		in := h.inputs(r, h.Replays.CachedOnly(), a)
		in.VotedRun = &a
		run := in.Run(a.Truncated())
		return h.pageWithLink(r, run, run.Stamped())
	}
	return httpx.PageHandler(h.Env, httpx.Page[address.Address]{
		Parse: func(r *http.Request) (address.Address, error) {
			a, err := h.ParseFormAddress(r)
			if err != nil {
				return a, err
			}
			return h.Shown(a), nil
		},
		OwnNote:   allowedKey,
		Canonical: func(address.Address) string { return "" },
		Document:  func(r *http.Request, a address.Address) templ.Component { return document(build(r, a)) },
		Fragment:  func(r *http.Request, a address.Address) templ.Component { return view(build(r, a)) },
	})
}
