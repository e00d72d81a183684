//go:build browser

package e2e_test

import (
	"fmt"
	"testing"

	"interleave/e2e/sweep"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/scenarios"
)

// buttonFaults lists the buttons that are too low, and those whose label wraps, is cut or leaves its slot.
const buttonFaults = `[...document.querySelectorAll(".stage .event-slot > *")].filter((e) => e.checkVisibility()).flatMap((button) => {
	const command = button.querySelector(".command");
	const box = button.getBoundingClientRect();
	const slot = button.parentElement.getBoundingClientRect();
	const label = command.getBoundingClientRect();
	const range = document.createRange();
	range.selectNodeContents(command);
	const text = range.getBoundingClientRect();
	const faults = {
		"is lower than 24 px": box.height < 23.9,
		"wraps": label.height > 1.5 * parseFloat(getComputedStyle(command).fontSize),
		"is cut": text.left < box.left + 1 || text.right > box.right - 1,
		"leaves its slot": box.right > slot.right + 1,
	};
	return Object.keys(faults).filter((fault) => faults[fault]).map((fault) => command.innerText + " " + fault);
}).join("; ")`

// stepsOfTicket returns a link to each step of a ticket's main runs, and of the solutions of its tasks.
func stepsOfTicket(s *engine.Scenario) (links []string) {
	for _, preset := range []string{"report", "lesson"} {
		if _, schedule, err := s.Preset(preset); err == nil {
			for step := range len(schedule) + 1 {
				links = append(links, fmt.Sprintf("/s/%s?k=%d&p=%s", s.ID, step, preset))
			}
		}
	}
	for _, c := range s.Challenges {
		if !c.IsTask() {
			continue
		}
		task, _ := s.Challenge(c.Name)
		at := address.Playing(s, task)
		solution, _ := s.Schedule(c.Solution)
		for _, event := range solution {
			links = append(links, at.String())
			at = at.Then(event)
		}
	}
	return links
}

// Every button of the five tickets' main runs and tasks has a label of one line, on two laptops.
func TestLabelsFitTheirButtons(t *testing.T) { testLabelsFitTheirButtons(t, sweep.Sample) }

func testLabelsFitTheirButtons(t *testing.T, p sweep.Portion) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOff)
	sizes := [][2]int{{1280, 720}, {1440, 780}}
	for _, s := range scenarios.All()[:5] {
		for _, link := range sweep.Cases(p, stepsOfTicket(s)) {
			tb.open(base + link)
			tb.atEachSize(sizes, func(size [2]int) {
				want(t, fmt.Sprint("the faults of the buttons of ", link, " at ", size), eval[string](tb, buttonFaults), "")
			})
		}
	}
}

// The suggested half of a split button has the sign of Next, also in a narrow window.
func TestSuggestedHalfIsMarked(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(1280, 720)
	openLive(tb, common(t)+"/s/hdds-17579?e=w1")
	tb.wait(".split > .planned")
	const signWidth = `parseFloat(getComputedStyle(document.querySelector(".split > .planned > .command"), "::before").width)`
	if width := eval[float64](tb, signWidth); width < 4 {
		t.Errorf("the sign of Next is %.1f px wide, want at least 4", width)
	}
	want(t, "the faults of the buttons", eval[string](tb, buttonFaults), "")
}

// A double click repeats its action, or does nothing. It never takes what has come under the pointer.
func TestDoubleClickTakesNoOtherAction(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	for _, c := range []struct{ name, from, button, want string }{
		{name: "a repeated action", from: "hdds-17458", button: "#on-a1", want: "hdds-17458?e=a1.a1"},
		{name: "Restart, and then Apply", from: "hdds-17458?v=crash.on&e=cx2", button: "#on-rs2", want: "hdds-17458?v=crash.on&e=cx2.rs2"},
		{name: "one half", from: "hdds-17579?e=w1", button: "#on-r1-2", want: "hdds-17579?e=w1.r1-2"},
	} {
		openLive(tb, base+"/s/"+c.from)
		tb.doubleClick(c.button)
		settled(tb, scriptOn)
		want(t, "the step after a double click on "+c.name, tb.attr("#view", "data-step"), "2")
		tb.awaitsAddress(base + "/s/" + c.want) // after quick clicks, the address lags behind the page
	}
}

func TestIdleButtonSaysWhy(t *testing.T) {
	t.Parallel()
	const idle = "#slot-om1-2 > .idle"
	tb := newTab(t, scriptOn)
	openLive(tb, common(t)+"/s/hdds-17579")
	tb.click(idle)
	const isTipShown = `(tip => tip.display !== "none" && tip.visibility === "visible" && tip.content.includes("Not now"))`
	shown := eval[bool](tb, isTipShown+`(getComputedStyle(document.querySelector(`+quote(idle)+`), "::after"))`)
	want(t, "whether a click on an idle button shows its reason", shown, true)
}

// watchLines records each time that a second line of buttons goes out of sight while the run plays, or that a
// possible event is out of sight.
const watchLines = `(() => {
	window.lineFaults = [];
	let shown = [];
	new MutationObserver(() => {
		const slots = [...document.querySelectorAll(".event-slot[id].lower")];
		const now = slots.filter((slot) => getComputedStyle(slot.firstElementChild).opacity === "1").map((slot) => slot.id);
		const isPlaying = document.documentElement.hasAttribute("data-plays");
		if (isPlaying) lineFaults.push(...shown.filter((id) => !now.includes(id)).map((id) => id + " has vanished"));
		const hidesEvent = (slot) => slot.querySelector(".event") && !now.includes(slot.id);
		lineFaults.push(...slots.filter(hidesEvent).map((slot) => slot.id + " hides an event"));
		shown = now;
	}).observe(document.getElementById("view"), {attributeFilter: ["data-step"]});
	return 0;
})()`

// An idle second line is hidden at rest, but none vanishes during Play.
func TestQuietLinesHoldStill(t *testing.T) {
	t.Parallel()
	const hiddenLines = `[...document.querySelectorAll(".lower > .idle")].filter((e) => getComputedStyle(e).opacity === "0").length`
	tb := newTab(t, scriptOn)
	tb.size(1280, 720)
	tb.motion(true)
	openLive(tb, common(t)+"/s/hdds-17579?k=3&p=lesson")
	if eval[int](tb, hiddenLines) == 0 {
		t.Fatal("no idle button of a second line is hidden at rest")
	}
	eval[int](tb, watchLines)
	tb.click("#play")
	tb.wait(`#view[data-step="13"] #play[aria-pressed=false]`)
	want(t, "what has happened to the second lines", eval[string](tb, `lineFaults.join("; ")`), "")
	want(t, "whether a line is still held after Play", tb.exists("[data-held]"), false)
}

// On a phone, the buttons of all nodes are on the screen, and none needs a swipe.
func TestPhoneShowsEveryEvent(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	tb.touch()
	tb.size(390, 844)
	for _, link := range []string{
		"hdds-17458?e=a1",
		"hdds-17579?e=w1",
		"hdds-17579/challenge/lesson",
		"hdds-17579/vote?e=w1",
		"hdds-16832?e=st1.bs2.r1-2.r1-2.c1.l2.cf1.cf2.cf2.bs3",
		"hdds-16832/challenge/try-it-yourself",
		"hdds-16810?e=st2-1-3",
	} {
		openLive(tb, base+"/s/"+link)
		want(t, "the boxes that scroll on "+link, scrolled(tb, ".dock"), "")
		wantInSight(t, tb, ".dock .event-slot > .event")
	}
}
