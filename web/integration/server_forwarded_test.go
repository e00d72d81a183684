//go:build long

package integration

import (
	"net/http"
	"net/http/httptest"
	"net/netip"
	"testing"

	"interleave/web"
)

// The rate limit tells visitors apart by X-Forwarded-For only as far as trusted proxies wrote it. What
// anybody else writes into the header is ignored.
func TestForwarded(t *testing.T) {
	_, kept, _ := keeping(t, "")
	const proxy, stranger = "10.0.0.2", "192.0.2.66"
	for _, c := range []struct {
		name          string
		from          string
		first, second string // X-Forwarded-For of who uses all there is, and of who comes next
		status        int    // that the next one gets
	}{
		{name: "two visitors behind the proxy", from: proxy, first: "192.0.2.1", second: "192.0.2.2", status: 400},
		{name: "one visitor", from: proxy, first: "192.0.2.1", second: "192.0.2.1", status: 429},
		{
			name:   "one who writes a header of its own",
			from:   proxy,
			first:  "192.0.2.5, 192.0.2.1",
			second: "192.0.2.6, 192.0.2.1",
			status: 429,
		},
		{name: "two proxies", from: proxy, first: "192.0.2.1, 10.0.0.3", second: "192.0.2.2, 10.0.0.3", status: 400},
		{name: "no proxy", from: stranger, first: "192.0.2.1", second: "192.0.2.2", status: 429},
		{name: "no header", from: proxy, first: "", second: "", status: 429},
		{name: "nonsense", from: proxy, first: "192.0.2.1, <b>", second: "192.0.2.2, <b>", status: 429},
	} {
		h := start(t, web.Config{Store: kept, Proxies: []netip.Prefix{netip.MustParsePrefix("10.0.0.0/8")}})
		store := func(forwarded string) int {
			r := httptest.NewRequest(http.MethodPost, "/l", nil) // without a link it is refused, and counts
			r.RemoteAddr = c.from + ":4711"
			if forwarded != "" {
				r.Header.Set("X-Forwarded-For", forwarded)
			}
			w := httptest.NewRecorder()
			h.ServeHTTP(w, r)
			return w.Code
		}
		const mostRequests = 1000 // far more than the rate limit allows at once
		for n := 1; store(c.first) != http.StatusTooManyRequests; n++ {
			if n == mostRequests {
				t.Fatalf("%s: none of %d requests was rate-limited, want status 429", c.name, n)
			}
		}
		if got := store(c.second); got != c.status {
			t.Errorf("%s: the next gets %d, want %d", c.name, got, c.status)
		}
	}
}
