//go:build long

package integration

import (
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
)

// TestVotePageHasNoHint compares the page of a vote with that of its step, along the run of each
// report. Both must offer the same events under the same numbers, since a vote is a number.
func TestVotePageHasNoHint(t *testing.T) { testVotePageHasNoHint(t, listed()[:1]) }

func testVotePageHasNoHint(t *testing.T, cases []*engine.Scenario) {
	t.Parallel()
	const hints = `(data-outlook|data-outcome|class="run-outcome"|class="run-now"|data-tone="[a-z]|data-tail|data-way-ahead|id="upcoming"|data-pending|data-ahead|data-answer|data-has-answer|data-effect|data-plays-to|data-preview="\[[^\]]|data-look=|data-topic=|id="mark-|class="(?:btn )?event[^"]* (?:planned|harms|towards|example|prevents))`
	const events = "[data-event][data-number]"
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
			shown, _ := strconv.Atoi(attributeOf(vote, "view", "data-step"))
			if steps := stepsOfStory(vote); len(steps) > 0 && slices.Max(steps) >= shown {
				t.Errorf("the story of the vote on %s%s has the steps %v, want only steps before %d", s.ID, query, steps, shown)
			}
			for _, link := range find(vote, "a[data-event]").each() {
				if !strings.Contains(link.attr("href"), "/vote?") && !strings.HasPrefix(query, "?a=") { // two tails have no common next step
					t.Errorf("%s%s: an event leaves the vote: %s", s.ID, query, link.markup())
				}
			}
			page := body(t, step)
			got := find(vote, events).attrs("data-event")
			if want := find(page, events).attrs("data-event"); !slices.Equal(got, want) {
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

// stepsOfStory returns the step of each row in the tab Story.
func stepsOfStory(page string) (steps []int) {
	for _, number := range find(page, "#why-panel b.num").texts() {
		step, _ := strconv.Atoi(number)
		steps = append(steps, step)
	}
	return steps
}

func TestStoryOfAVoteHasOnlyEarlierSteps(t *testing.T) {
	for query, want := range map[string][]int{
		"k=0&p=report":  nil,
		"k=11&p=report": {3, 7, 10},
		"k=14&p=report": {3, 7, 10, 11},
		"k=16&p=report": {3, 7, 10, 11, 14, 15},
	} {
		page := read(t, "/s/hdds-17458/vote?"+query)
		if diff := cmp.Diff(want, stepsOfStory(page)); diff != "" {
			t.Errorf("the steps in the story of %s differ (-want +got):\n%s", query, diff)
		}
		if story := mustFind(t, page, "#why-panel"); story.has("a") || strings.ContainsAny(story.markup(), "▲✕✓↺") {
			t.Errorf("the story of %s has a link or a mark: %s", query, story.markup())
		}
	}
}

// The caption of a failure tells the outcome, so a vote has the bare event instead.
func TestStoryOfAVoteTellsNoFailure(t *testing.T) {
	const caption = "om2 mistakes its delete marker"
	for link, want := range map[string]bool{
		"/s/hdds-17458/vote?k=15&p=report": false,
		"/s/hdds-17458?k=14&p=report":      true,
		"/s/hdds-17458/vote?k=16&p=report": false,
	} {
		story := mustFind(t, read(t, link), "#why-panel").text()
		if got := strings.Contains(story, caption); got != want {
			t.Errorf("the story of %s is %q; has the caption of the failure: %v, want %v", link, story, got, want)
		}
	}
}
