//go:build long

package integration

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine/address"
)

const winBadge = `class="win"`

// watchedRuns returns the runs that the start page plays.
func watchedRuns(t *testing.T) (runs []address.Address) {
	t.Helper()
	links := find(read(t, "/"), `a[href^="/s/"][href$="#watch"]`).attrs("href")
	slices.Sort(links)
	for _, link := range slices.Compact(links) {
		run := parseLink(t, strings.TrimSuffix(link, "#watch"))
		runs = append(runs, run.AtStep(len(run.Schedule)))
	}
	if len(runs) != len(listed()) {
		t.Fatalf("the start page plays %q, want a run of each report", links)
	}
	return runs
}

// repeatStory clicks the buttons of a task as a run did, until the task is won. It returns the last page and its link.
func repeatStory(t *testing.T, link string, story address.Address) (page, last string) {
	t.Helper()
	page = read(t, link)
	for n := parseLink(t, link).Step; n < len(story.Schedule) && !strings.Contains(page, winBadge); n++ {
		for _, tell := range []string{`id="way-back"`, `class="event planned`, `class="event-label`, `id="show-me"`, `class="hints"`} {
			if strings.Contains(page, tell) {
				t.Errorf("%s has %s, want no hint while the task can be won", link, tell)
			}
		}
		code := story.Scenario.Codes(story.Schedule[n : n+1])
		next := attributeOf(page, "on-"+code, "href")
		if next == "" {
			t.Fatalf("%s has no button for %s", link, code)
		}
		page = read(t, next)
		link = next
	}
	return page, link
}

func TestRepeatingTheStoryWins(t *testing.T) {
	// Where the walkthrough's task has the goal that was just reached, the harder task is the one with the patch.
	harder := map[string]string{"hdds-16832": "lesson", "hdds-16810": "lesson"}
	for _, story := range watchedRuns(t) {
		s := story.Scenario
		t.Run(s.ID, func(t *testing.T) {
			task := attributeOf(read(t, story.String()), "try-it", "href")
			if parseLink(t, task).Play.Name == "" {
				t.Fatalf("Try it yourself leads to %s, which is no task", task)
			}
			page, link := repeatStory(t, task, story)
			if !strings.Contains(page, winBadge) {
				t.Fatalf("%s is no win", link)
			}
			if rows := find(page, "#why-panel li").attrs("data-look"); !slices.Contains(rows, "failure") || len(rows) < 3 {
				t.Errorf("the story of %s has the rows %q, want at least 3, including the failure", link, rows)
			}

			won := parseLink(t, link)
			patchOffer := page
			if won.Play.Name == "lesson" { // this task also ends the walkthrough, so its button leads to the next one
				patchOffer = read(t, find(page, "a:matches(^Open in Run)").attr("href"))
			}
			patched := parseLink(t, attributeOf(patchOffer, "with-patch", "href"))
			if !slices.Equal(patched.Schedule, won.Schedule) || patched.Setup == won.Setup || patched.Play.Name != "" {
				t.Errorf("%s offers the patch on %s, want the same events with another setup, outside a task", link, patched)
			}
			want := "/s/" + s.ID + "/challenge/lesson-patched"
			if name, ok := harder[s.ID]; ok {
				want = "/s/" + s.ID + "/challenge/" + name
			}
			if got := attributeOf(page, "next-task", "href"); got != want {
				t.Errorf("the next task is %q, want %s", got, want)
			}
			if got := attributeOf(readAtEnd(t, patched.AtStep(len(patched.Schedule)).String()), "next-task", "href"); got != want {
				t.Errorf("the same events with the patch lead on to %q, want %s", got, want)
			}
		})
	}
}

func TestOtherRunsOfferATaskThatTheyWin(t *testing.T) {
	for _, c := range []struct{ name, run, label, want string }{
		{
			name: "the ticket's run, in a larger setup than the task", run: "16804?p=report",
			label: "Try it yourself", want: "16804/challenge/try-it-yourself",
		},
		{
			name: "the ticket's run with the patch", run: "17579?v=om1.term-check.om2.term-check&p=report",
			label: "Try it yourself", want: "17579/challenge/try-it-yourself",
		},
		{
			name: "the patched story", run: "17458?v=om1.wait.om2.wait&p=report",
			label: "Try it yourself", want: "17458/challenge/try-it-yourself",
		},
		{
			name: "another story", run: "16810?p=converges",
			label: "Start your own run", want: "16810?v=layout.suite.d1-start.4.failures.2",
		},
	} {
		page := readAtEnd(t, "/s/hdds-"+c.run)
		got := attributeOf(page, "try-it", "href")
		label := find(page, "#try-it").text()
		if got != "/s/hdds-"+c.want || label != c.label {
			t.Errorf("%s: %q leads to %q, want %q and %s", c.name, label, got, c.label, c.want)
		}
	}
}

func TestTaskLeadsToTheWalkthrough(t *testing.T) {
	for _, at := range []string{"try-it-yourself", "lesson", "lesson?e=e1.e1.e1.a1.a2.a2.a2.a2", "lesson-patched"} {
		page := body(t, get(reading(), "/s/hdds-17458/challenge/"+at))
		if !has(page, `header.bar a[href^="/s/hdds-17458/walk/"]`) {
			t.Errorf("the bar of %s has no link to the walkthrough", at)
		}
	}
}

// TestPatchTaskWantsATry checks when "Nobody can" is offered, and that a task lists one property.
func TestPatchTaskWantsATry(t *testing.T) {
	for query, want := range map[string]bool{"": false, "?e=a2": false, "?e=a2.a2.a2.a2": true} {
		page := read(t, "/s/hdds-17458/challenge/lesson-patched"+query)
		if got := strings.Contains(page, `id="nobody"`); got != want {
			t.Errorf("%q offers the answer: %v, want %v", query, got, want)
		}
		if got := strings.Count(page, `<li class="prop">`); got != 1 {
			t.Errorf("%q lists %d properties, want 1", query, got)
		}
	}
}
