package web

import (
	"context"
	"net/http"

	"interleave/web/internal/live"
)

// Answer is what the site would answer on a socket.
func (s *Site) Answer(from *http.Request, target string) live.Response {
	return s.env.FetchFragment(context.Background(), from, target)
}

// WithoutClaims executes no claims and searches only what is asked for: nothing runs
// in the background beside a test.
func (s *Site) WithoutClaims() *Site {
	s.results.PagesOnly = true
	return s
}
