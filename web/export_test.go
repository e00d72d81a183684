package web

import (
	"context"
	"fmt"
	"net/http"
	"net/netip"
	"testing"
	"weak"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/web/internal/live"
	"interleave/web/internal/searches"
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

// AwaitClaims tests the claims of a report, so that its Report links to their runs.
func (s *Site) AwaitClaims(t *testing.T, sc *engine.Scenario) { s.results.AwaitClaims(t.Context(), sc) }

// WatchUpload returns a function that reports whether the scenario of a link is still in memory.
func (s *Site) WatchUpload(link string) (isAlive func() bool) {
	all := s.env.Catalog.Candidates(link)
	pointer := weak.Make(all[len(all)-1])
	return func() bool { return pointer.Value() != nil }
}

// EvictUploads opens more files than the server caches.
func (s *Site) EvictUploads(t *testing.T) {
	for i := range 40 {
		log := fmt.Appendf(nil, `{"node":"n1","event":"a","x":%d}`+"\n"+`{"node":"n2","event":"b"}`+"\n", i)
		if _, err := s.Open([]recorded.File{{Name: "run.ndjson", Content: log}}); err != nil {
			t.Fatal(err)
		}
	}
}

// CountBuilds returns how many exports and pictures wait for their turn, and how many are being built.
func (s *Site) CountBuilds() (waiting, running int) {
	waiting, running, _ = s.env.Builds.Stats()
	return waiting, running
}

// HoldSearchSlot runs a search for a host until release is called or the test ends.
func (s *Site) HoldSearchSlot(t *testing.T, host string) (release func()) {
	ctx, release := context.WithCancel(t.Context())
	begun := make(chan struct{})
	go func() {
		visitor := searches.WithVisitor(ctx, netip.MustParsePrefix(host+"/32"))
		_, _ = searches.Do(visitor, s.queue, searches.Wait, host, func(ctx context.Context) (any, error) {
			close(begun)
			<-ctx.Done()
			return nil, nil
		})
	}()
	<-begun
	return release
}
