//go:build long

package integration

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
)

//check:race The server searches in the background.

// A question redirects to a run that reaches the state asked for. If there is no such run, it stays at
// the same state and shows the answer.
func TestAsk(t *testing.T) {
	h := serve(t, "")
	for _, c := range []struct{ at, ask, leads, says string }{
		{
			at:    "/s/hdds-17458?p=report&k=5&to=ask.5",
			ask:   "om1/answer/4=CONTAINS_SNAPSHOT om2/answer/4=OK",
			leads: "&f=5",
			says:  "Can om2 delete the bucket while om1 refuses to? Yes, 12 steps after step 5. No run is shorter.",
		},
		{
			at:    "/s/hdds-17458?p=report&k=14&to=ask.14",
			ask:   "om1/answer/4=CONTAINS_SNAPSHOT om2/answer/4=OK",
			leads: "k=14&p=report",
			says:  "Never from step 14 on: all 164 states checked.",
		},
		{at: "/s/hdds-17458?e=a1&to=ask.99", ask: "om2/applied=1", leads: "e=a2&b=0.a1", says: "Yes, in 1 step."},
		{
			at:    "/s/hdds-17458",
			ask:   "om1/answer/4=CONTAINS_SNAPSHOT om2/answer/4=OK",
			leads: "e=",
			says:  "Can om2 delete the bucket while om1 refuses to? Yes, in 15 steps. No run is shorter.",
		},
		{
			at:    "/s/hdds-17458?p=patched",
			ask:   "om1/answer/4=CONTAINS_SNAPSHOT",
			leads: "p=patched",
			says:  "The answer to the question as written: Never: all 7,396 states checked.",
		},
		{
			at:    "/s/hdds-17458",
			ask:   "om1/bucket/b!=delted",
			leads: "q=",
			says:  "Did you mean deleted? The answer to the question as written: Yes",
		},
		{at: "/s/hdds-17458?e=a1", ask: "om1/aplied=1", leads: "?e=a1&q=", says: "Did you mean om1/applied"},
		{at: "/s/hdds-16804", ask: "d1/counter/success=1", leads: "?q=", says: "d1/counter/success is a counter."},
		{at: "/s/hdds-17458?e=a1", ask: "", leads: "?e=a1", says: "Can this happen?"},
		{at: "/s/hdds-17458?e=a1&q=om1.applied-is-1", ask: " ", leads: "?e=a1", says: "Can this happen?"},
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
		if r.StatusCode != http.StatusFound || !strings.Contains(leads, c.leads) {
			t.Errorf("%q leads to %d %s, want a redirect with %s", c.ask, r.StatusCode, leads, c.leads)
		}
		isAsked := strings.TrimSpace(c.ask) != ""
		if got := strings.Contains(leads, "q="); got != isAsked {
			t.Errorf("%q leads to %s, which has a question: %t, want %t", c.ask, leads, got, isAsked)
		}
		await(t, h, leads, c.says)
	}
}

// A question about a recorded run is answered from that run alone, since the file has no other
// interleavings.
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
		return find(read(t, "/s/hdds-17458?"+query), "[name=also]").attrs("value")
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
