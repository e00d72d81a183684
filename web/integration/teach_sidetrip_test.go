//go:build long

package integration

import (
	"io/fs"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/teach/walkthrough"
	"interleave/web"
)

const (
	lectureOpening = "/s/hdds-17458/walk/diverge/opening"
	lectureClosing = "/s/hdds-17458/walk/diverge/closing"
	walkthroughTab = `.sections [href*="/walk/"]`
)

// followLink returns the page behind the first link that a selector finds.
func followLink(t *testing.T, page, selector string) string {
	t.Helper()
	link, _, _ := strings.Cut(mustFind(t, page, selector).attr("href"), "#")
	return read(t, link)
}

// Each trip is a row of clicks, of which the last must lead back to the chapter. None needs a script.
func TestSideTripsLeadBackToTheLecture(t *testing.T) {
	const (
		inBug         = "/s/hdds-17579/walk/diverge/in-short"
		allChallenges = `.sections [href*="/challenge"]`
	)
	tests := []struct {
		name, from string
		clicks     []string
	}{
		{name: "Run", from: inBug, clicks: []string{"#look", "#go-walk"}},
		{name: "the tab of Run", from: inBug, clicks: []string{".sections > a", walkthroughTab}},
		{name: "Check", from: inBug, clicks: []string{`.sections [href*="/check"]`, walkthroughTab}},
		{name: "Report", from: inBug, clicks: []string{`.sections [href*="/about"]`, walkthroughTab}},
		{name: "a claim", from: inBug, clicks: []string{"#sources a", walkthroughTab}},
		{name: "Back in the primer", from: lectureOpening, clicks: []string{"#primer", "#turn-previous"}},
		{name: "half of the primer", from: lectureOpening, clicks: []string{"#primer", "#turn-next", "#to-lecture"}},
		{name: "Run in the primer", from: lectureOpening, clicks: []string{"#primer", "#turn-next", "#look", "#go-walk", "#to-lecture"}},
		{name: "the whole primer", from: lectureOpening, clicks: []string{"#primer", "#chapters li:last-child a", "#onward"}},
		{name: "the map of the primer", from: lectureOpening, clicks: []string{"#primer", ".map-pin", "#turn-previous"}},
		{name: "the task", from: lectureClosing, clicks: []string{"#task", walkthroughTab}},
		{name: "the task again", from: lectureClosing, clicks: []string{"#onward", "#start-again", walkthroughTab}},
		{name: "all challenges", from: lectureClosing, clicks: []string{"#task", allChallenges, "#to-lecture"}},
		{name: "a challenge", from: lectureClosing, clicks: []string{"#task", allChallenges, "main li .btn", "#hint", walkthroughTab}},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			page := read(t, test.from)
			last := len(test.clicks) - 1
			for _, selector := range test.clicks[:last] {
				page = followLink(t, page, selector)
			}
			if got := mustFind(t, page, test.clicks[last]).attr("href"); got != test.from {
				t.Errorf("%q lead to %s, want %s", test.clicks, got, test.from)
			}
		})
	}
}

func TestSolvedTaskLeadsBackToTheLecture(t *testing.T) {
	task := hrefOf(read(t, lectureClosing), "task")
	path, wayBack, _ := strings.Cut(task, "?")
	parsed, _ := engine.Find(listed(), "hdds-17458").Challenge(path[strings.LastIndex(path, "/")+1:])
	solved := read(t, path+"?e="+parsed.Solution+"&"+wayBack)
	if got := mustFind(t, solved, "#onward").attr("href"); got != lectureClosing {
		t.Errorf("the solved task leads on to %q, want %s", got, lectureClosing)
	}
}

// startWithLecture returns a site whose only lecture, "own", has the given text.
func startWithLecture(t *testing.T, text string) http.Handler {
	t.Helper()
	host := *engine.Find(listed(), "hdds-17458")
	walk, err := fs.ReadFile(host.Stories, "walk.txt")
	if err != nil {
		t.Fatal(err)
	}
	host.Stories = fstest.MapFS{"walk.txt": {Data: walk}, "lectures/own.txt": {Data: []byte(text)}}
	return start(t, web.Config{Scenarios: []*engine.Scenario{&host}})
}

