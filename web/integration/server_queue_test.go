//go:build long

package integration

import (
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"testing"
	"testing/synctest"

	"interleave/engine"
	"interleave/scenarios/hdds17458"
	"interleave/web"
)

// TestOneSlotForEachVisitor checks what a visitor gets whose slot is taken, and that its neighbour
// behind the same proxy does not notice.
func TestOneSlotForEachVisitor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const busy, other, query = "192.0.2.1", "192.0.2.2", "?e=a2.a2.a1"
		h := start(t, web.Config{
			Scenarios: []*engine.Scenario{hdds17458.Scenario()},
			Proxies:   []netip.Prefix{netip.MustParsePrefix("10.0.0.0/8")},
		})
		holdSearchSlot(t, h, busy)
		ask := func(visitor, path, accept string) *httptest.ResponseRecorder {
			r := httptest.NewRequest(http.MethodGet, "/s/hdds-17458"+path+query, nil)
			w := httptest.NewRecorder()
			r.RemoteAddr = "10.0.0.2:4711"
			r.Header.Set("X-Forwarded-For", visitor)
			r.Header.Set("Accept", accept)
			h.ServeHTTP(w, r)
			return w
		}
		isPending := func(visitor string) bool {
			return strings.Contains(ask(visitor, "", "text/html").Body.String(), "data-pending")
		}
		if !isPending(busy) {
			t.Error("the page of the busy visitor has searched")
		}
		socket := &http.Request{RemoteAddr: busy + ":0"}
		for what, status := range map[string]int{
			"JSON":               ask(busy, "", "application/json").Code,
			"/ending":            ask(busy, "/ending", "*/*").Code,
			"/ending, by socket": socketAnswer(h, socket, "/s/hdds-17458/ending"+query).Status,
		} {
			if status != http.StatusServiceUnavailable {
				t.Errorf("%s answers %d when its wait is over, want 503", what, status)
			}
		}
		if isPending(other) || isPending(busy) {
			t.Error("the neighbour's page has not searched, or its result is not shared")
		}
		var metrics strings.Builder
		h.WriteMetrics(&metrics)
		wantText(t, "the metrics page", metrics.String(), "\nviz_page_searches_running 1\n")
		wantNoText(t, "the metrics page", metrics.String(), "\nviz_page_searches_total 0\n")
	})
}

// TestPendingPictureIsNotCached asks for a picture while the visitor's slot is taken, and again
// from another address.
func TestPendingPictureIsNotCached(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const busy, other = "192.0.2.1", "192.0.2.2"
		h := start(t, web.Config{Scenarios: []*engine.Scenario{hdds17458.Scenario()}})
		holdSearchSlot(t, h, busy)
		for _, c := range []struct{ visitor, want string }{{busy, "no-store"}, {other, "public, max-age=86400"}} {
			r := httptest.NewRequest(http.MethodGet, "/s/hdds-17458/picture.png?e=a2.a2.a1", nil)
			w := httptest.NewRecorder()
			r.RemoteAddr = c.visitor + ":4711"
			h.ServeHTTP(w, r)
			if got := w.Header().Get("Cache-Control"); w.Code != http.StatusOK || got != c.want {
				t.Errorf("%s gets %d with %q, want %q", c.visitor, w.Code, got, c.want)
			}
		}
	})
}

func TestScriptIsNotRedirectedFromEnding(t *testing.T) {
	r := httptest.NewRequest(http.MethodGet, "/s/hdds-17458/ending?e=a1", nil)
	w := httptest.NewRecorder()
	r.Header.Set("Prefer", "return=minimal")
	reading().ServeHTTP(w, r)
	if w.Code != http.StatusOK || w.Body.Len() > 0 {
		t.Errorf("got %d and %.100q, want 200 and an empty body", w.Code, w.Body)
	}
}
