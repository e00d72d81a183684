package integration

import (
	"context"
	"html"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/scenarios"
	"interleave/store"
	"interleave/web"
)

// searching starts a server, which ends with the test: what it searches in the background would
// slow down the next ones.
func searching(t testing.TB, c web.Config) *web.Site {
	t.Helper()
	if c.Log == nil {
		c.Log = slog.New(slog.DiscardHandler)
	}
	c.Patience = 20
	h := web.New(c)
	t.Cleanup(func() { _ = h.Shutdown(context.Background()) })
	return h
}

// start starts a server that searches only what somebody asks for.
func start(t testing.TB, c web.Config) *web.Site {
	t.Helper()
	return withoutClaims(searching(t, c))
}

// serve starts such a server with all reports, at an address.
func serve(t testing.TB, base string) *web.Site {
	t.Helper()
	return start(t, web.Config{Scenarios: listed(), Base: baseURL(t, base)})
}

func baseURL(t testing.TB, base string) *url.URL {
	t.Helper()
	if base == "" {
		return nil
	}
	u, err := url.Parse(base)
	if err != nil {
		t.Fatal(err)
	}
	return u
}

// read gives a page of the server that is common to tests which only read. None of them
// may depend on what has been searched.
func read(t *testing.T, target string) string {
	t.Helper()
	return body(t, get(reading(), target))
}

var reading = sync.OnceValue(newReadingSite)

func newReadingSite() *web.Site {
	return withoutClaims(web.New(web.Config{Scenarios: listed(), Log: slog.New(slog.DiscardHandler), Patience: 20}))
}

// listed returns the scenarios that all servers of the tests share.
var listed = sync.OnceValue(func() []*engine.Scenario { return enginetest.ReuseMachines(scenarios.All()) })

// keeping starts a server with one report and a store. file has what is stored.
func keeping(t testing.TB, base string) (h *web.Site, kept *store.Store, file string) {
	t.Helper()
	dir := t.TempDir()
	kept, err := store.Open(dir, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := kept.Close(); err != nil {
			t.Error(err)
		}
	})
	return start(t, web.Config{Scenarios: listed()[:1], Store: kept, Base: baseURL(t, base)}), kept, filepath.Join(dir, "interleave.db")
}

// taking is a server that takes files, with a store or without one.
func taking(t *testing.T, kept *store.Store) *web.Site {
	t.Helper()
	return start(t, web.Config{Scenarios: listed()[:1], Store: kept, Uploads: web.UploadsOn})
}

func get(h http.Handler, target string) *http.Response {
	w := httptest.NewRecorder()
	h.ServeHTTP(w, httptest.NewRequest(http.MethodGet, target, nil))
	return w.Result()
}

// body returns the content of a response, spelled as by readable.
func body(t *testing.T, r *http.Response) string {
	t.Helper()
	b, err := io.ReadAll(r.Body)
	if err != nil {
		t.Fatal(err)
	}
	return readable(string(b))
}

// fragment is GET as the page's module would do it: redirects followed, and
// nothing but the fragment taken.
func fragment(t *testing.T, base, target string) (status int, at, html string) {
	t.Helper()
	r, err := http.NewRequest(http.MethodGet, base+target, nil)
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("X-Fragment", "1")
	resp, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}
	if resp.Header.Get("X-Fragment") != "" {
		html = string(b)
		if resp.Header.Get("Vary") == "" || strings.Contains(html, "<html") {
			t.Errorf("%s: the fragment has no Vary, or is a document", target)
		}
	}
	return resp.StatusCode, resp.Request.URL.RequestURI(), html
}

// await asks for a page until it says something.
func await(t *testing.T, h http.Handler, target, says string) string {
	t.Helper()
	return awaitPage(t, h, target, "says "+strconv.Quote(says), func(page string) bool { return strings.Contains(text(page), says) })
}

// awaitFinal returns a page once it no longer asks to be loaded again, which it does while any of its searches runs.
func awaitFinal(t *testing.T, h http.Handler, target string) string {
	t.Helper()
	return awaitPage(t, h, target, "stops polling", func(page string) bool { return !has(page, "[data-again]") })
}

func awaitPage(t *testing.T, h http.Handler, target, goal string, isReached func(page string) bool) string {
	t.Helper()
	for deadline := time.Now().Add(30 * time.Second); ; {
		page := body(t, get(h, target))
		if isReached(page) {
			return page
		}
		if time.Now().After(deadline) {
			t.Fatalf("%s never %s; it says %s", target, goal, text(page))
		}
		time.Sleep(time.Millisecond) // the search needs the processor
	}
}

// wantStatus reports an HTTP status other than want. what names the request.
func wantStatus(t *testing.T, what string, got, want int) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got status %d, want %d", what, got, want)
	}
}

// wantText reports each of the parts that got lacks. what names got in the message.
func wantText(t *testing.T, what, got string, parts ...string) {
	t.Helper()
	unescaped := html.UnescapeString(got)
	for _, part := range parts {
		if !strings.Contains(unescaped, part) {
			t.Errorf("%s lacks %q; its text begins %.600q", what, part, text(got))
		}
	}
}

// wantNoText reports each of the parts that got contains, with the text around it.
func wantNoText(t *testing.T, what, got string, parts ...string) {
	t.Helper()
	got = html.UnescapeString(got)
	for _, part := range parts {
		if at := strings.Index(got, part); at >= 0 {
			around := got[max(0, at-80):min(len(got), at+len(part)+80)]
			t.Errorf("%s should not contain %q, but has %q", what, part, around)
		}
	}
}

func size(t *testing.T, file string) int64 {
	t.Helper()
	info, err := os.Stat(file)
	if err != nil {
		t.Fatal(err)
	}
	return info.Size()
}
