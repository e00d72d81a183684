package web

import (
	"bytes"
	"context"
	"net/http"
	"net/url"

	"github.com/go-chi/chi/v5"

	"interleave/web/internal/live"
)

// fragment is the header that asks for the part of a step page that changes,
// without the document around it, and that marks such an answer.
const fragment = "X-Fragment"

// answer returns the fragment that GET returns for an address, after all redirects. Sockets and GET
// use the same handlers.
func (s *site) answer(ctx context.Context, from *http.Request, target string) live.Answer {
	w, target := s.get(ctx, from, target, http.Header{fragment: {"1"}})
	a := live.Answer{Status: w.status, URL: target}
	if w.header.Get(fragment) != "" {
		a.HTML = w.body.Bytes()
	}
	return a
}

// get requests an address of this server. at is the address after all redirects. Links in the answer
// have the host of from.
func (s *site) get(ctx context.Context, from *http.Request, target string, header http.Header) (w *response, at string) {
	const mostRedirects = 3
	for range mostRedirects {
		u, err := url.Parse(target)
		if err != nil || u.Host != "" {
			return &response{status: http.StatusBadRequest}, target
		}
		path, ok := s.Trimmed(u.Path)
		if !ok {
			return &response{status: http.StatusBadRequest}, target
		}
		u.Path = path
		w := &response{header: http.Header{}}
		ctx := context.WithValue(ctx, chi.RouteCtxKey, (*chi.Context)(nil)) // whoever asks has a route of its own
		s.pages.ServeHTTP(w, (&http.Request{
			Method: http.MethodGet, URL: u, RequestURI: u.RequestURI(), Host: from.Host, TLS: from.TLS, Header: header,
		}).WithContext(ctx))
		if w.status != http.StatusFound {
			return w, target
		}
		target = w.header.Get("Location")
	}
	return &response{status: http.StatusLoopDetected}, target
}

// response stores the answer of a handler.
type response struct {
	header http.Header
	status int
	body   bytes.Buffer
}

func (w *response) Header() http.Header { return w.header }

func (w *response) WriteHeader(status int) {
	if w.status == 0 {
		w.status = status
	}
}

func (w *response) Write(b []byte) (int, error) {
	w.WriteHeader(http.StatusOK)
	return w.body.Write(b)
}
