//go:build browser

package e2e_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// The tests in this file check what the queue of inputs does besides keeping their order.

// openHeld opens a page of HDDS-17458 behind a proxy that can hold the answers of a server back.
func openHeld(t *testing.T, server, query string) (*holdingProxy, *tab) {
	t.Helper()
	front := newHoldingProxy(t, server)
	tb := newPromptTab(t)
	openLive(tb, at(front.base, query))
	return front, tb
}

// wantQuery checks the address of a tab from openHeld.
func wantQuery(t *testing.T, tb *tab, query string) {
	t.Helper()
	want(t, "the address", positionOf(tb).Address, at("", query))
}

func TestPressedControlAnswersAtOnce(t *testing.T) {
	t.Parallel()
	front, tb := openHeld(t, common(t), "k=5&p=report")
	controls := []string{"#go-forward", "#patch-om1", "#ending-first", "#slot-om1-2", "#slot-om2-3"} // the last one is idle
	front.during(tb, func() {
		for i, control := range controls {
			tb.click(control)
			want(t, "whether "+control+" is marked", tb.exists(control+"[data-pressed]"), true)
			want(t, "the number of marks", len(tb.texts("[data-pressed]")), i+1)
		}
	})
	want(t, "whether a mark is left", tb.exists("[data-pressed]"), false)
}

func TestMenuOutlastsARequest(t *testing.T) {
	t.Parallel()
	front, tb := openHeld(t, common(t), "k=14&p=report")
	front.during(tb, func() { performAll(tb, keyRight, clickOn("#events-om2-button")) })
	wantQuery(t, tb, "k=15&p=report")
	want(t, "whether the menu is open, and of this step", tb.exists("#events-om2:popover-open #events-om2-part:not([data-stale])"), true)
}

func TestBrowserBackEmptiesTheQueue(t *testing.T) {
	t.Parallel()
	front, tb := openHeld(t, common(t), "e=a1")
	first := positionOf(tb)
	tb.click("#slot-om2-1")
	front.during(tb, func() {
		performAll(tb, slot("om1-1"), slot("om1-1"), clickOn("#patch-om1"))
		tb.back()
	})
	want(t, "the position", positionOf(tb), first)
	want(t, "whether a mark is left", tb.exists("[data-pressed]"), false)
	eval[int](tb, "(history.forward(), 0)")
	tb.shows("2")
	wantQuery(t, tb, "e=a1.a2")
}

// countSteps is a script that counts the steps that a page shows from now on, in stepsShown.
const countSteps = `(self.stepsShown = new Set(), new MutationObserver(([{target}]) => stepsShown.add(target.dataset.step))
	.observe(document.getElementById("view"), {attributeFilter: ["data-step"]}), true)`

func TestHeldKey(t *testing.T) {
	t.Parallel()
	front, tb := openHeld(t, common(t), "k=0&p=report")
	eval[bool](tb, countSteps)
	front.during(tb, func() {
		keyRight.send(tb, "keyDown", false)
		keyRight.repeat(tb, 19)
	})
	wantQuery(t, tb, "k=20&p=report")
	if n := eval[int](tb, "stepsShown.size"); n > 2 {
		t.Errorf("%d steps were shown, want the repeats to merge into one", n)
	}

	front.during(tb, func() { // these repeats would have to wait behind the switch
		tb.click("#patch-om1")
		keyRight.repeat(tb, 5)
	})
	wantQuery(t, tb, "v=om1.wait&k=20&p=report")

	openLive(tb, at(front.base, "e=a1"))
	front.during(tb, func() {
		firstEvent := keystroke{key: "1"}
		firstEvent.send(tb, "keyDown", false)
		firstEvent.repeat(tb, 5)
	})
	wantQuery(t, tb, "e=a1.a1")
}

func TestQueueIsBounded(t *testing.T) {
	t.Parallel()
	const bound = 16
	front, tb := openHeld(t, common(t), "k=0&p=report")
	firstEvent := keystroke{key: "1"}
	front.during(tb, func() {
		performAll(tb, times(1+bound, firstEvent)...) // the first one does not wait
		want(t, "the notice of a queue that has refused nothing", tb.text("#status"), "")
		performAll(tb, times(3, firstEvent)...)
		want(t, "whether a full queue has a notice", tb.text("#status") != "", true)
	})
	want(t, "the step", tb.attr("#view", "data-step"), "17")
	keyLeft.perform(tb)
	want(t, "the notice after the next input", tb.text("#status"), "")
}

