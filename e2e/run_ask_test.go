//go:build browser

package e2e_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// Two values that om1 and om2 have at step 15 of the report.
const (
	deleting = `#board [data-ask="om1/answer/4=OK"]`
	refusing = `#board [data-ask="om2/answer/4=CONTAINS_SNAPSHOT"]`
)

// TestAsk asks whether two answers can differ: with the mouse, with the keyboard, on a phone
// and without a script. Each leads to the same shortest run. Then it asks from its end on.
func TestAsk(t *testing.T) {
	t.Parallel()
	for name, ask := range map[string]func(*tab){
		"mouse":    pointed,
		"keyboard": typed,
		"phone": func(tb *tab) {
			tb.touch()
			tb.size(390, 844)
			pointed(tb)
		},
		"no script": chosen,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := scriptOn
			if name == "no script" {
				s = scriptOff
			}
			base := common(t)
			tb := newTab(t, s)
			tb.open(base + "/s/hdds-17458?k=15&p=report")
			settled(tb, s)
			if tb.exists("#asks[open]") || tb.exists(".pick") {
				t.Error("the question is open before anybody asks")
			}
			ask(tb)
			tb.wait("#asked")
			awaitText(tb, "#asked", "No run is shorter.") // than that of the page, which is known at once
			says(t, tb, "#asked", "Yes, in 15 steps.")
			says(t, tb, `[data-key="om1/answer/4"]`, "OK")
			says(t, tb, `[data-key="om2/answer/4"]`, "CONTAINS_SNAPSHOT")
			if s == scriptOn {
				want(t, "whether the board shows what was asked", tb.attr(deleting+">.pick", "aria-pressed"), "true")
			}
			if name == "phone" {
				axe(t, tb)
			}
			if found := eval[string](tb, tooWide); found != "" {
				t.Errorf("the page is too wide by %s", found)
			}
			from := `#asking [value="ask.15"]`
			if name == "keyboard" {
				tabTo(tb, from)
				tb.press(kb.Enter)
			} else {
				tb.click(from)
			}
			tb.awaits("the answer from this step on", func() bool { return strings.Contains(tb.text("#asked"), "it is so at step 15") })
			tb.click("#asked .quietlink")
			settled(tb, s)
			tb.awaits("the page without the question", func() bool { return !tb.exists("#asked") })
		})
	}
}

// pointed marks values on the board. One is pressed three times, which takes it back.
func pointed(tb *tab) {
	tb.unfold("still")
	tb.click("#asks>summary")
	tb.click(deleting + ">.pick")
	tb.click(refusing + ">.pick")
	for _, value := range []string{"om1/applied=4", "om1/applied≠4", ""} {
		tb.click(`.board [data-ask="om1/applied=4"]>.pick`)
		tb.awaits("the field", func() bool {
			all := "om1/answer/4=OK om2/answer/4=CONTAINS_SNAPSHOT"
			if value != "" {
				all += " " + value
			}
			return eval[string](tb, `document.getElementById("question").value`) == all
		})
	}
	tb.click("#asking button")
}

// typed opens the question, marks a value and writes the other one.
func typed(tb *tab) {
	tabTo(tb, "#still>summary")
	tb.press(kb.Enter)
	tb.wait("#still[open]>:not(summary,[data-stale])")
	tabTo(tb, "#asks>summary")
	tb.press(kb.Enter)
	tb.wait(deleting + ">.pick")
	tabTo(tb, deleting+">.pick")
	tb.press(" ")
	tabTo(tb, "#question")
	tb.press(kb.End + " and om2/answer/4=CONTAINS_SNAPSHOT" + kb.Enter)
}

// tabTo presses Tab until an element has the keyboard.
func tabTo(tb *tab, selector string) {
	for range 200 {
		if eval[bool](tb, fmt.Sprintf("document.activeElement.matches(%q)", selector)) {
			return
		}
		tb.press(kb.Tab)
	}
	tb.t.Fatalf("Tab never comes to %s", selector)
}

// chosen ticks values in the list.
func chosen(tb *tab) {
	tb.unfold("still")
	tb.click("#asks>summary")
	for _, value := range []string{"om1/answer/4=OK", "om2/answer/4=CONTAINS_SNAPSHOT"} {
		tb.click(fmt.Sprintf(`#asking details:has([value=%q])>summary`, value))
		tb.click(fmt.Sprintf(`#asking [value=%q]`, value))
	}
	tb.click("#asking button")
}
