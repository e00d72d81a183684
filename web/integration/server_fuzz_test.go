//go:build long

package integration

//lint:file-ignore SA1019 the module that web/internal/live uses, and says why

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"strings"
	"testing"
	"time"

	"nhooyr.io/websocket"

	"interleave/web"
)

// Whatever URL and headers a visitor sends, the answer shows them only as text and does not
// redirect to another site.
func FuzzVisitor(f *testing.F) {
	h := start(f, web.Config{Scenarios: listed()[:1], Proxies: []netip.Prefix{netip.MustParsePrefix("192.0.2.0/24")}})
	for _, seed := range [][4]string{
		{"/s/hdds-17458?e=a1", "presenter=x; follower=y", "192.0.2.1, 10.0.0.1", "application/json;q=0.5, text/html"},
		{"/room/abcdefgh", `follower="` + markup + `"`, "::1, [::1]:80, <b>", "*/*;q=x"},
		{"/s/HDDS-17458%3fe=a1&amp;k=0", "=;;", ",,", ""},
		{"//example.org%3f", "", "", ""},
		{"/open?link=//example.org/s/hdds-17458", "", "", ""},
	} {
		f.Add(seed[0], seed[1], seed[2], seed[3])
	}
	f.Fuzz(func(t *testing.T, target, cookies, forwarded, accept string) {
		u, err := url.ParseRequestURI(target)
		if err != nil || u.Host != "" && !strings.HasPrefix(target, "//") || strings.HasPrefix(u.Path, "/static/") {
			return // net/http refuses it, or it is a file
		}
		const patience = 20 * time.Millisecond // of who asks how far a violation is
		ctx, hangUp := context.WithTimeout(t.Context(), patience)
		defer hangUp()
		r := httptest.NewRequestWithContext(ctx, http.MethodGet, "/", nil)
		r.URL = u
		r.RequestURI = target
		r.Header = http.Header{"Cookie": {cookies}, "X-Forwarded-For": {forwarded}, "Accept": {accept}}
		w := httptest.NewRecorder()
		h.ServeHTTP(w, r)
		textOnly(t, target, w.Result())
	})
}

// Any message on a presenter's socket is answered, or refused with an explanation of the format.
// The classroom keeps working afterwards.
func FuzzMessage(f *testing.F) {
	h, _, _ := keeping(f, "")
	server := httptest.NewServer(h)
	f.Cleanup(server.Close)
	made := post(h, "/room", url.Values{"link": {shownFirst}})
	classroom := server.URL + made.Header.Get("Location") + "/ws"
	presenter := http.Header{"Cookie": {made.Cookies()[0].String()}}
	for _, seed := range []string{
		`{"id":1,"url":"/s/hdds-17458"}`,
		`{"room":{"seen":1,"step":"` + shownNext + `"}}`,
		`{"room":{"seen":1,"vote":2}}`,
		`{"room":[]}`,
		`{"room":{"step":"//x"}}`,
		`{"id":1e9,"url":"/ws","room":null}`,
		`{"room":{"seen":-1,"vote":-9223372036854775808}}`,
		"[",
		"",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, said string) {
		c, _, err := websocket.Dial(t.Context(), classroom, &websocket.DialOptions{HTTPHeader: presenter})
		if err != nil {
			t.Fatalf("the classroom takes no more: %v", err)
		}
		defer c.CloseNow()
		c.SetReadLimit(-1)
		for _, text := range []string{said, `{"id":77,"url":"/s/hdds-17458"}`} {
			if err := c.Write(t.Context(), websocket.MessageText, []byte(text)); err != nil {
				return // hung up on meanwhile
			}
		}
		for {
			_, b, err := c.Read(t.Context())
			if code := websocket.CloseStatus(err); code == websocket.StatusUnsupportedData || code == websocket.StatusMessageTooBig {
				return
			} else if err != nil {
				t.Fatalf("%q ends the socket with %v", said, err)
			}
			first, _, _ := strings.Cut(string(b), "\n")
			var head struct{ ID, Status int }
			if err := json.Unmarshal([]byte(first), &head); err != nil {
				t.Fatalf("%q is answered with %.80q, want a line of JSON", said, first)
			}
			if head.ID == 77 && head.Status == http.StatusOK {
				return
			}
		}
	})
}