// TestHistoryFollowsTheHand checks that inputs share an entry if they were made together, whenever their answers arrive.
func TestHistoryFollowsTheHand(t *testing.T) {
	t.Parallel()
	const ownClock = `(self.clock = performance.now(), performance.now = () => clock, true)`
	const slowAnswers = `(new MutationObserver(() => clock += 1000).observe(document.getElementById("view"), {attributeFilter: ["data-step"]}), true)`
	front, tb := openHeld(t, common(t), "e=a1")
	eval[bool](tb, ownClock)
	entries := eval[int](tb, "history.length")
	front.during(tb, func() {
		for range 3 {
			tb.click("#slot-om1-1")
			eval[float64](tb, "clock += 1000")
		}
	})
	wantQuery(t, tb, "e=a1.a1.a1.a1")
	want(t, "the entries of three separate clicks", eval[int](tb, "history.length")-entries, 3)

	eval[bool](tb, slowAnswers)
	entries = eval[int](tb, "history.length")
	front.during(tb, func() { performAll(tb, times(3, slot("om2-1"))...) })
	wantQuery(t, tb, "e=a1.a1.a1.a1.a2.a2.a2")
	want(t, "the entries of three clicks at once", eval[int](tb, "history.length")-entries, 1)
	tb.back()
	tb.shows("4")
}

// TestNextAndItsSearch keeps the result of each search from the page.
func TestNextAndItsSearch(t *testing.T) {
	t.Parallel()
	front, tb := openHeld(t, startFresh(t), "e=a2.a2.s2.f2")
	tb.allowConsole("503")
	front.searches.hold()
	tb.hurries = true
	arrivesAt := func(step string) {
		t.Helper()
		tb.wait(`html:not([data-busy~=step]) #view[data-pending][data-step="` + step + `"]`)
	}
	waitsAt := func(step string) {
		t.Helper()
		tb.wait(`html[data-busy~=step] #view[data-next-pending][data-step="` + step + `"] #go-forward[data-pressed]`)
	}

	// Among the run's own events, no search decides anything.
	performAll(tb, slot("om2-1"), keyLeft, keyLeft)
	arrivesAt("3")
	performAll(tb, keyRight, keyRight)
	arrivesAt("5")

	tb.click("#go-forward")
	waitsAt("5")
	tb.awaits("a time limit for the search", func() bool { return eval[bool](tb, `timers.fire("searchIsLate")`) })
	arrivesAt("6")

	performAll(tb, slot("om2-1"), clickOn("#go-forward"))
	waitsAt("7")
	front.refusesSearches.Store(true)
	front.searches.release()
	arrivesAt("8")
}

func TestInputsDuringPlay(t *testing.T) {
	t.Parallel()
	front := newHoldingProxy(t, common(t))
	tb := newViewer(t, holdSteps)
	isPlaying := func(tb *tab) bool { return tb.attr("#play", "aria-pressed") == "true" }
	// playTo14 has Play rest at the key event before the failure.
	playTo14 := func(t *testing.T) *tab {
		tb := tb.of(t)
		openLive(tb, at(front.base, "k=13&p=report"))
		tb.click("#play")
		tb.wait(`#view[data-step="14"] #play[aria-pressed=true]`)
		return tb
	}
	t.Run("Play waits for its turn", func(t *testing.T) {
		tb := tb.of(t)
		openLive(tb, at(front.base, "k=12&p=report"))
		front.during(tb, func() { performAll(tb, clickOn("#patch-om1"), keyRight, clickOn("#play")) })
		want(t, "whether it plays", isPlaying(tb), true)
		tb.nextStep()
		tb.awaitsAddress(at(front.base, "v=om1.wait&k=15&p=report"))
	})
	for key, query := range map[keystroke]string{keyRight: "k=15&p=report", {key: "p"}: "v=om1.wait.om2.wait&k=14&p=report"} {
		t.Run(key.String()+" acts", func(t *testing.T) {
			tb := playTo14(t)
			key.perform(tb)
			tb.awaitsAddress(at(front.base, query))
			want(t, "whether it plays", isPlaying(tb), false)
		})
	}
	for _, pause := range []gesture{clickOn("#play"), keystroke{key: "Escape"}} {
		t.Run(pause.String()+" never waits", func(t *testing.T) {
			tb := playTo14(t)
			front.during(tb, func() {
				tb.nextStep()
				pause.perform(tb)
				want(t, "whether it plays before the answer", isPlaying(tb), false)
			})
			want(t, "whether it plays after the answer", isPlaying(tb), false)
		})
	}
	t.Run("Next finishes the playback of a chapter", func(t *testing.T) {
		tb := tb.of(t)
		chapter := front.base + "/s/hdds-17458/walk/healthy"
		openLive(tb, chapter)
		tb.click("#replay")
		front.during(tb, func() {
			tb.nextStep()
			tb.click("#turn-next")
		})
		tb.awaitsAddress(chapter)
		want(t, "whether a step is due", eval[bool](tb, "nextStep()"), false)
	})
}

