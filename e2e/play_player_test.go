//go:build browser

package e2e_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// A playedPage shows the report's run of HDDS-17458, whose first key events are at steps 3 and 7.
type playedPage struct {
	name, button  string
	start, end    string // the addresses of step 1, and of the last step
	key, keyShows string // a key that leads away from step 3, and a selector of the page to which it leads
	text          string // selects a control that changes no step
}

// shownStep is a script for the step that a step page or a saved page shows.
const shownStep = `document.getElementById("view")?.dataset.step ?? document.body.dataset.at`

func (p playedPage) wantState(tb *tab, label, step string) {
	tb.t.Helper()
	tb.awaits("step "+step, func() bool { return eval[string](tb, shownStep) == step })
	want(tb.t, "the label", tb.text(p.button), label)
	want(tb.t, "whether it plays", tb.exists("html[data-plays]"), label == "Pause")
}

// play presses Play at step 1, and lets it go on to step 3.
func (p playedPage) play(tb *tab) {
	tb.t.Helper()
	tb.click(p.button)
	p.awaitKeyEvent(tb)
}

func (p playedPage) awaitKeyEvent(tb *tab) {
	tb.t.Helper()
	tb.wait("html[data-plays]")
	if eval[string](tb, shownStep) != "3" {
		p.wantState(tb, "Pause", "2")
		tb.nextStep()
	}
	p.wantState(tb, "Pause", "3")
}

func (p playedPage) wantPause(tb *tab) {
	tb.t.Helper()
	p.wantState(tb, "Play", "3")
	want(tb.t, "whether a step is due", eval[bool](tb, "nextStep()"), false)
	want(tb.t, "whether the step has a time", tb.exists("html[data-step-time]"), false)
}

func setHidden(tb *tab, hidden string) {
	tb.t.Helper()
	eval[bool](tb, `(Object.defineProperty(document, "hidden", {value: `+hidden+`, configurable: true}), document.dispatchEvent(new Event("visibilitychange")))`)
}

// TestOnePlayer checks that Run, a walkthrough and a saved page play alike.
func TestOnePlayer(t *testing.T) {
	t.Parallel()
	base := common(t)
	file := fileURL(t, saved(t, base, "hdds-17458", "html", ""))
	chapter := base + "/s/hdds-17458/walk/summary"
	pages := []playedPage{
		{
			name:     "Run",
			button:   "#play",
			start:    at(base, "k=1&p=report"),
			end:      at(base, "k=27&p=report"),
			key:      kb.ArrowRight,
			keyShows: `#view[data-step="4"]`,
			text:     "#code > summary",
		},
		{
			name:     "walkthrough",
			button:   "#replay",
			start:    chapter + "?k=1",
			end:      chapter,
			key:      kb.ArrowLeft,
			keyShows: `#view[data-chapter="fixes"]`,
			text:     "#chapter",
		},
		{
			name:     "saved page",
			button:   "#play",
			start:    file + "#1",
			end:      file + "#27",
			key:      kb.ArrowRight,
			keyShows: `body[data-at="4"]`,
			text:     "#schedule > summary",
		},
	}
	byKey := func(key string) func(*tab, playedPage) {
		return func(tb *tab, p playedPage) {
			tb.press(key)
			p.awaitKeyEvent(tb)
			tb.press(key)
			p.wantPause(tb)
		}
	}
	pausedBy := func(act func(*tab, playedPage)) func(*tab, playedPage) {
		return func(tb *tab, p playedPage) {
			p.play(tb)
			want(tb.t, "whether the step has a time", tb.exists("html[data-step-time]"), true)
			act(tb, p)
			p.wantPause(tb)
		}
	}
	rows := []struct {
		name  string
		check func(*tab, playedPage)
	}{
		{"Space plays and pauses", byKey(" ")},
		{"k plays and pauses", byKey("k")},
		{"K plays and pauses", byKey("K")},
		{"the button pauses", pausedBy(func(tb *tab, p playedPage) { tb.click(p.button) })},
		{"Escape pauses", pausedBy(func(tb *tab, _ playedPage) { tb.press(kb.Escape) })},
		{"a click elsewhere pauses", pausedBy(func(tb *tab, p playedPage) { tb.click(p.text) })},
		{"a hidden page pauses", pausedBy(func(tb *tab, _ playedPage) { setHidden(tb, "true"); setHidden(tb, "false") })},
		{"a double click plays", func(tb *tab, p playedPage) {
			tb.doubleClick(p.button)
			p.awaitKeyEvent(tb)
		}},
		{"Space plays after a click", func(tb *tab, p playedPage) {
			tb.click(p.text)
			byKey(" ")(tb, p)
		}},
		{"a key pauses and acts", func(tb *tab, p playedPage) {
			p.play(tb)
			tb.press(p.key)
			tb.wait(p.keyShows)
			want(tb.t, "whether a step is due", eval[bool](tb, "nextStep()"), false)
		}},
		{"reduced motion stops at each key event", func(tb *tab, p playedPage) {
			tb.motion(false)
			defer tb.motion(true)
			tb.click(p.button)
			p.wantPause(tb)
			tb.click(p.button)
			p.wantState(tb, "Play", "7")
		}},
		{"the last step offers Replay", func(tb *tab, p playedPage) {
			openAnew(tb, p.end)
			want(tb.t, "the label", tb.text(p.button), "Replay")
			tb.click(p.button)
			p.wantState(tb, "Pause", "0")
		}},
	}
	for _, p := range pages {
		t.Run(p.name, func(t *testing.T) {
			t.Parallel()
			viewer := newViewer(t, holdSteps)
			for _, row := range rows {
				t.Run(row.name, func(t *testing.T) {
					tb := viewer.of(t)
					openAnew(tb, p.start)
					row.check(tb, p)
				})
			}
		})
	}
}

