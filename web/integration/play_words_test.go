package integration

import (
	"cmp"
	"fmt"
	"math"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/engine/enginetest"
)

// placesWith returns "node/place" for each part of a page's diagram that has a CSS class.
func placesWith(page, class string) (marks []string) {
	var node, place string
	for _, part := range find(page, "div[class], li[class], span[class]").each() {
		if name := part.attr("data-node"); name != "" {
			node = name
			place = ""
		}
		place = cmp.Or(part.attr("data-place"), place)
		if slices.Contains(strings.Fields(part.attr("class")), class) {
			marks = append(marks, node+"/"+place)
		}
	}
	return marks
}

// describeTrip returns what moves in a page's diagram, such as " om1/raft-log → om1/table-cache", or "".
func describeTrip(page string) string {
	from := strings.Join(placesWith(page, "trip-from"), ",")
	to := strings.Join(placesWith(page, "trip-to"), ",")
	switch {
	case from == "":
		return ""
	case placesWith(page, "decides") != nil:
		return " " + from + " asks " + to
	}
	return " " + from + " → " + cmp.Or(to, "gone")
}

// nextKeyEvent returns the link to the next name on the timeline, or else that of Next.
func nextKeyEvent(page string) string {
	link := hrefOf(page, "go-forward")
	nearest := math.MaxInt
	for _, name := range find(page, "a.key-event.is-ahead").each() {
		if step, _ := strconv.Atoi(name.attr("data-step")); step < nearest {
			link = name.attr("href")
			nearest = step
		}
	}
	return link
}

// isKeyEvent reports whether the timeline names a step.
func isKeyEvent(page, step string) bool {
	return slices.Contains(find(page, "a.key-event").attrs("data-step"), step)
}

// transcribePlay follows a run up to a step, writes what Play says and marks on the way, and returns the last page.
func transcribePlay(t *testing.T, open func(link string) string, out *strings.Builder, page string, goal string) string {
	t.Helper()
	for attributeOf(page, "view", "data-step") != goal {
		page = open(nextKeyEvent(page))
		step := attributeOf(page, "view", "data-step")
		if isKeyEvent(page, step) && !slices.Contains(strings.Fields(attributeOf(page, "play", "data-known")), step) {
			fmt.Fprintf(out, "%3s %s %v%s\n", step, headlineOf(page), placesWith(page, "subject"), describeTrip(page))
		}
	}
	fmt.Fprintf(out, "stops: %s\n", attributeOf(page, "view", "data-say"))
	return page
}

func TestWhatPlaySays(t *testing.T) { testWhatPlaySays(t, 1) }

// testWhatPlaySays plays a main run to its failure, and then with the patch to its end, from where it
// takes the next bug. It stops after the given number of bugs, or when it is back at the first.
func testWhatPlaySays(t *testing.T, bugs int) {
	t.Parallel()
	const first = "/s/hdds-17458?k=15&p=report"
	site := newReadingSite() // on a shared site, a page does not wait behind the searches of other tests
	open := func(link string) string { return body(t, get(site, link)) }
	var out strings.Builder
	link := first
	for range bugs {
		fmt.Fprintf(&out, "\n# %s\n", link)
		path, _, _ := strings.Cut(link, "?")
		start := open(path + "?k=0&p=" + captures(link, `\bp=([\w-]+)`)[0])
		failure := attributeOf(open(link), "view", "data-step")
		failed := transcribePlay(t, open, &out, start, failure)
		ended := transcribePlay(t, open, &out, open(hrefOf(failed, "with-patch")), attributeOf(failed, "with-patch", "data-plays-to"))
		for has(ended, ".sequel[data-plays-to]") { // it is the only way on from there
			if has(ended, "#try-it, #next-bug") {
				t.Errorf("after the patched end of %s, other ways on compete with the main button", link)
			}
			sequel := find(ended, ".sequel")
			ended = transcribePlay(t, open, &out, open(sequel.attr("href")), sequel.attr("data-plays-to"))
		}
		fmt.Fprintf(&out, "try it: %s\ncheck it: %s\n", hrefOf(ended, "try-it"), hrefOf(ended, "every-order"))
		link = strings.TrimSuffix(hrefOf(ended, "next-bug"), "#watch")
		if link == "" {
			t.Fatalf("no next bug follows%s", &out)
		}
		if link == first {
			break
		}
	}
	const golden = "testdata/play.txt"
	if link != first { // The bugs that were not played keep their part of the file.
		stored, _ := os.ReadFile(golden)
		title := "\n# " + link + "\n"
		_, rest, _ := strings.Cut(string(stored), title)
		out.WriteString(title + rest)
	}
	enginetest.Golden(t, golden, out.String())
}

