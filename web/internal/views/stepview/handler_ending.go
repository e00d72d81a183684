package stepview

import (
	"context"
	"net/http"
	"strings"
	"time"

	"interleave/engine/address"
	"interleave/web/internal/httpx"
	"interleave/web/internal/searches"
)

// pageSearchWait is how long the request for a whole page waits for the searches that tell how the run ends. It
// waits because the reader may have no JavaScript, which would otherwise fetch the results later.
const pageSearchWait = 3 * time.Second

// unsentKey marks the context of a request whose page is built only to run its searches.
type unsentKey struct{}

// HandleEnding waits for the searches that the requested step page needs, and redirects to that
// page. With "Prefer: return=minimal" it sends an empty response instead, because Chromium reports
// an error if a script aborts a fetch during a redirect. With "Prefer: return=representation" it
// sends the page's fragment, which a script keeps for the reader's next click.
func (h *Handler) HandleEnding(w http.ResponseWriter, r *http.Request) error {
	w.Header().Add("Vary", "Prefer")
	if r.Header.Get("Prefer") == "return=representation" {
		return h.sendStepAhead(w, r)
	}
	a, err := h.ParseAddress(r, r.URL.RawQuery)
	if err != nil {
		return err
	}
	a = h.resolve(a).Asked
	backend := h.Replays.Searching(r.Context(), searches.Wait)
	ctx := context.WithValue(httpx.WithClosedParts(r), unsentKey{}, true)
	h.newPage(r.WithContext(ctx), backend, a) // building the page caches its searches
	if backend.Err() != nil {
		return backend.Err()
	}
	if r.Header.Get("Prefer") == "return=minimal" {
		h.sendNothing(w, r)
	} else {
		httpx.Redirect(w, r, h.Href(a))
	}
	return nil
}

// sendStepAhead waits for the searches of a step page, and sends the fragment that a request for that page would
// then get, after its redirect. Content-Location names the page. The response is empty if the page may have a notice about
// its URL, or if a click would have to wait while it is built.
func (h *Handler) sendStepAhead(w http.ResponseWriter, r *http.Request) error {
	a, err := h.parseStep(r, r.URL.RawQuery)
	if err != nil {
		return err
	}
	at := h.canonicalURL(a)
	if at == "" || httpx.HasExtraParameters(r) || h.Catalog.BuildsOnePageAtATime(r.URL.Path) {
		h.sendNothing(w, r)
		return nil
	}
	if _, query, _ := strings.Cut(at, "?"); query != r.URL.RawQuery {
		a, err = h.parseStep(r, query)
		if err != nil {
			return err
		}
	}
	r = r.WithContext(httpx.WithClosedParts(r))
	ctx, stopSearching := context.WithCancel(r.Context())
	defer stopSearching()
	backend := h.Replays.Searching(ctx, searches.Wait)
	p := h.newPage(r, backend, a)
	if backend.Err() != nil {
		return backend.Err()
	}
	stopSearching() // the templates get only the results that are known, as they do for a click
	h.RenderFragment(w, r, at, view(p))
	return nil
}

func (h *Handler) sendNothing(w http.ResponseWriter, r *http.Request) {
	h.Send(w, r, http.StatusOK, "text/plain; charset=utf-8", nil)
}

// settledPage is like [Handler.NewPage], but waits up to pageSearchWait for the searches that tell
// how the run ends, if they can begin at once. On a static site it does not wait.
func (h *Handler) settledPage(r *http.Request, a address.Address) *Page {
	if h.IsStatic() { // a static site needs JavaScript, which fetches the results later
		return h.NewPage(r, a)
	}
	ctx, cancel := context.WithTimeout(r.Context(), h.ScaleTimeout(pageSearchWait))
	defer cancel()
	// If a search is still pending, the page requests /ending to wait for it.
	return h.newPage(r, h.Replays.Searching(ctx, searches.Now), a)
}

// QueuedPage is like [Handler.settledPage], but also waits for its turn in the search queue. It is for responses
// that cannot fetch the results later. isPending reports that a search had still not finished when the time ran out.
func (h *Handler) QueuedPage(r *http.Request, a address.Address) (p *Page, isPending bool) {
	ctx, cancel := context.WithTimeout(r.Context(), h.ScaleTimeout(pageSearchWait))
	defer cancel()
	p = h.newPage(r, h.Replays.Searching(ctx, searches.Wait), a)
	return p, p.hasPendingSearch()
}

// SearchedPage is like QueuedPage, but waits for all searches.
func (h *Handler) SearchedPage(r *http.Request, a address.Address) *Page {
	return h.newPage(r, h.Replays.Searching(r.Context(), searches.Wait), a)
}
