//go:build long

package integration

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"nhooyr.io/websocket"
)

//lint:file-ignore SA1019 the module that web/internal/live uses, and says why

// For any URL, the socket answers with the same bytes as a GET of the fragment.
func TestSocketIsGET(t *testing.T) {
	server := httptest.NewServer(reading())
	defer server.Close()
	c, _, err := websocket.Dial(t.Context(), server.URL+"/ws", nil)
	if err != nil {
		t.Fatal(err)
	}
	defer c.CloseNow()
	c.SetReadLimit(-1)
	for _, target := range []string{
		"/s/hdds-17458?e=a1.s1.a2&k=2",
		"/s/hdds-17458?m=3&d=0123&e=a1",
		"/s/hdds-17458?e=a1%2Es1",
		"/s/hdds-17458?e=a1&e=x",
		"/s/hdds-17458/go?to=k.0&e=a1.s1",
		"/s/hdds-17458?e=a1.nothing.a2",
		"/s/nothing",
		"/",
		"/s/hdds-16804/walk/6",
		"/s/hdds-17458/walk/om2-asked?answer=4b5a",
		"/s/hdds-17458?k=3&p=report&t=note",
		"/s/hdds-17579?k=9&w=patched&p=report",
	} {
		q, _ := json.Marshal(map[string]any{"id": 7, "url": target})
		if err := c.Write(t.Context(), websocket.MessageText, q); err != nil {
			t.Fatal(err)
		}
		_, b, err := c.Read(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		first, html, _ := strings.Cut(string(b), "\n")
		var head struct {
			ID     int
			URL    string
			Status int
		}
		if err := json.Unmarshal([]byte(first), &head); err != nil || head.ID != 7 {
			t.Fatalf("the answer to %s begins with %s, want JSON with the ID 7", target, first)
		}
		status, at, page := fragment(t, server.URL, target)
		if head.Status != status || head.URL != at {
			t.Errorf("%s: the socket says %d at %s, GET %d at %s; want the same", target, head.Status, head.URL, status, at)
		}
		if html != page {
			t.Errorf("%s: the socket answers %d bytes, GET %d: they differ", target, len(html), len(page))
		}
	}
}

// The socket answers any URL with a valid status, and never with an internal error.
func FuzzAddressOnSocket(f *testing.F) {
	seeds := []string{
		"/s/hdds-17458?e=a1",
		"",
		"//evil/s/hdds-17458",
		"/../../etc",
		"/s/%zz",
		"http://x/s/hdds-17458",
		"/ws",
		"/s/hdds-17458/go?to=k.1&e=a1",
		"\x00",
		"/s/hdds-17458?e=" + strings.Repeat("a1.", 3000),
	}
	for _, seed := range seeds {
		f.Add(seed)
	}
	site := reading()
	f.Fuzz(func(t *testing.T, target string) {
		a := socketAnswer(site, httptest.NewRequest(http.MethodGet, "/ws", nil), target)
		if a.Status < 200 || a.Status > 599 || a.Status == http.StatusInternalServerError {
			t.Errorf("%q is answered with %d, want a status from 200 to 599 other than 500", target, a.Status)
		}
		if a.HTML != nil && !strings.HasPrefix(string(a.HTML), `<div id="view"`) {
			t.Errorf("%q gives %.60q, want HTML that begins with the view", target, a.HTML)
		}
	})
}

// Each step has an announcement for screen readers, made of its headline and the line below it.
func TestAnnouncements(t *testing.T) {
	h := reading()
	for _, target := range []string{"/s/hdds-17458", "/s/hdds-17458?k=15&p=report", "/s/hdds-17458?e=f1", "/s/hdds-17458?p=naive"} {
		page := body(t, get(h, target))
		_, says, _ := strings.Cut(page, `data-say="`)
		says, _, _ = strings.Cut(says, `"`)
		if says == "" {
			t.Errorf("%s announces nothing", target)
		}
		if target == "/s/hdds-17458?k=15&p=report" && says != "Step 15 of 27. The replicas have diverged: om1 deleted the bucket, om2 refused. "+lineOf(page) {
			t.Errorf("%s announces %q, want the step, the headline and the line below it", target, says)
		}
	}
}
