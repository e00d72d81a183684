//go:build browser

package e2e_test

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"github.com/chromedp/chromedp"
)

// BenchmarkClickToScreen measures the time from a click on Next until the step is on the screen, with motion, for a
// reader who looks at each step for a second. It measures this tree, and beside it the programs that VIZ_COMPARE lists.
func BenchmarkClickToScreen(b *testing.B) {
	const clicks = 11
	for _, id := range ticketIDs {
		for _, program := range comparedPrograms(b) {
			b.Run(id+"/"+filepath.Base(program), func(b *testing.B) {
				base := startServer(b, exec.Command(program, "serve", "--addr", "127.0.0.1:0", "--data", b.TempDir()))
				tb := newTab(b, scriptOn)
				tb.size(1440, 780)
				tb.motion(true)
				var times []float64
				for b.Loop() {
					openLive(tb, base+"/s/"+id+"?k=0&p=report")
					eval[bool](tb, watchScreen)
					for range clicks {
						times = append(times, timeClick(tb, "#go-forward"))
					}
				}
				b.ReportMetric(0, "ns/op")
				report(b, "click", times)
			})
		}
	}
}

// watchScreen is a script that makes self.untilShown a promise of the milliseconds from the last click to its step.
// It adds a text to the frame that has the step. Element Timing says when that frame was presented, after its raster.
const watchScreen = `(() => {
	const corner = document.body.appendChild(document.createElement("div"));
	Object.assign(corner.style, {position: "fixed", top: 0, left: 0, width: "20px", height: "20px", contain: "strict", zIndex: 99});
	let presented;
	addEventListener("click", ({timeStamp}) => {
		self.untilShown = new Promise((resolve) => (presented = resolve)).then((time) => time - timeStamp);
	}, true);
	new MutationObserver(() => {
		const probe = Object.assign(document.createElement("div"), {textContent: "."});
		probe.setAttribute("elementtiming", "step");
		corner.replaceChildren(probe);
	}).observe(document.getElementById("view"), {attributeFilter: ["data-step"]});
	new PerformanceObserver((list) => {
		const [frame] = list.getEntries();
		presented(frame.presentationTime || frame.renderTime);
	}).observe({type: "element"});
	return true;
})()`

// timeClick clicks as a reader does, and returns the milliseconds until the step is on the screen. It waits inside the
// page, because polling would add to the work of the main thread.
func timeClick(tb *tab, selector string) float64 {
	const look, press = 1000, 80 // milliseconds
	pause := func(ms int) { awaitMillis(tb, fmt.Sprintf("new Promise((done) => setTimeout(done, %d, 0))", ms)) }
	pause(look)
	tb.step("click "+selector, func(ctx context.Context) error {
		at, err := tb.aim(ctx, selector)
		if err != nil {
			return err
		}
		if err := at.press(ctx, selector, scriptOn); err != nil {
			return err
		}
		pause(press)
		return at.send(ctx, chromedp.MouseReleased)
	})
	return awaitMillis(tb, "untilShown")
}

// awaitMillis runs an asynchronous measurement.
func awaitMillis(tb *tab, call string) (ms float64) {
	tb.t.Helper()
	tb.step(call, func(ctx context.Context) (err error) {
		ms, err = chromedp.Run(ctx, chromedp.Evaluate[float64](call, chromedp.EvalAwaitPromise))
		return err
	})
	return ms
}

// report gives the median and the 99th percentile in milliseconds.
func report(b *testing.B, name string, ms []float64) {
	slices.Sort(ms)
	b.ReportMetric(ms[len(ms)/2], name+"-p50-ms")
	b.ReportMetric(ms[len(ms)*99/100], name+"-p99-ms")
}
