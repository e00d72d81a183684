//go:build long

package integration

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// TestAllSteps goes from the key events to all steps and back.
func TestAllSteps(t *testing.T) {
	for query, last := range map[string]int{
		"k=15&p=report":                     27,
		"v=om1.wait.om2.wait&k=15&p=report": 32, // with the tail
		"e=a1.a2.a1&k=1":                    3,  // a reader's run has none
	} {
		story := "/s/hdds-17458?" + query
		if link := hrefOf(read(t, story), "all-steps"); link != story+"&x=diagram" {
			t.Errorf("%s has all steps at %q, want %s&x=diagram", story, link, story)
		}
		var want []string
		for n := range last {
			want = append(want, fmt.Sprint(n+1))
		}
		panel := find(read(t, story+"&x=diagram"), "#why-panel")
		if got := panel.find("ol.all-steps > li > * > b").texts(); !slices.Equal(got, want) {
			t.Errorf("%s lists the steps %s, want 1 to %d", story, got, last)
		}
		if back := panel.find("#all-steps").attr("href"); back != story {
			t.Errorf("%s has its key events at %q, want %q", story, back, story)
		}
	}
}

func TestComparedRunsLeadToAllTheirSteps(t *testing.T) {
	pair := read(t, "/s/hdds-17458?k=15&w=patched&p=report")
	for id, want := range map[string]int{"all-steps-a": 27, "all-steps-b": 32} {
		link := hrefOf(pair, id)
		if link == "" {
			t.Fatalf("there is no link %s", id)
		}
		if got := len(find(read(t, link), "ol.all-steps > li")); got != want {
			t.Errorf("%s lists %d steps, want %d", link, got, want)
		}
	}
}

func TestStoryTellsAFailureBeyondItsLastRow(t *testing.T) {
	page := read(t, "/s/hdds-17458?v=om1.wait&e=a2.a2.a2.a2.s2&k=4")
	if ending := find(page, "[data-topic=ending]").text(); !strings.Contains(ending, "✕") {
		t.Errorf("the story ends with %q, want a failure marked ✕", ending)
	}
}

func TestOnlyOpenedFilesKeepTheirPanel(t *testing.T) {
	h := taking(t, nil)
	at := give(t, h, "/import", "", "", trace(t, "token-picture.out")).Header.Get("Location")
	file := body(t, get(h, at+"?k=3"))
	report := read(t, "/s/hdds-17458?k=3&p=report") + read(t, "/s/hdds-17458?k=3&p=report&x=diagram")
	for part, isOfFile := range map[string]bool{
		`aria-label="space-time diagram"`: true, `id="side-wide"`: true,
		`class="narrative"`: false, `aria-label="all steps"`: false,
	} {
		inFile := strings.Contains(file, part)
		inReport := strings.Contains(report, part)
		if inFile != isOfFile || inReport == isOfFile {
			t.Errorf("%s is on the page of a file: %v, and of a report: %v; want %v and %v", part, inFile, inReport, isOfFile, !isOfFile)
		}
	}
}

// A challenge has no story, and that of a vote has no marks, no cause and no ending. The test also asks for all steps,
// which must not go on with the tail.
func TestChallengesAndVotesTellNoOutcome(t *testing.T) {
	const story = `class="narrative"`
	telling := []string{
		"data-topic=",
		"data-scope=",
		`<li data-look=`,
		`class="pseudocode`,
		`class="endings"`,
		"is-outcome",
		`id="code"`,
		`id="other-order"`,
	}
	control := read(t, "/s/hdds-17458?v=om1.wait&k=15&p=report")
	for _, tell := range telling {
		if !strings.Contains(control, tell) {
			t.Errorf("a step page has no %s, so its absence shows nothing: name what has replaced it", tell)
		}
	}
	for link, steps := range map[string]int{
		"vote?k=14&p=report": 0, "vote?v=om1.wait&k=15&p=report": 0, "vote?k=14&p=report&x=diagram": 0, "vote?k=14&w=patched&p=report": 0,
		"challenge/two-answers": 0, "challenge/two-answers?e=a1.a1.a1": 3, "challenge/two-answers?e=a1.a1.a1&x=diagram": 3,
	} {
		page := read(t, "/s/hdds-17458/"+link)
		isVoteOnOneRun := strings.HasPrefix(link, "vote?") && !strings.Contains(link, "w=")
		if got := strings.Contains(page, story); got != isVoteOnOneRun {
			t.Errorf("%s has a story: %v, want %v", link, got, isVoteOnOneRun)
		}
		told := captures(page, "("+strings.Join(telling, "|")+")")
		headline := headlineOf(page)
		if told != nil || headline == "" || strings.ContainsAny(headline, "✓✕") {
			t.Errorf("%s is headed %q, and has %q; want a headline without ✓ or ✕, and no outcome", link, headline, told)
		}
		if got := len(find(page, "ol.all-steps > li")); got != steps {
			t.Errorf("%s lists %d steps, want %d", link, got, steps)
		}
	}
}
