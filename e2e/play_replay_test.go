//go:build browser

package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"

	"interleave/e2e/sweep"
	"interleave/scenarios"
)

// wantButton waits for a step of a step page or a saved page, and checks what the button Play says there.
func wantButton(tb *tab, step, label string) {
	tb.t.Helper()
	playedPage{button: "#play"}.wantState(tb, label, step)
}

// playUntil lets a page with holdSteps play on, and checks that it stops at a step.
func playUntil(tb *tab, step string) {
	tb.t.Helper()
	releaseSteps(tb)
	tb.wait("html:not([data-plays])")
	want(tb.t, "the step at which Play has stopped", eval[string](tb, shownStep), step)
}

// A page that was opened at its first failure offers Replay until the reader moves. The report's run of HDDS-17458
// has key events at steps 3, 7, 10, 11, 14 and 22, fails at step 15, and ends at step 27.
func TestLinkOffersReplay(t *testing.T) {
	t.Parallel()
	base := common(t)
	file := fileURL(t, saved(t, base, "hdds-17458", "html", "&k=15"))
	embed := base + "/s/hdds-17458/embed?k=15&p=report"
	pages := []struct{ name, failure, stepBefore string }{
		{name: "Run", failure: at(base, "k=15&p=report"), stepBefore: at(base, "k=14&p=report")},
		{name: "Compare", failure: at(base, "k=15&w=patched&p=report"), stepBefore: at(base, "k=14&w=patched&p=report")},
		{name: "saved page", failure: file, stepBefore: file + "#14"},
		{name: "embed", failure: embed, stepBefore: embed + "#14"},
	}
	rows := []struct {
		name        string
		opensBefore bool // at the step before the failure
		isStill     bool // the system asks for reduced motion
		check       func(*tab)
	}{
		{name: "Replay stops at the failure, and Play passes it", check: func(tb *tab) {
			wantButton(tb, "15", "Replay")
			tb.click("#play")
			wantButton(tb, "0", "Pause")
			playUntil(tb, "15")
			wantButton(tb, "15", "Play")
			tb.click("#play")
			end := "27"
			if eval[bool](tb, `document.querySelector(".time.of-pair") !== null`) {
				end = "32" // the patched run is longer
			}
			tb.wait(`html:not([data-plays]) :is(#view[data-step="` + end + `"], body[data-at="` + end + `"])`)
		}},
		{name: "a paused Replay goes on", check: func(tb *tab) {
			tb.press("k")
			wantButton(tb, "0", "Pause")
			tb.press("k")
			wantButton(tb, "0", "Play")
			tb.press("k")
			playUntil(tb, "15")
			wantButton(tb, "15", "Play")
		}},
		{name: "a step ends the offer, and a reload renews it", check: func(tb *tab) {
			tb.press(kb.ArrowLeft)
			wantButton(tb, "14", "Play")
			tb.click("#go-forward")
			wantButton(tb, "15", "Play")
			tb.awaits("the address of the failure", func() bool { return eval[bool](tb, `/#15$|k=15[^#]*$/.test(location.href)`) })
			tb.reload()
			wantButton(tb, "15", "Replay")
		}},
		{name: "Replay with reduced motion", isStill: true, check: func(tb *tab) {
			wantButton(tb, "15", "Replay")
			for _, step := range []string{"0", "3", "7", "10", "11", "14", "15", "22"} {
				tb.click("#play")
				wantButton(tb, step, "Play")
			}
		}},
		{name: "reached by Play", opensBefore: true, check: func(tb *tab) {
			tb.click("#play")
			wantButton(tb, "15", "Play")
		}},
		{name: "reached by Play with reduced motion", opensBefore: true, isStill: true, check: func(tb *tab) {
			tb.click("#play")
			wantButton(tb, "15", "Play")
		}},
		{name: "reached by Next", opensBefore: true, check: func(tb *tab) {
			tb.click("#go-forward")
			wantButton(tb, "15", "Play")
		}},
	}
	for _, p := range pages {
		t.Run(p.name, func(t *testing.T) {
			t.Parallel()
			viewer := newViewer(t, holdSteps)
			for _, row := range rows {
				t.Run(row.name, func(t *testing.T) {
					tb := viewer.of(t)
					tb.motion(!row.isStill)
					tb.open(base + "/help") // a link that differs only in its fragment would load nothing
					if row.opensBefore {
						tb.open(p.stepBefore)
					} else {
						tb.open(p.failure)
					}
					row.check(tb)
				})
			}
		})
	}
}

