//go:build browser

package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"

	"interleave/scenarios"
)

// misplacedNames lists the names and dots that overlap another one or stick out of the bar.
const misplacedNames = `(() => {
	const bar = document.querySelector(".time").getBoundingClientRect(), slack = 2;
	const parts = [...document.querySelectorAll(".time .key-event :is(text, .num)")]
		.map((e) => [e.textContent, e.getBoundingClientRect()]).filter(([, r]) => r.width);
	const overlap = (a, b) => a !== b && a.left < b.right && b.left < a.right && a.top + slack < b.bottom && b.top + slack < a.bottom;
	const isMisplaced = ([, a]) => a.left < bar.left || a.right > bar.right || parts.some(([, b]) => overlap(a, b));
	return parts.length ? parts.filter(isMisplaced).map(([text]) => text).join() : "no name";
})()`

func TestTimelineOfEachReport(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	for _, s := range scenarios.All() {
		openLive(tb, base+"/s/"+s.ID+"?k=5&p=report")
		for _, size := range [][2]int{{390, 844}, {820, 1180}, {1280, 720}, {1440, 900}} {
			tb.size(size[0], size[1])
			want(t, "the misplaced names of "+s.ID, eval[string](tb, misplacedNames), "")
		}
	}
}

func TestKeyEventsAndSkips(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		tb := newTab(t, s)
		tb.open(common(t) + "/s/hdds-16832?v=a.add-always&k=0&p=report")
		settled(tb, s)
		for _, move := range [][2]string{{".key-event[data-step='52']", "52"}, {"#go-forward", "57"}, {"#go-back", "52"}} {
			tb.click(move[0])
			tb.wait("#view[data-step='" + move[1] + "']")
		}
		if s == scriptOn {
			eval[bool](tb, `dispatchEvent(new KeyboardEvent("keydown", {key: "ArrowLeft", shiftKey: true}))`)
			tb.wait("#view[data-step='50']")
		}
	})
}

func TestValueHistory(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) {
		run := common(t) + "/s/hdds-16810?k=12&p=report"
		tb := newTab(t, s)
		tb.open(run)
		settled(tb, s)
		if s == scriptOn {
			tb.click(".stage [data-cell='d3/container/bcsid']")
		} else {
			tb.click("#open-histories")
			tb.press(kb.Tab + kb.Enter)
		}
		tb.wait(".has-history")
		tb.awaitsAddress(run + "&g=container.bcsid")
		want(t, "the last BCSID of d3", tb.text(".curve-values > .is-false > b"), "4 ✕")
		tb.click("#go-back")
		tb.wait("#view[data-step='11'] .has-history")
		tb.click("#close-history")
		tb.wait("#mark-failure")
	})
}
