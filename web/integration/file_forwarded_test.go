//go:build long

package integration

//lint:file-ignore SA1019 the module that web/internal/live uses, and says why

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"nhooyr.io/websocket"

	"interleave/web"
)

// startPrivate returns a server that takes files only locally, and the path of a file that it has.
func startPrivate(t *testing.T) (site *web.Site, file string) {
	t.Helper()
	_, kept, _ := keeping(t, "")
	site = start(t, web.Config{Scenarios: listed()[:1], Store: kept, Uploads: web.UploadsLocalOnly})
	return site, give(t, site, "http://localhost/import", "", "", trace(t, "commit-shipped.out")).Header.Get("Location")
}

// through returns a handler that changes each request as a proxy does.
func through(h http.Handler, change func(*http.Request)) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		change(r)
		h.ServeHTTP(w, r)
	})
}

func addingHeader(name, value string) func(*http.Request) {
	return func(r *http.Request) { r.Header.Set(name, value) }
}

func TestForwardedRequestsGetNoFiles(t *testing.T) {
	site, file := startPrivate(t)
	content := trace(t, "commit-shipped.out")
	for name, change := range map[string]func(*http.Request){
		"Forwarded":         addingHeader("Forwarded", "for=192.0.2.7"),
		"X-Forwarded-For":   addingHeader("X-Forwarded-For", "127.0.0.1"),
		"X-Forwarded-Host":  addingHeader("X-Forwarded-Host", "viz.example"),
		"X-Forwarded-Proto": addingHeader("X-Forwarded-Proto", "https"),
		"X-Real-IP":         addingHeader("X-Real-IP", "192.0.2.7"),
		"Via":               addingHeader("Via", "1.1 Caddy"),
		"nginx's HTTP/1.0":  func(r *http.Request) { r.ProtoMinor = 0 },
	} {
		h := through(site, change)
		const base = "http://localhost"
		escapedID := strings.Replace(file, "file-", "file%2D", 1)
		for what, r := range map[string]*http.Response{
			"the form":        give(t, h, base+"/import", "", "", content),
			"/files":          give(t, h, base+"/files", "", "", content),
			"the page":        get(h, base+file),
			"the export":      get(h, base+file+"/export"),
			"a pasted link":   get(h, base+"/open?link="+url.QueryEscape(file)),
			"an escaped link": get(h, base+"/open?link="+url.QueryEscape(escapedID)),
			"an escaped ID":   get(h, base+escapedID),
			"a class":         post(h, base+"/room", url.Values{"link": {file}}),
		} {
			wantStatus(t, what+" with "+name, r.StatusCode, http.StatusForbidden)
		}
		wantStatus(t, "a report with "+name, get(h, base+shownFirst).StatusCode, http.StatusOK)
	}
}

// serveBothWays serves a site on two ports, of which the second is forwarded. A visitor's cookies count for both.
func serveBothWays(t *testing.T, site http.Handler) (direct, forwarded string) {
	first := httptest.NewServer(site)
	t.Cleanup(first.Close)
	second := httptest.NewServer(through(site, addingHeader("X-Forwarded-For", "192.0.2.7")))
	t.Cleanup(second.Close)
	return first.URL, second.URL
}

func TestForwardedSocketGetsNoFiles(t *testing.T) {
	site, file := startPrivate(t)
	direct, forwarded := serveBothWays(t, site)
	for base, want := range map[string]int{direct: http.StatusOK, forwarded: http.StatusForbidden} {
		socket, _, err := websocket.Dial(t.Context(), base+"/ws", nil)
		if err != nil {
			t.Fatal(err)
		}
		defer socket.CloseNow()
		socket.SetReadLimit(-1)
		wantStatus(t, "the file on the socket of "+base, askSocket(t, socket, file), want)
	}
}

func TestForwardedVisitorOfClassGetsNoFiles(t *testing.T) {
	site, file := startPrivate(t)
	direct, forwarded := serveBothWays(t, site)
	teacher := newVisitor(t, forwarded)
	_, classroom, _ := teacher.opens("/room", url.Values{"link": {shownFirst}})
	student := newVisitor(t, forwarded).enters(classroom)
	step := func(socket *websocket.Conn, seen int, to string) (revision int) {
		says(t, socket, fmt.Sprintf(`{"seen":%d,"step":%q}`, seen, to))
		revision, _, _ = hears(t, socket)
		return revision
	}
	if revision := step(teacher.enters(classroom), 1, file); revision != 1 {
		t.Fatalf("a forwarded teacher has moved the class to a file: the revision is %d, want 1", revision)
	}

	teacher.base = direct
	local := teacher.enters(classroom)
	if revision := step(local, 1, file); revision != 2 {
		t.Fatalf("a local teacher cannot show a file: the revision is %d, want 2", revision)
	}
	step(local, 2, shownFirst)
	if _, at, _ := hears(t, student); strings.HasPrefix(at, file) {
		t.Errorf("a forwarded student got %s, want only the report's step", at)
	}
}

// askSocket returns the status of a socket's answer for a URL.
func askSocket(t *testing.T, socket *websocket.Conn, target string) int {
	t.Helper()
	if err := socket.Write(t.Context(), websocket.MessageText, fmt.Appendf(nil, `{"id":1,"url":%q}`, target)); err != nil {
		t.Fatal(err)
	}
	_, answer, err := socket.Read(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	var head struct{ Status int }
	if err := json.NewDecoder(bytes.NewReader(answer)).Decode(&head); err != nil {
		t.Fatal(err)
	}
	return head.Status
}