// openAnew loads a page, even if the address differs from the last one only in its fragment.
func openAnew(tb *tab, address string) {
	tb.t.Helper()
	if !strings.HasPrefix(address, "file:") {
		openLive(tb, address)
		return
	}
	tb.open(fileURL(tb.t, "<title>Another page</title>"))
	tb.open(address)
}

// TestPlayBeginsSooner checks that Play opens with the premise's bold part alone, if the panel shows the whole premise.
func TestPlayBeginsSooner(t *testing.T) {
	t.Parallel()
	const recordWait = `{ const set = setTimeout; setTimeout = (f, ms, ...args) => (f.name === "next" && (self.waited = ms), set(f, ms, ...args)); }`
	const msPerCharacter = 46
	base := common(t)
	tb := newViewer(t, holdSteps+";"+recordWait)
	for _, address := range []string{at(base, "k=0&p=report"), fileURL(t, saved(t, base, "hdds-17458", "html", "")) + "#0"} {
		for _, c := range []struct {
			width, height int
			opening       string
		}{{1366, 650, ".purpose > b"}, {390, 600, ".purpose"}} {
			tb.size(c.width, c.height)
			openAnew(tb, address)
			tb.click("#play")
			tb.wait("html[data-premise]")
			isInPanel := eval[bool](tb, `getComputedStyle(document.querySelector(".purpose")).visibility === "visible"`)
			want(t, "whether the panel shows the premise", isInPanel, c.opening != ".purpose")
			opening := eval[string](tb, `document.querySelector(`+quote(c.opening)+`).textContent.trim()`)
			want(t, "the opening of "+address, tb.text(".prologue"), opening)
			want(t, "its time", eval[int](tb, "waited"), msPerCharacter*len([]rune(opening)))
		}
	}
}

func TestSpeedIsRemembered(t *testing.T) {
	t.Parallel()
	tb := newViewer(t, holdSteps)
	openLive(tb, at(common(t), "k=2&p=report"))
	tb.selectOption("pace", "2000")
	tb.reload()
	tb.click("#play")
	tb.wait(`#view[data-step="3"]`)
	want(t, "the shortest time of a key event at half the speed", tb.attr("html", "data-step-time"), "3000")
}
