package web_test

import (
	"encoding/json"
	"html"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
)

// accepting asks for an address with what a client accepts.
func accepting(h http.Handler, target, accept string) *http.Response {
	r := httptest.NewRequest(http.MethodGet, target, nil)
	r.Header.Set("Accept", accept)
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	return w.Result()
}

// TestJSON: who asks the address of a step for JSON gets the run, and what is wrong as
// one sentence; a browser gets a page. That it is what the command line prints, a test
// of that holds.
func TestJSON(t *testing.T) {
	h := reading()
	for _, c := range []struct {
		target, accept string
		status         int
		json           bool
		says           string
	}{
		{"/s/hdds-17458?k=15&p=report", "application/json", 200, true, `"digest":"`},
		{"/s/hdds-17458?p=report&k=15", "application/json, text/html;q=0.5", 200, true, `"scenario":"hdds-17458"`},
		{"/s/hdds-17458?k=15&p=report", "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8", 200, false, `data-step="15"`},
		{"/s/hdds-17458?k=15&p=report", "text/html, application/json;q=0.9", 200, false, `data-step="15"`},
		{"/s/hdds-17458?k=15&p=report", "application/json;q=0", 200, false, `data-step="15"`},
		{"/s/hdds-17458?k=99", "application/json", 400, true, `{"error":"k is the number of a step, from 0 to 0, not \"99\"."}`},
		{"/s/hdds-17458/export?format=json&p=reprot", "application/json", 400, true, `reprot`},
		{"/s/hdds-17458/export?format=json&p=reprot", "text/html", 400, false, `reprot`},
		{"/s/hdds-1/export?format=json", "application/json", 404, true, `{"error":"There is no report`},
		{"/s/hdds-1", "application/json", 404, true, `{"error":"There is no report \"hdds-1\"`},
		{"/s/hdds-17458?e=a1.q9", "application/json", 400, true, `{"error":"The run has an unknown event`},
	} {
		r := accepting(h, c.target, c.accept)
		b := body(t, r)
		if is := r.Header.Get("Content-Type") == "application/json"; r.StatusCode != c.status || is != c.json || !strings.Contains(b, c.says) || !strings.Contains(strings.Join(r.Header.Values("Vary"), ","), "Accept") {
			t.Errorf("%s, %s: %d, JSON %v, %v, want %d, JSON %v and %s in %.200s", c.target, c.accept, r.StatusCode, is, r.Header.Values("Vary"), c.status, c.json, c.says, b)
		}
		if c.json && (!json.Valid([]byte(b)) || strings.Count(b, "\n") != 1) {
			t.Errorf("%s is not a line of JSON: %.200s", c.target, b)
		}
	}
}

// TestCanonical: a page that is shown with what others added to its address names its
// own.
func TestCanonical(t *testing.T) {
	h := serve(t, "http://viz.example.org/class/")
	page := body(t, get(h, "/class/s/hdds-17458?k=3&p=report&fbclid=x"))
	if !strings.Contains(page, `<link rel="canonical" href="/class/s/hdds-17458?k=3&p=report">`) {
		t.Errorf("no canonical link in %.900s", page)
	}
	if page := body(t, get(h, "/class/s/hdds-17458?k=3&p=report")); strings.Contains(page, "canonical") {
		t.Error("a page under its own address names another")
	}
}

// TestDigestOfTwoRuns: what a link of two runs says of the state covers both. It opens
// without a word, whichever run is shown; another second run behind the same digest is
// another state, and said.
func TestDigestOfTwoRuns(t *testing.T) {
	h := reading()
	const other = "was made for another state"
	shared := regexp.MustCompile(`value="http://[^/"]+(/s/[^"]+)"`)
	for _, look := range []string{"", "&x=a", "&x=b"} {
		from := "/s/hdds-17458?k=15&w=patched&p=report" + look
		found := shared.FindStringSubmatch(body(t, get(h, from)))
		if found == nil {
			t.Fatalf("%s has no link to share", from)
		}
		link := html.UnescapeString(found[1])
		if strings.Contains(body(t, get(h, link)), other) {
			t.Errorf("the page says of its own link that it %s: %s", other, link)
		}
		swapped := strings.Replace(link, "w=patched", "w=shipped", 1)
		if !strings.Contains(body(t, get(h, swapped)), other) {
			t.Errorf("nobody hears that the second run is another: %s", swapped)
		}
	}
}

// An ordinary answer has a heading and links, so it stays a page. Only an error becomes JSON.
func TestShortenAnswersWithItsPage(t *testing.T) {
	site := serve(t, "")
	for link, want := range map[string]string{
		"/s/hdds-17458/shorten?p=reverse-again": "Show the shorter run",
		"/s/hdds-17458/shorten?p=report":        "There is no shorter counterexample",
	} {
		answer := accepting(site, link, "application/json")
		if answer.StatusCode != http.StatusOK {
			t.Errorf("%s has the status %d, want %d", link, answer.StatusCode, http.StatusOK)
		}
		if got := body(t, answer); !strings.Contains(got, want) {
			t.Errorf("%s answers %.200s, want a page that says %q", link, got, want)
		}
	}
}