func TestTeacherInAHurry(t *testing.T) {
	t.Parallel()
	front := newHoldingProxy(t, common(t))
	teacher, classroom := startClass(t, at(front.base, "e=a1"))
	student := newTab(t, scriptOn)
	openLive(student, common(t)+strings.TrimPrefix(classroom, front.base))
	wantShown := func(address string) {
		t.Helper()
		want(t, "the teacher's address", teacher.attr("html", "data-at"), address)
		student.wait("html[data-at=" + quote(teacher.attr("html", "data-at")) + "]")
	}
	const step, vote = "/s/hdds-17458?e=a1.a1.a2.a2.a1", "/s/hdds-17458/vote?e=a1.a1.a2.a2.a1"
	front.during(teacher, func() { performAll(teacher, slot("om1-1"), slot("om2-1"), slot("om2-1"), slot("om1-1")) })
	wantShown(step)

	teacher.click("#vote")
	wantShown(vote)
	student.click("#on-a2")
	awaitText(teacher, "#present-now", "1 of 1 has voted")
	teacher.doubleClick("#vote")
	wantShown(step)
	awaitText(teacher, "#on-a2 .votes", "1 of 1")

	// The keys of a remote go past neither a vote nor its result.
	teacher.press("f")
	front.during(teacher, func() { performAll(teacher, clickOn("#vote"), keyPageDown, keyPageDown) })
	wantShown(vote)
	front.during(teacher, func() { performAll(teacher, clickOn("#vote"), keyPageDown, keyPageDown) })
	wantShown(step)
}

// TestRemoteInAHurry presents a walkthrough to a class. The chapter "purge" has its first question.
func TestRemoteInAHurry(t *testing.T) {
	t.Parallel()
	const walkthrough = "/s/hdds-17458/walk/"
	front := newHoldingProxy(t, common(t))
	teacher, _ := startClass(t, front.base+walkthrough+"healthy")
	wantShown := func(chapter string) {
		t.Helper()
		want(t, "the teacher's address", teacher.attr("html", "data-at"), walkthrough+chapter)
	}
	teacher.press("f")
	front.during(teacher, func() {
		keyPageDown.send(teacher, "keyDown", false)
		keyPageDown.repeat(teacher, 5)
		teacher.press("b")
		want(t, "whether the screen is blank before the answer", teacher.exists("html[data-blank]"), true)
		teacher.press(kb.Escape)
	})
	wantShown("healthy?answer=shown")
	for _, stop := range []string{"purge", "purge?answer=shown"} {
		front.during(teacher, func() { performAll(teacher, times(4, keyPageDown)...) })
		wantShown(stop)
	}
}

// TestShareWaitsForEarlierInputs replaces the clipboard, which a test may not read, and notes what forms would send.
func TestShareWaitsForEarlierInputs(t *testing.T) {
	t.Parallel()
	front, tb := openHeld(t, common(t), "k=5&p=report")
	eval[bool](tb, `(() => {
		const notes = document.body.dataset, real = fetch;
		navigator.clipboard.writeText = async (text) => { notes.link = text; };
		navigator.clipboard.write = async ([item]) => {
			const blob = await item.getType(item.types[0]);
			if (blob.type === "text/plain") notes.link = await blob.text();
		};
		self.fetch = async (url, ...rest) => {
			if (!String(url).includes("picture.png")) return real(url, ...rest);
			notes.picture = url;
			return new Response(new Blob([], {type: "image/png"}));
		};
		addEventListener("submit", (event) => {
			if (!event.defaultPrevented) notes.sent = [...new FormData(event.target)].map((pair) => pair.join("=")).join("&");
			event.preventDefault();
		});
		return true;
	})()`)
	const share, copyLink = "[popovertarget=share]", "#share .first [data-copy]"
	for _, c := range []struct {
		clicks     []string
		note, step string
	}{
		{clicks: []string{share, "#save-page"}, note: "data-sent", step: "k=7"},
		{clicks: []string{share, "#short summary", "#shortlink button"}, note: "data-sent", step: "k=9"},
		{clicks: []string{share, copyLink}, note: "data-link", step: "k=11"},
		{clicks: []string{share, "#picture"}, note: "data-picture", step: "k=13"},
	} {
		front.during(tb, func() {
			for _, control := range append([]string{"#go-forward", "#go-forward"}, c.clicks...) {
				tb.click(control)
			}
		})
		tb.wait("body[" + c.note + "]")
		if got := tb.attr("body", c.note); !strings.Contains(got, c.step) {
			t.Errorf("%v has shared %q, want %s", c.clicks, got, c.step)
		}
	}
	tb.click(copyLink)
	awaitText(tb, "#share .first small", "Copied.")
	want(t, "whether the picture still claims the clipboard", strings.Contains(tb.text("#picture-says"), "Copied."), false)
	tb.click("#picture")
	awaitText(tb, "#picture-says", "Copied.")
	want(t, "whether the link still claims the clipboard", tb.exists("#share .first small:not(:empty)"), false)
}
