package integration

import (
	"context"
	"fmt"
	"net/http"
	"net/netip"
	"testing"
	"weak"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/web"
	"interleave/web/internal/inside"
	"interleave/web/internal/live"
	"interleave/web/internal/searches"
	"interleave/web/internal/urls"
)

// socketAnswer is what the site would answer on a socket.
func socketAnswer(s *web.Site, from *http.Request, target string) live.Response {
	return inside.Of(s).Env.FetchFragment(context.Background(), from, target)
}

// placesOf returns what builds the URLs and menus of a site.
func placesOf(s *web.Site) *urls.URLs { return inside.Of(s).Env.URLs }

// withoutClaims executes no claims and searches only what is asked for: nothing runs
// in the background beside a test.
func withoutClaims(s *web.Site) *web.Site {
	inside.Of(s).Results.PagesOnly = true
	return s
}

// awaitClaims tests the claims of a report, so that its Report links to their runs.
func awaitClaims(t *testing.T, s *web.Site, sc *engine.Scenario) {
	inside.Of(s).Results.AwaitClaims(t.Context(), sc)
}

// watchUpload returns a function that reports whether the scenario of a link is still in memory.
func watchUpload(s *web.Site, link string) (isAlive func() bool) {
	all := inside.Of(s).Env.Catalog.Candidates(link)
	pointer := weak.Make(all[len(all)-1])
	return func() bool { return pointer.Value() != nil }
}

// evictUploads opens more files than the server caches.
func evictUploads(t *testing.T, s *web.Site) {
	for i := range 40 {
		log := fmt.Appendf(nil, `{"node":"n1","event":"a","x":%d}`+"\n"+`{"node":"n2","event":"b"}`+"\n", i)
		if _, err := s.Open([]recorded.File{{Name: "run.ndjson", Content: log}}); err != nil {
			t.Fatal(err)
		}
	}
}

// buildStats returns how many exports and pictures wait for their turn, and how many are being built.
func buildStats(s *web.Site) (waiting, running int) {
	waiting, running, _ = inside.Of(s).Env.Builds.Stats()
	return waiting, running
}

// holdSearchSlot runs a search for a host until release is called or the test ends.
func holdSearchSlot(t *testing.T, s *web.Site, host string) (release func()) {
	ctx, release := context.WithCancel(t.Context())
	begun := make(chan struct{})
	go func() {
		visitor := searches.WithVisitor(ctx, netip.MustParsePrefix(host+"/32"))
		_, _ = searches.Do(visitor, inside.Of(s).Queue, searches.Wait, host, func(ctx context.Context) (any, error) {
			close(begun)
			<-ctx.Done()
			return nil, nil
		})
	}()
	<-begun
	return release
}
