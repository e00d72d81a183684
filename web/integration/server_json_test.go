//go:build long

package integration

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

// A step's URL answers with JSON if the client prefers JSON, errors included. A browser gets a page.
// Another test checks that the JSON is what the command line prints.
func TestJSON(t *testing.T) {
	h := reading()
	for _, c := range []struct {
		target, accept string
		status         int
		json           bool
		says           string
	}{
		{target: "/s/hdds-17458?k=15&p=report", accept: "application/json", status: 200, json: true, says: `"digest":"`},
		{
			target: "/s/hdds-17458?p=report&k=15",
			accept: "application/json, text/html;q=0.5",
			status: 200,
			json:   true,
			says:   `"scenario":"hdds-17458"`,
		},
		{
			target: "/s/hdds-17458?k=15&p=report",
			accept: "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8",
			status: 200,
			json:   false,
			says:   `data-step="15"`,
		},
		{
			target: "/s/hdds-17458?k=15&p=report",
			accept: "text/html, application/json;q=0.9",
			status: 200,
			json:   false,
			says:   `data-step="15"`,
		},
		{
			target: "/s/hdds-17458?k=15&p=report",
			accept: "application/json;q=0",
			status: 200,
			json:   false,
			says:   `data-step="15"`,
		},
		{
			target: "/s/hdds-17458?k=99",
			accept: "application/json",
			status: 400,
			json:   true,
			says:   `{"error":"k is the number of a step, from 0 to 0, not \"99\"."}`,
		},
		{
			target: "/s/hdds-17458/export?format=json&p=reprot",
			accept: "application/json",
			status: 400,
			json:   true,
			says:   `reprot`,
		},
		{target: "/s/hdds-17458/export?format=json&p=reprot", accept: "text/html", status: 400, json: false, says: `reprot`},
		{
			target: "/s/hdds-1/export?format=json",
			accept: "application/json",
			status: 404,
			json:   true,
			says:   `{"error":"There is no report`,
		},
		{
			target: "/s/hdds-1",
			accept: "application/json",
			status: 404,
			json:   true,
			says:   `{"error":"There is no report \"hdds-1\"`,
		},
		{
			target: "/s/hdds-17458?e=a1.q9",
			accept: "application/json",
			status: 400,
			json:   true,
			says:   `{"error":"The run has an unknown event`,
		},
	} {
		r := accepting(h, c.target, c.accept)
		b := body(t, r)
		what := c.target + " with Accept: " + c.accept
		wantStatus(t, what, r.StatusCode, c.status)
		if isJSON := r.Header.Get("Content-Type") == "application/json"; isJSON != c.json {
			t.Errorf("%s answers with JSON: %t, want %t", what, isJSON, c.json)
		}
		wantText(t, "the answer to "+what, b, c.says)
		wantText(t, "the Vary header of "+what, strings.Join(r.Header.Values("Vary"), ","), "Accept")
		if c.json && (!json.Valid([]byte(b)) || strings.Count(b, "\n") != 1) {
			t.Errorf("%s is not a line of JSON: %.200s", c.target, b)
		}
	}
}

// A page names its canonical URL only if another program has added a parameter to the link.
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

// The digest in a link to a comparison covers both runs. The link opens without a warning, whichever
// run is shown. With a different second run, the page warns that the link was made for another state.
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
			t.Errorf("%s has another second run, but its page does not say %q", swapped, other)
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
