//go:build browser

package e2e_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// TestKeysAfterAClick checks that a control which the mouse has focused keeps no key for itself.
func TestKeysAfterAClick(t *testing.T) {
	t.Parallel()
	const columns, plays = ".more-places label", "#play[aria-pressed=true]"
	viewer := newViewer(t, holdSteps)
	for _, c := range []struct {
		name, click, key string
		want             string // a selector
	}{
		{name: "more columns, then Next", click: columns, key: kb.ArrowRight, want: `#view[data-step="6"]`},
		{name: "more columns, then End", click: columns, key: kb.End, want: `#view[data-step="19"]`},
		{name: "more columns, then the patch", click: columns, key: "p", want: "#ending-second[aria-current]"},
		{name: "more columns, then k", click: columns, key: "k", want: plays},
		{name: "more columns, then Space", click: columns, key: " ", want: "#view:has(.unfold:checked) " + plays},
		{name: "Patched, then Space", click: "#ending-second", key: " ", want: plays},
		{name: "the story, then Space", click: `.beat[data-step="7"]`, key: " ", want: plays},
		{name: "Code, then Space", click: "#code>summary", key: " ", want: plays},
		{name: "a switch, then Space", click: "#patch-om1", key: " ", want: "#view:has(#patch-om1[aria-checked=true]) " + plays},
	} {
		t.Run(c.name, func(t *testing.T) {
			tb := viewer.of(t)
			link := at(common(t), "k=5&p=report")
			if c.click == columns {
				link = common(t) + "/s/hdds-16810?k=5&p=report" // a laptop folds no column of HDDS-17458
			}
			openLive(tb, link)
			tb.click(c.click)
			tb.press(c.key)
			want(t, "whether the page has "+c.want, tb.exists(c.want), true)
		})
	}
	t.Run("the speed, then Next", func(t *testing.T) {
		tb := viewer.of(t)
		openLive(tb, at(common(t), "k=5&p=report"))
		tb.click("#pace")
		// The browser's own list is out of reach of the protocol's mouse.
		performAll(tb, keystroke{key: "ArrowUp"}, keystroke{key: "Enter"})
		const pace = `document.getElementById("pace").value`
		tb.awaits("half the speed", func() bool { return eval[string](tb, pace) == "2000" })
		tb.press(kb.ArrowRight)
		want(t, "the step", tb.attr("#view", "data-step"), "6")
		want(t, "the speed", eval[string](tb, pace), "2000")
	})
	t.Run("a text field during Play", func(t *testing.T) {
		tb := viewer.of(t)
		openLive(tb, at(common(t), "k=5&p=report"))
		// The protocol types a letter even if the page has cancelled its key, so the event is the test's own.
		const isTyped = `document.body.appendChild(document.createElement("input"))
			.dispatchEvent(new KeyboardEvent("keydown", {key: %s, bubbles: true, cancelable: true}))`
		for _, key := range []string{"k", " "} {
			tb.click("#play")
			tb.wait(plays)
			want(t, "whether the field gets "+quote(key), eval[bool](tb, fmt.Sprintf(isTyped, quote(key))), true)
		}
	})
	t.Run("Tab, then Space", func(t *testing.T) {
		tb := viewer.of(t)
		openLive(tb, at(common(t), "k=5&p=report"))
		tb.click("#patch-om1")
		tabTo(tb, "#patch-om2")
		for _, isOn := range []string{"true", "false"} {
			tb.press(" ")
			want(t, "whether om2 is patched", tb.attr("#patch-om2", "aria-checked"), isOn)
			want(t, "whether it plays", tb.exists(plays), false)
		}
	})
}
