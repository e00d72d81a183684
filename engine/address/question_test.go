package address_test

import (
	"net/url"
	"strings"
	"testing"

	"interleave/engine/address"
)

// A typed question has one canonical spelling in a link, which parses back to the same question.
func TestQuestion(t *testing.T) {
	for typed, want := range map[string]string{
		"om1/bucket-cache/b=present om2/bucket/b≠absent": "q=om1.bucket--cache.b-is-present-and-om2.bucket.b-not-absent",
		"bucket/b differs":          "q=bucket.b-and-differs",
		`a/b="ä 50%.1 -x- //"`:      "q=a.b-is--x22--xc3a4--and-50-x25--x2e-1-and---x---and-..-x22-",
		"om1":                       "q=om1",
		"a-b":                       "q=a--b",
		"a-is b":                    "q=a--is-and-b",
		"  om1/state=UP  \n and  x": "q=om1.state-is-UP-and-and-and-x",
	} {
		a, err := address.Parse(all, "/s/hdds-17458", url.Values{"q": {typed}}.Encode())
		if err != nil {
			t.Fatal(err)
		}
		if got := a.Query(); got != want {
			t.Errorf("%q is written as\n%s, want\n%s", typed, got, want)
		}
		again, err := address.Parse(all, "/s/hdds-17458", a.Query())
		if err != nil {
			t.Errorf("parsing %s failed: %v", a.Query(), err)
			continue
		}
		if again.Question != a.Question {
			t.Errorf("%s is read as %q, want %q, from which it was written", a.Query(), again.Question, a.Question)
		}
		if words := strings.Join(strings.Fields(typed), " "); again.Question != words {
			t.Errorf("%s is read as %q, want the typed words %q", a.Query(), again.Question, words)
		}
	}
	for query, want := range map[string]string{
		"p=report&q=om1&f=5":      "p=report&q=om1&f=5",
		"p=report&q=om1&f=0":      "p=report&q=om1",
		"p=report&f=5":            "p=report",
		"e=a1&q=om1&f=2":          "f is the step from which on the question is asked, from 0 to 1 here, not \"2\".",
		"e=a1.a1.no.a1&q=om1&f=4": "e=a1.a1&q=om1&f=2",
	} {
		a, err := address.Parse(all, "/s/hdds-17458", query)
		got := a.Query()
		if err != nil {
			got = err.Error()
		}
		if got != want {
			t.Errorf("%s is read as %s, want %s", query, got, want)
		}
	}
	if a, _ := address.Parse(all, "/s/hdds-17458", "p=report&k=3&q=om1&f=5"); a.Truncated().AskFrom != 0 {
		t.Error("a question is asked from a step that the run does not have")
	}
	if _, err := address.Parse(all, "/s/hdds-17458", "q="+strings.Repeat("a", address.MaxQuestion+1)); err == nil {
		t.Error("a question of any length is read")
	}
}