// TestPatchedPlayStopsAtAFailureThatRemains uses a known limit of the patch, whose tail goes on after it.
func TestPatchedPlayStopsAtAFailureThatRemains(t *testing.T) {
	failed := read(t, "/s/kafka-kip-101?v=b1.watermark.b2.watermark.b3.watermark&p=limit-fallback")
	patched := read(t, hrefOf(failed, "with-patch"))
	goal := attributeOf(failed, "with-patch", "data-plays-to")
	failure := attributeOf(patched, "mark-failure", "data-step")
	if end := attributeOf(patched, "slider", "max"); goal != failure || goal == end {
		t.Errorf("Play goes to step %s of %s, and the failure is at %s; want it to go to the failure, before the end", goal, end, failure)
	}
}

func TestCaptionsAreAtKeyEvents(t *testing.T) {
	for step, isKey := range map[int]bool{0: false, 2: false, 3: true, 4: false, 14: true} {
		page := read(t, fmt.Sprintf("/s/hdds-17458?k=%d&p=report", step))
		row := find(page, fmt.Sprintf(`#why-panel [data-step="%d"]`, step)).text()
		if (row != "") != isKey || strings.HasPrefix(row, fmt.Sprint(step, " ", headlineOf(page))) != isKey {
			t.Errorf("step %d has the row %q and the headline %q; want a row that begins with the headline: %t",
				step, row, headlineOf(page), isKey)
		}
	}
}

func TestOneClickShowsTheBucketComingBack(t *testing.T) {
	failed := read(t, "/s/hdds-17458?k=15&p=report")
	back := read(t, hrefOf(failed, "consequence"))
	if from := attributeOf(failed, "consequence", "data-plays-from"); from != "15" {
		t.Errorf("the link plays from step %q, want 15", from)
	}
	wantText(t, "the headline after the click", headlineOf(back), "the deleted bucket is back")
	for _, link := range []string{"/s/hdds-17458?k=14&p=report", "/s/hdds-17458?p=naive", "/s/hdds-16810?k=12&p=report"} {
		if has(read(t, link), "#consequence") {
			t.Errorf("%s has a link to a consequence, want none", link)
		}
	}
}

// TestPlayForgetsWhatItGuessedBeforeASearch draws a patched run while only the unpatched run awaits its search. Step
// 10 then seems harmless, and so not worth a pause.
func TestPlayForgetsWhatItGuessedBeforeASearch(t *testing.T) {
	t.Parallel()
	const patched = "/s/hdds-16804?v=d1.requeue&k=10&p=lesson"
	site := newReadingSite()
	body(t, get(site, "/s/hdds-16804/export?v=d1.requeue&p=lesson&format=svg")) // searches only the patched run

	fragment := httptest.NewRequest(http.MethodGet, patched, nil) // searches nothing
	fragment.Header.Set("X-Fragment", "1")
	site.ServeHTTP(httptest.NewRecorder(), fragment)

	if skipped := attributeOf(body(t, get(site, patched)), "play", "data-known"); skipped != "" {
		t.Errorf("after all searches, Play skips the steps %q, want none", skipped)
	}
}
