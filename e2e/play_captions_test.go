//go:build browser

package e2e_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"interleave/e2e/sweep"
	"interleave/scenarios"
)

// A link with #watch plays the run to its failure and stops there. Tab does not pause it, but another key
// does. With reduced motion or without scripts, the page stays at the linked step.
func TestWatch(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	tb.motion(true)
	tb.before(holdSteps)
	tb.open(base + "/s/hdds-13086?p=report#watch")
	tb.wait("#view[data-step='0'] #play[aria-pressed=true]")
	tb.nextStep()
	tb.wait("#view[data-step='1'] #play[aria-pressed=true]")
	tb.press(kb.Tab)
	for range 6 {
		tb.nextStep()
	}
	tb.wait("#view[data-step='7'] #play[aria-pressed=false]")
	want(t, "the button", tb.text("#play"), "Replay")
	tb.awaitsAddress(base + "/s/hdds-13086?p=report")
	tb.click("#play")
	tb.wait("#view[data-step='0'] #play[aria-pressed=true]")
	tb.nextStep()
	tb.wait("#view[data-step='1'] #play[aria-pressed=true]")
	tb.press("x")
	tb.wait("#play[aria-pressed=false]")

	tb.open(at(base, "k=9&p=report#watch"))
	tb.click("#go-forward") // the reader's own step ends the way to that goal
	tb.click("#play")
	releaseSteps(tb)
	awaitStop(tb, "15")

	for _, s := range []scripting{scriptOn, scriptOff} {
		still := newTab(t, s)
		still.open(base + "/s/hdds-17458?k=15&p=report#watch")
		settled(still, s)
		want(t, "the step", still.attr("#view", "data-step"), "15")
	}
}

// recordPlay is a script that cuts each wait of Play short, and notes what the page shows at its end.
const recordPlay = `(() => {
	const set = setTimeout, text = (selector) => document.querySelector(selector).textContent;
	window.played = [];
	window.setTimeout = (f, ms, ...args) => {
		if (f.name !== "next" || !document.getElementById("view")) return set(f, ms, ...args);
		return set(() => {
			const step = +document.getElementById("view").dataset.step, passes = "passing" in document.documentElement.dataset;
			played.push({step, passes, ms: ms > 15 ? ms : 0, caption: text(".verdict h1")});
			f();
		});
	};
})()`

// passingHeadlines stand over the steps between two key events.
var passingHeadlines = []string{"Routine steps…", "The same steps as before…"}

// A playedWait is one that recordPlay has noted.
type playedWait struct {
	Step    int
	Passes  bool
	MS      float64
	Caption string
}

// awaitPlay waits until Play has stopped at a step, and returns the steps at which it has rested. It
// checks that each caption could be read, that none stays while other steps pass, and that all after the premise
// took less than 25 seconds.
func awaitPlay(tb *tab, last string) (rests []int) {
	tb.t.Helper()
	tb.wait("#view[data-step='" + last + "'] #play[aria-pressed=false]")
	var seconds float64
	for _, w := range eval[[]playedWait](tb, "played.splice(0)") {
		if w.Step > 0 {
			seconds += w.MS / 1000
		}
		if w.MS == 0 {
			continue // it only waits for an answer
		}
		switch {
		case w.Passes && !slices.Contains(rests, w.Step) && !slices.Contains(passingHeadlines, w.Caption):
			tb.t.Errorf("%s: step %d passes under the headline %q, want one of %q", tb.location(), w.Step, w.Caption, passingHeadlines)
		case !w.Passes:
			rests = append(rests, w.Step)
			if w.Step > 0 && w.MS < 40*float64(len([]rune(w.Caption))) {
				tb.t.Errorf("%s: %q is shown for %.0f ms, want at least 40 ms per character", tb.location(), w.Caption, w.MS)
			}
		}
	}
	if seconds > 24 { // the rest is for the network
		tb.t.Errorf("%s is reached after %.1f s, want at most 24 s", tb.location(), seconds)
	}
	return rests
}

// TestPlayTellsTheStory watches each report fail, and goes on with the patch by keyboard.
func TestPlayTellsTheStory(t *testing.T) { testPlayTellsTheStory(t, sweep.Sample) }

func testPlayTellsTheStory(t *testing.T, cases sweep.Portion) {
	t.Parallel()
	wantRests := map[string][2][]int{
		"hdds-17458": {{0, 3, 7, 10, 11, 14}, {14, 15, 22, 26, 29}},
		"hdds-17579": {{0, 1, 7, 15, 18, 22}, {21, 22, 23, 24, 26, 31}},
		"hdds-16832": {{0, 1, 7, 18, 23, 32, 49, 50}, {6, 7, 50, 52, 57}},
	}
	base := common(t)
	tb := newTab(t, scriptOn)
	tb.motion(true)
	tb.before(recordPlay)
	for _, s := range sweep.Cases(cases, scenarios.All()) {
		openLive(tb, base+"/s/"+s.ID+"?k=0&p=report")
		failure := tb.attr("#mark-failure", "data-step")
		tb.click("#play")
		unpatched := awaitPlay(tb, failure)
		tb.wait("#with-patch:focus")
		end := tb.attr("#with-patch", "data-plays-to")
		tb.press(kb.Enter)
		tb.wait("#ending-second[aria-current]")
		patched := awaitPlay(tb, end)
		if rests, ok := wantRests[s.ID]; ok && !(slices.Equal(unpatched, rests[0]) && slices.Equal(patched, rests[1])) {
			t.Errorf("%s rests at %v, and with the patch at %v, want %v and %v", s.ID, unpatched, patched, rests[0], rests[1])
		}
		tb.wait("#view:not([data-pending])")
		want(t, "whether "+s.ID+" ends green", tb.exists(".verdict.ok"), tb.attr("#ending-second", "data-outcome") == "well")
	}
}

// TestRoutineStepsAreSilent checks that the panel and a class hold still while routine
// steps pass, and that a pause brings all of them to the step on the diagram.
func TestRoutineStepsAreSilent(t *testing.T) {
	t.Parallel()
	teacher, classroom := startClass(t, at(common(t), "k=15&p=report"))
	student := newTab(t, scriptOn)
	student.open(classroom)
	student.shows("15")
	teacher.motion(true)
	eval[bool](teacher, holdSteps)
	teacher.click("#with-patch")
	student.wait("#view[data-step='14'] #ending-second[aria-current]")
	teacher.nextStep()
	student.shows("15")
	caption := teacher.text(".verdict h1")
	panel := teacher.text("#why-panel")
	want(t, "the caption, beside that of the class", caption, student.text(".verdict h1"))

	// Play leaves out routine steps that would last less than the last step took to arrive. At this speed none does.
	const crawl = `(document.getElementById("pace").add(new Option("crawl", "1000000", false, true)), true)`
	eval[bool](teacher, crawl)
	teacher.nextStep()
	teacher.wait("html[data-passing] #view:not([data-step='15'])")
	want(t, "the caption of a routine step", teacher.text(".verdict h1"), passingHeadlines[0])
	want(t, "its panel", teacher.text("#why-panel"), panel)
	want(t, "the step of the class", student.attr("#view", "data-step"), "15")

	teacher.press("x")
	student.shows(teacher.attr("#view", "data-step"))
	teacher.awaits("the headline of that step", func() bool {
		return !slices.Contains(passingHeadlines, strings.TrimSpace(teacher.text(".verdict h1")))
	})
}
