package web_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
)

// TestVotePageHasNoHint compares the page of a vote with that of its step, along the run of each
// report. Both must offer the same events under the same numbers, since a vote is a number.
func TestVotePageHasNoHint(t *testing.T) { testVotePageHasNoHint(t, listed()[:1]) }

func testVotePageHasNoHint(t *testing.T, cases []*engine.Scenario) {
	t.Parallel()
	const hints = `(data-outlook|data-outcome|class="run-outcome"|class="run-now"|data-tone="[a-z]|data-tail|data-way-ahead|id="upcoming"|data-pending|data-ahead|data-plays-to|data-preview="\[[^\]]|id="why"|id="mark-|class="(?:btn )?event[^"]* (?:planned|harms|towards|example|prevents))`
	const events = `data-event="([^"]+)"[^>]* data-number=`
	h := serve(t, "")
	for _, s := range cases {
		for _, query := range []string{"?k=0&p=report", "?k=6&p=report", "?k=6&w=patched&p=report", "?a=1&w=patched&p=report"} {
			step := get(h, "/s/"+s.ID+query) // first, so that the results of its searches are known
			if step.StatusCode == http.StatusFound {
				step = get(h, step.Header.Get("Location"))
			}
			answer := get(h, "/s/"+s.ID+"/vote"+query)
			vote := body(t, answer)
			if told := captures(vote, hints); answer.StatusCode != http.StatusOK || told != nil {
				t.Errorf("%s%s answers %d, and has %q; want 200 and no hints", s.ID, query, answer.StatusCode, told)
			}
			for _, tag := range captures(vote, `(<a [^>]*data-event=[^>]*>)`) {
				if !strings.Contains(tag, "/vote?") && !strings.HasPrefix(query, "?a=") { // two tails have no common next step
					t.Errorf("%s%s: an event leaves the vote: %s", s.ID, query, tag)
				}
			}
			page := body(t, step)
			got := captures(vote, events)
			if want := captures(page, events); !slices.Equal(got, want) {
				t.Errorf("the vote on %s%s offers %q, want the events of its step, %q", s.ID, query, got, want)
			}
			if captures(page, hints) == nil {
				t.Errorf("the step %s%s has no hints, so their absence from the vote shows nothing", s.ID, query)
			}
			if query == "?k=0&p=report" && got == nil {
				t.Errorf("the vote on %s%s offers no events, want at least one", s.ID, query)
			}
		}
	}
}
