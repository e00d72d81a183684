//go:build long

package integration

//lint:file-ignore SA1019 the module that web/internal/live uses, and says why

import (
	"encoding/base64"
	"image/png"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/netip"
	"net/url"
	"strings"
	"testing"

	qr "github.com/piglig/go-qr"
	"nhooyr.io/websocket"

	"interleave/web"
)

// browser says where its pages come from, as browsers do.
type browser struct {
	http.RoundTripper
	origin string
}

func (b browser) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header.Set("Origin", b.origin)
	return b.RoundTripper.RoundTrip(r)
}

// behindTLS is a site under a path of a host that others reach by https alone. The proxy
// passes the path and the host on as they came, or neither, as proxies do by default.
func behindTLS(t *testing.T, asCame bool) (visitor, stranger *visitor) {
	t.Helper()
	const prefix = "/class/viz"
	_, kept, _ := keeping(t, "")
	var site *httptest.Server
	proxy := httptest.NewUnstartedServer(&httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
		if !strings.HasPrefix(r.In.URL.Path, prefix+"/") {
			t.Errorf("a request leaves the path: %s", r.In.URL)
		}
		to, _ := url.Parse(site.URL)
		r.SetURL(to)
		r.SetXForwarded()
		if asCame {
			r.Out.Host = r.In.Host
		} else {
			r.Out.URL.Path = strings.TrimPrefix(r.In.URL.Path, prefix)
		}
	}})
	public := "https://" + proxy.Listener.Addr().String()
	base, err := url.Parse(public + prefix + "/")
	if err != nil {
		t.Fatal(err)
	}
	h := start(t, web.Config{Scenarios: listed()[:1], Store: kept, Base: base, Proxies: []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}})
	site = httptest.NewServer(h)
	t.Cleanup(site.Close)
	proxy.StartTLS()
	t.Cleanup(proxy.Close)
	visitor = newVisitor(t, public)
	stranger = newVisitor(t, public)
	visitor.http.Transport = browser{proxy.Client().Transport, public}
	stranger.http.Transport = browser{proxy.Client().Transport, "https://evil.example"}
	return visitor, stranger
}

// Behind a TLS proxy with a base path, pages, sockets, short links, classrooms, QR codes and exports work
// and use the public address. Forms and sockets from other sites are refused.
func TestBehindTLS(t *testing.T) {
	for name, asCame := range map[string]bool{"path and host as they came": true, "neither": false} {
		t.Run(name, func(t *testing.T) {
			v, stranger := behindTLS(t, asCame)
			if status, at, _ := v.opens("/class/viz/s/hdds-17458?p=report&k=5", nil); status != http.StatusOK || at != "/class/viz/s/hdds-17458" {
				t.Errorf("another spelling leads to %s, which answers %d; want /class/viz/s/hdds-17458 and 200", at, status)
			}
			status, at, page := v.opens("/class/viz/l", url.Values{"link": {shownFirst}})
			short := v.base + strings.TrimSuffix(at, "/made")
			if status != http.StatusOK || !strings.Contains(page, `value="`+short+`"`) {
				t.Errorf("the short link is not %s, the answer is %d", short, status)
			}
			if _, at, _ := v.opens(strings.TrimPrefix(short, v.base), nil); at != "/class/viz/s/hdds-17458" {
				t.Errorf("the short link leads to %s, want /class/viz/s/hdds-17458", at)
			}
			if _, _, text := v.opens("/class/viz/s/hdds-17458/export?e=a1", nil); !strings.Contains(text, v.base+"/class/viz/s/hdds-17458?") {
				t.Errorf("the file has no address of the server: %.300s", text)
			}

			_, classroom, page := v.opens("/class/viz/room", url.Values{"link": {shownFirst}})
			picture, err := png.Decode(base64.NewDecoder(base64.StdEncoding, strings.NewReader(qrOf(page))))
			if err != nil {
				t.Fatal(err)
			}
			if read, err := qr.Decode(picture); err != nil || read != v.base+classroom {
				t.Errorf("the QR code says %q, %v; want %s", read, err, v.base+classroom)
			}
			socket := v.enters(classroom)
			other := v.enters(classroom)
			says(t, socket, `{"seen":1,"step":"/class/viz`+shownNext+`"}`)
			if revision, at, _ := hears(t, other); revision != 2 || at != "/class/viz"+shownNext {
				t.Errorf("the classroom shows revision %d, %s; want revision 2, /class/viz%s", revision, at, shownNext)
			}

			if status, _, _ := stranger.opens("/class/viz/room", url.Values{"link": {shownFirst}}); status != http.StatusForbidden {
				t.Errorf("a form of another site is answered with %d, want 403", status)
			}
			for _, socket := range []string{"/class/viz/ws", classroom + "/ws"} {
				_, r, err := websocket.Dial(t.Context(), v.base+socket, &websocket.DialOptions{HTTPClient: &stranger.http})
				if r == nil {
					t.Errorf("dialing %s from another site: %v, want a response with status 403", socket, err)
					continue
				}
				if err == nil || r.StatusCode != http.StatusForbidden {
					t.Errorf("dialing %s from another site: status %d, error %v; want status 403", socket, r.StatusCode, err)
				}
			}
		})
	}
}

// A socket accepts the origin of the public base URL, but no origin that only resembles it.
func TestPublicOrigin(t *testing.T) {
	for _, c := range []struct {
		base, origin string
		status       int
	}{
		{"https://viz.example.org/class/", "https://viz.example.org", 101},
		{"https://viz.example.org/class/", "https://viz.example.org.evil.example", 403},
		{"https://viz.example.org/class/", "https://vizxexample.org", 403},
		{"http://[2001:db8::1]:8080/", "http://[2001:db8::1]:8080", 101},
		{"http://[2001:db8::1]:8080/", "http://2:8080", 403}, // brackets are no pattern
	} {
		base, err := url.Parse(c.base)
		if err != nil {
			t.Fatal(err)
		}
		server := httptest.NewServer(start(t, web.Config{Base: base}))
		socket, r, err := websocket.Dial(t.Context(), server.URL+"/ws", &websocket.DialOptions{HTTPHeader: http.Header{"Origin": {c.origin}}})
		if err == nil {
			socket.CloseNow()
		}
		if r == nil || r.StatusCode != c.status {
			t.Errorf("with the base %s a page of %s gets %v, want %d", c.base, c.origin, r, c.status)
		}
		server.Close()
	}
}