func TestEachFailureOffersReplay(t *testing.T) { testEachFailureOffersReplay(t, sweep.Sample) }

func testEachFailureOffersReplay(t *testing.T, p sweep.Portion) {
	t.Parallel()
	tb := newViewer(t, holdSteps)
	for _, s := range sweep.Cases(p, scenarios.All()) {
		run := common(t) + "/s/" + s.ID + "?p=report&k="
		openLive(tb, run+"0")
		failure := tb.attr("#mark-failure", "data-step")
		openLive(tb, run+failure)
		wantButton(tb, failure, "Replay")
		tb.click("#play")
		wantButton(tb, "0", "Pause")
		playUntil(tb, failure)
	}
}

// Only a move ends the offer of Replay on Run, however late the server answers it.
func TestWhatEndsTheOfferOfReplay(t *testing.T) {
	t.Parallel()
	front := newHoldingProxy(t, common(t))
	viewer := newViewer(t, holdSteps)
	failure := at(front.base, "k=15&p=report")
	for _, c := range []struct {
		name  string
		act   func(*tab)
		label string
	}{
		{name: "the same step is drawn again", label: "Replay", act: func(tb *tab) {
			eval[string](tb, `document.getElementById("play").dataset.old = "1"`)
			tb.click("#side-by-side")
			tb.wait("#play:not([data-old])")
		}},
		{name: "a menu gets its content", label: "Replay", act: func(tb *tab) {
			tb.click("[popovertarget=share]")
			tb.press(kb.Escape)
		}},
		{name: "the browser's Back", label: "Play", act: func(tb *tab) {
			tb.click("#go-forward")
			tb.awaitsAddress(at(front.base, "k=16&p=report"))
			tb.back()
		}},
		{name: "two steps before any answer", label: "Play", act: func(tb *tab) {
			front.during(tb, func() { performAll(tb, keyLeft, keyRight) })
		}},
		{name: "the patch and back", label: "Play", act: func(tb *tab) {
			tb.press("p")
			tb.wait("#ending-second[aria-current]")
			tb.press("p")
			tb.wait("#ending-second:not([aria-current])")
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			tb := viewer.of(t)
			openLive(tb, failure)
			c.act(tb)
			wantButton(tb, "15", c.label)
		})
	}
	t.Run("a link to a later step", func(t *testing.T) {
		tb := viewer.of(t)
		openLive(tb, at(front.base, "k=16&p=report"))
		wantButton(tb, "16", "Play")
	})
	t.Run("a page load during Play", func(t *testing.T) {
		tb := viewer.of(t)
		openLive(tb, failure+"#play=0")
		wantButton(tb, "15", "Play")
	})
}

// Playing hides "Now with the patch", so that button hands the keyboard to Play. It waits until Enter is released,
// which would otherwise press Play too.
func TestPlayTakesTheFocusFromTheSequel(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.motion(true)
	openLive(tb, at(common(t), "k=15&p=report"))
	eval[bool](tb, holdSteps)
	eval[bool](tb, `(document.getElementById("with-patch").focus(), true)`)
	enter := keystroke{key: "Enter"}
	enter.send(tb, "keyDown", false)
	tb.wait("html[data-plays] #ending-second[aria-current]")
	want(t, "whether Play has the keyboard while Enter is down", tb.exists("#play:focus"), false)
	enter.send(tb, "keyUp", false)
	want(t, "what has the keyboard", eval[string](tb, "document.activeElement.id"), "play")
}
