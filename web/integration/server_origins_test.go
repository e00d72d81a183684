//go:build long

package integration

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"
	"testing/synctest"
)

// fetchMetadata returns the headers with which a browser says where a request comes from, and what it is for.
func fetchMetadata(site, mode, destination string) http.Header {
	return http.Header{"Sec-Fetch-Site": {site}, "Sec-Fetch-Mode": {mode}, "Sec-Fetch-Dest": {destination}}
}

// requestsOfOtherOrigins returns what a page of another origin can send without a click on a link.
func requestsOfOtherOrigins() map[string]http.Header {
	prefetch := fetchMetadata("none", "navigate", "document")
	prefetch.Set("Sec-Purpose", "prefetch")
	return map[string]http.Header{
		"an image":                 fetchMetadata("cross-site", "no-cors", "image"),
		"an image at another port": fetchMetadata("same-site", "no-cors", "image"),
		"a frame":                  fetchMetadata("cross-site", "navigate", "iframe"),
		"a script's request":       fetchMetadata("cross-site", "cors", "empty"),
		"a prefetch":               prefetch,
		"only Origin":              {"Origin": {"http://other.example"}},
	}
}

// requestsOfReaders returns what a reader's own actions send.
func requestsOfReaders() map[string]http.Header {
	return map[string]http.Header{
		"a link on another site": fetchMetadata("cross-site", "navigate", "document"),
		"a typed address":        fetchMetadata("none", "navigate", "document"),
		"our own script":         fetchMetadata("same-origin", "cors", "empty"),
		"a program":              {},
	}
}

func statusWithHeader(h http.Handler, target string, header http.Header) int {
	r := httptest.NewRequest(http.MethodGet, target, nil)
	r.Header = header
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	return w.Code
}

func TestLargeOtherOriginsGetOnlyPagesPicturesAndEmbeds(t *testing.T) {
	h := serve(t, "")
	for _, c := range []struct {
		target       string
		accept       string
		isForAnybody bool
	}{
		{target: "/s/hdds-17458?e=a1", isForAnybody: true},
		{target: "/s/hdds-17458/embed?e=a1", isForAnybody: true},
		{target: "/s/hdds-17458/picture.png?e=a1", isForAnybody: true},
		{target: "/s/hdds-17458?e=a1", accept: "application/json"},
		{target: "/s/hdds-17458/export?e=a1"},
		{target: "/s/hdds-17458/ending?e=a1"},
		{target: "/s/hdds-17458/shorten?k=15&p=report"},
		{target: "/s/hdds-17458/go?e=a1"},
		{target: "/s/hdds-17458/draft/export"},
		{target: "/files"},
	} {
		for sender, header := range requestsOfOtherOrigins() {
			header.Set("Accept", c.accept)
			status := statusWithHeader(h, c.target, header)
			if isRefused := status == http.StatusForbidden; isRefused == c.isForAnybody {
				t.Errorf("%s (Accept: %q) answers %s with %d, want a refusal: %t", c.target, c.accept, sender, status, !c.isForAnybody)
			}
		}
		for sender, header := range requestsOfReaders() {
			header.Set("Accept", c.accept)
			if statusWithHeader(h, c.target, header) == http.StatusForbidden {
				t.Errorf("%s (Accept: %q) refuses %s", c.target, c.accept, sender)
			}
		}
	}
}

func TestOtherOriginsCannotUseUpTheReadersGuesses(t *testing.T) {
	for sender, header := range requestsOfOtherOrigins() {
		h, _, _ := keeping(t, "")
		synctest.Test(t, func(t *testing.T) {
			classroom := post(h, "/room", url.Values{"link": {shownFirst}}).Header.Get("Location")
			link := post(h, "/l", url.Values{"link": {shownFirst}}).Header.Get("Location")
			for n := range 60 {
				statusWithHeader(h, "/room/"+code(n), header)
				statusWithHeader(h, "/l/zzzzzzz", header)
			}
			for _, target := range []string{classroom, link} {
				wantStatus(t, sender+" after its wrong codes", statusWithHeader(h, target, header), http.StatusTooManyRequests)
				for reader, header := range requestsOfReaders() {
					wantStatus(t, reader+" after wrong codes of "+sender, statusWithHeader(h, target, header), http.StatusOK)
				}
			}
		})
	}
}
