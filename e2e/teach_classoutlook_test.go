//go:build browser

package e2e_test

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path"
	"sync/atomic"
	"testing"
)

// TestStudentsGetTheOutlook lets a teacher leave the run, so that each step needs a new search.
func TestStudentsGetTheOutlook(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, at(startSearching(t), "e=a2.a2.a1"))
	student := newTab(t, scriptOn)
	openLive(student, classroom)
	for _, step := range []string{"4", "5"} {
		teacher.click("#on-s2, #on-f2")
		student.wait(`#view[data-step="` + step + `"]:not([data-pending])`)
		want(t, "the student's endings", student.text(".ending"), teacher.text(".ending"))
	}
	const hasAskedForSearch = `performance.getEntries().some((e) => e.name.includes("/ending?"))`
	want(t, "whether the student has asked for a search", eval[bool](student, hasAskedForSearch), false)
}

// TestBusyServerIsAskedAgain refuses a page's requests for its searches until it says so.
func TestBusyServerIsAskedAgain(t *testing.T) {
	t.Parallel()
	server, err := url.Parse(startSearching(t))
	if err != nil {
		t.Fatal(err)
	}
	var isBusy atomic.Bool
	forward := httputil.NewSingleHostReverseProxy(server)
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if isBusy.Load() && path.Base(r.URL.Path) == "ending" {
			http.Error(w, "busy", http.StatusServiceUnavailable)
			return
		}
		forward.ServeHTTP(w, r)
	}))
	t.Cleanup(front.Close)
	tb := newTab(t, scriptOn)
	tb.allowConsole("503")
	openLive(tb, at(front.URL, "e=a2.a2.a1"))
	isBusy.Store(true)
	tb.hurries = true
	tb.click("#on-s2")
	awaitText(tb, "#status", "The server is busy.")
	isBusy.Store(false)
	tb.wait(`#view[data-step="4"]:not([data-pending])`)
	want(t, "what the page says then", tb.text("#status"), "")
}