const shortLecture = "# Title\n{{bug hdds-17458 | is-back summary}}\n## End\n{{chapter end was close}}\n{{beside hdds-17458 is-back}}\n"

func TestOldLinksOfALecture(t *testing.T) {
	h := startWithLecture(t, shortLecture)
	tests := []struct{ name, link, want string }{
		{name: "only its name", link: "/walk/own", want: "/walk/own/is-back"},
		{name: "a dropped chapter", link: "/walk/own/timing?marks=oldearly", want: "/walk/timing?marks=oldearly"},
		{name: "a removed lecture", link: "/walk/gone/timing", want: "/walk/timing"},
		{name: "Run from a dropped chapter", link: "?t=own.timing", want: "?t=timing"},
		{name: "Run from a renamed chapter", link: "?t=own.close", want: "?t=own.end"},
	}
	const report = "/s/hdds-17458"
	for _, test := range tests {
		if got := get(h, report+test.link).Header.Get("Location"); got != report+test.want {
			t.Errorf("%s: %s leads to %q, want %s", test.name, test.link, got, report+test.want)
		}
	}
	if !has(body(t, get(h, report+"/walk/own/close")), `#view[data-chapter="end"]`) {
		t.Error("the former name of a chapter does not open that chapter")
	}
}

// Only a replay finds the mistake of the last chapter. Yet the list leaves the lecture out, and its first page names the line.
func TestLectureWithALateMistake(t *testing.T) {
	for ending, isListed := range map[string]bool{"{{om2}} lags.": true, "{{om9}} lags.": false} {
		h := startWithLecture(t, shortLecture+ending)
		if got := has(body(t, get(h, "/lessons")), `[href*="/walk/own/"]`); got != isListed {
			t.Errorf("with %q, whether the lecture is listed is %v, want %v", ending, got, isListed)
		}
		for _, link := range []string{"/s/hdds-17458/walk/own/is-back", "/s/hdds-17458/worksheet/own"} {
			if got := strings.Contains(text(body(t, get(h, link))), "lectures/own.txt:6:"); got == isListed {
				t.Errorf("with %q, whether %s names the line is %v, want %v", ending, link, got, !isListed)
			}
		}
	}
}

// The worksheet has each chapter of the lecture and no other. Its questions are on the sheet, and its summaries are folded.
func TestWorksheetOfTheLecture(t *testing.T) {
	const worksheet = "/s/hdds-17458/worksheet/diverge"
	page := read(t, worksheet)
	onSheet := find(page, ".chap > h2 a").attrs("href")
	inAnswers := find(page, "#solutions h3 a").attrs("href")
	var want []string
	for _, stop := range walkthrough.Lectures(listed())[0].Stops {
		link := stop.At.String()
		want = append(want, link)
		chapter := read(t, link)
		if !has(chapter, `a[href="`+worksheet+`"]`) {
			t.Errorf("%s has no link to the worksheet", link)
		}
		asks := has(chapter, "#view[data-resume]")
		if asks && !(slices.Contains(onSheet, link) && slices.Contains(inAnswers, link)) {
			t.Errorf("the question of %s or its answer is missing", link)
		}
		tellsResult := strings.HasSuffix(link, "/summary") || link == lectureClosing
		if tellsResult && slices.Contains(onSheet, link) {
			t.Errorf("%s gives answers away on the sheet", link)
		}
	}
	got := slices.Compact(slices.Sorted(slices.Values(slices.Concat(onSheet, inAnswers))))
	slices.Sort(want)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the worksheet has other chapters (-want +got):\n%s", diff)
	}
	ids := slices.Sorted(slices.Values(find(page, "[id]").attrs("id")))
	if diff := cmp.Diff(slices.Compact(slices.Clone(ids)), ids); diff != "" {
		t.Errorf("some IDs occur twice (+):\n%s", diff)
	}
}

func TestHandoutsOfALectureAreBelowItsHost(t *testing.T) {
	for _, handout := range []string{"/notes/diverge", "/worksheet/diverge"} {
		want := "/s/hdds-17458" + handout
		if got := get(reading(), "/s/hdds-17579"+handout).Header.Get("Location"); got != want {
			t.Errorf("%s of another report leads to %q, want %s", handout, got, want)
		}
	}
}
