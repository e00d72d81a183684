//go:build long

package integration

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestEscapedPathsAreDecoded(t *testing.T) {
	h := serve(t, "http://viz.example.org/class/")
	for target, want := range map[string]int{
		"/class/s/hdds%2D17458/match": http.StatusOK,
		"/s/hdds%2d17458/m%61tch":     http.StatusOK,
		"/class/s/hdds%2D17458":       http.StatusFound, // to its usual spelling
	} {
		if got := get(h, target).StatusCode; got != want {
			t.Errorf("%s answers %d, want %d", target, got, want)
		}
	}
}

func TestWrongMethodListsTheAllowedOnes(t *testing.T) {
	h := reading()
	for _, c := range []struct{ method, target, allow string }{
		{http.MethodPost, "/s/hdds-17458", "GET, HEAD"},
		{http.MethodGet, "/s/hdds-17458/draft", "POST"},
		{http.MethodPut, "/s/hdds-17458/match", "GET, HEAD, POST"},
	} {
		w := httptest.NewRecorder()
		h.ServeHTTP(w, httptest.NewRequest(c.method, c.target, nil))
		advisesLink := strings.Contains(w.Body.String(), "as a link")
		if allow := w.Header().Get("Allow"); w.Code != http.StatusMethodNotAllowed || allow != c.allow || advisesLink != (c.allow != "POST") {
			t.Errorf("%s %s: status %d, Allow %q, advises a link: %t; want 405, %q, %t",
				c.method, c.target, w.Code, allow, advisesLink, c.allow, c.allow != "POST")
		}
	}
}
