package web_test

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
)

// TestAsk: a question leads to a run that shows it, or to the same state with the answer.
func TestAsk(t *testing.T) {
	h := serve(t, "")
	for _, c := range []struct{ at, ask, leads, says string }{
		{"/s/hdds-17458?p=report&k=5&to=ask.5", "om1/answer/4=CONTAINS_SNAPSHOT om2/answer/4=OK", "&f=5", "Can om2 delete the bucket while om1 refuses to? Yes, 12 steps after step 5. No run is shorter."},
		{"/s/hdds-17458?p=report&k=14&to=ask.14", "om1/answer/4=CONTAINS_SNAPSHOT om2/answer/4=OK", "k=14&p=report", "Never from step 14 on: all 164 states checked."},
		{"/s/hdds-17458?e=a1&to=ask.99", "om2/applied=1", "e=a2&b=0.a1", "Yes, in 1 step."},
		{"/s/hdds-17458", "om1/answer/4=CONTAINS_SNAPSHOT om2/answer/4=OK", "e=", "Can om2 delete the bucket while om1 refuses to? Yes, in 15 steps. No run is shorter."},
		{"/s/hdds-17458?p=patched", "om1/answer/4=CONTAINS_SNAPSHOT", "p=patched", "The answer to the question as written: Never: all 7,396 states checked."},
		{"/s/hdds-17458", "om1/bucket/b!=delted", "q=", "Did you mean deleted? The answer to the question as written: Yes"},
		{"/s/hdds-17458?e=a1", "om1/aplied=1", "?e=a1&q=", "Did you mean om1/applied"},
		{"/s/hdds-16804", "d1/counter/success=1", "?q=", "d1/counter/success is a counter."},
		{"/s/hdds-17458?e=a1", "", "?e=a1", "Can this happen?"},
		{"/s/hdds-17458?e=a1&q=om1.applied-is-1", " ", "?e=a1", "Can this happen?"},
	} {
		at, query, _ := strings.Cut(c.at, "?")
		parts, err := url.ParseQuery(query)
		if err != nil {
			t.Fatal(err)
		}
		if !parts.Has("to") {
			parts.Set("to", "ask")
		}
		parts.Set("ask", c.ask)
		r := get(h, at+"/go?"+parts.Encode())
		leads := r.Header.Get("Location")
		if r.StatusCode != http.StatusFound || !strings.Contains(leads, c.leads) || strings.Contains(leads, "q=") != (strings.TrimSpace(c.ask) != "") {
			t.Errorf("%q leads to %d %s, want %s", c.ask, r.StatusCode, leads, c.leads)
		}
		await(t, h, leads, c.says)
	}
}

// TestAskRecorded: of a recorded run only its own order is known.
func TestAskRecorded(t *testing.T) {
	h := taking(t, nil)
	at := give(t, h, "/import", "", "", trace(t, "commit-shipped.out")).Header.Get("Location")
	for question, says := range map[string]string{
		"n1/state=prepared n2/state=working": "In step 1 of this run.",
		"n1/state=lost":                      "Not in this run. Other orders are not in this file.",
	} {
		r := get(h, at+"/go?to=ask&ask="+url.QueryEscape(question))
		if page := text(body(t, get(h, r.Header.Get("Location")))); !strings.Contains(page, says) {
			t.Errorf("%s does not say %q", r.Header.Get("Location"), says)
		}
	}
}

// Without JavaScript, a question is built from checkboxes. They offer what the ticket's run comes to, also
// in a run that is shorter or has left it.
func TestCheckboxesOfferTheValuesOfTheTicketsRun(t *testing.T) {
	offered := func(query string) []string {
		return captures(read(t, "/s/hdds-17458?"+query), `name="also" value="([^"]*)"`)
	}
	want := offered("p=report")
	if !slices.Contains(want, "om2/answer/4=CONTAINS_SNAPSHOT") {
		t.Fatalf("the ticket's run offers only %q", want)
	}
	for _, query := range []string{"e=a1", "e=a2" + strings.Repeat(".a2", 30)} {
		got := offered(query)
		if missing := slices.DeleteFunc(slices.Clone(want), func(value string) bool { return slices.Contains(got, value) }); len(missing) > 0 {
			t.Errorf("%s does not offer %q", query, missing)
		}
	}
}
