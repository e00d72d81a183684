//go:build browser

package e2e_test

import (
	"context"
	"errors"
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

const staleRead = "/s/hdds-17579?k=23&p=report"

// moveTheRead opens the strips by the link on its label, moves the read to where it succeeds, and returns.
func moveTheRead(t *testing.T, tb *tab, base string) {
	const strips = `JSON.stringify([...document.querySelectorAll(".stretch")].map(e => e.getBoundingClientRect()))`

	tb.open(base + staleRead)
	tb.click("#move-event")
	tb.awaitsAddress(base + staleRead + "&i=23")
	before := eval[string](tb, strips)
	tb.click(`[data-moment="29"]`)
	tb.awaitsAddress(base + staleRead + "&i=29")
	want(t, "the outcome", tb.attr(".ending.selected>*", "data-outcome"), "well")
	want(t, "the strips", eval[string](tb, strips), before)
	tb.click("#undo-move")
	tb.awaitsAddress(base + staleRead)
}

func TestMoveAnEvent(t *testing.T) {
	t.Parallel()
	eachScripting(t, func(t *testing.T, s scripting) { moveTheRead(t, newTab(t, s), common(t)) })
}

func TestMoveByKeysAndDragging(t *testing.T) {
	t.Parallel()
	strips := common(t) + staleRead + "&i="
	tb := newTab(t, scriptOn)
	tb.open(strips + "23")
	for _, c := range [][2]string{{kb.ArrowRight, "24"}, {kb.ArrowDown, "24.patched"}, {kb.ArrowLeft, "23.patched"}, {kb.ArrowUp, "23"}} {
		tb.press(c[0])
		tb.awaitsAddress(strips + c[1])
	}
	tb.step("drag without releasing", func(ctx context.Context) error {
		from, errFrom := tb.aim(ctx, `[data-moment="23"]`)
		to, errTo := tb.aim(ctx, `[data-moment="5"]`)
		errPress := from.send(ctx, chromedp.MousePressed)
		drag := input.DispatchMouseEventParams{Type: chromedp.MouseMoved, X: to.X, Y: to.Y, Button: input.MouseButtonLeft, Buttons: 1}
		_, errDrag := chromedp.Call(ctx, input.DispatchMouseEvent, drag)
		return errors.Join(errFrom, errTo, errPress, errDrag)
	})
	tb.awaitsAddress(strips + "5")
}

// A pointer presses, moves or releases at a place in the window.
type pointer func(ctx context.Context, phase int, x, y float64) error

const (
	pointerDown = iota
	pointerMoves
	pointerUp
)

func useMouse(ctx context.Context, phase int, x, y float64) error {
	event := []input.DispatchMouseEventParams{
		{Type: chromedp.MousePressed, Buttons: 1, ClickCount: 1},
		{Type: chromedp.MouseMoved, Buttons: 1},
		{Type: chromedp.MouseReleased, ClickCount: 1},
	}[phase]
	event.X, event.Y = x, y
	event.Button = input.MouseButtonLeft
	_, err := chromedp.Call(ctx, input.DispatchMouseEvent, event)
	return err
}

func useFinger(ctx context.Context, phase int, x, y float64) error {
	finger := []*input.TouchPoint{{X: x, Y: y}}
	_, err := chromedp.Call(ctx, input.DispatchTouchEvent, []input.DispatchTouchEventParams{
		{Type: "touchStart", TouchPoints: finger}, {Type: "touchMove", TouchPoints: finger}, {Type: "touchEnd", TouchPoints: finger[:0]},
	}[phase])
	return err
}

// middleOf returns the x and y of an element's middle in the window.
func (tb *tab) middleOf(selector string) [2]float64 {
	tb.t.Helper()
	return eval[[2]float64](tb, fmt.Sprintf(`(r => [r.x + r.width/2, r.y + r.height/2])(document.querySelector(%q).getBoundingClientRect())`, selector))
}

func TestDragTheLabel(t *testing.T) {
	t.Parallel()
	for name, use := range map[string]pointer{"mouse": useMouse, "touch": useFinger} {
		t.Run(name, func(t *testing.T) {
			run := common(t) + staleRead
			tb := newTab(t, scriptOn)
			if name == "touch" {
				tb.touch()
			}
			tb.open(run)
			start := tb.middleOf("#mark-failure")
			act := func(phase int, x float64) {
				tb.step("drag the read", func(ctx context.Context) error { return use(ctx, phase, x, start[1]) })
			}
			act(pointerDown, start[0])
			act(pointerMoves, start[0]-40)
			tb.step("wait for the strips", func(ctx context.Context) error {
				_, err := tb.aim(ctx, "#moved-event")
				return err
			})
			var x float64
			for _, c := range []struct{ moment, result, outcome string }{
				{moment: "19", result: "refused", outcome: "well"},
				{moment: "24", result: "missing", outcome: "healed"},
				{moment: "26", result: "found", outcome: "well"},
			} {
				x = tb.middleOf(`[data-moment="` + c.moment + `"]`)[0]
				act(pointerMoves, x)
				tb.awaitsAddress(run + "&i=" + c.moment)
				want(t, "the outcome", tb.attr(".ending.selected>*", "data-outcome"), c.outcome)
				label := tb.text("#moved-event")
				at := tb.middleOf("#moved-event")[0]
				if !strings.HasSuffix(label, c.result) || math.Abs(at-x) > 2 {
					t.Errorf("the label is %q at %.0f, want %q at %.0f", label, at, c.result, x)
				}
			}
			act(pointerUp, x)
			tb.click("#undo-move")
			tb.awaitsAddress(run)
			tb.click("#mark-cause")
			tb.awaitsAddress(strings.Replace(run, "k=23", "k=22", 1))
		})
	}
}

const divergence = "/s/hdds-17458?k=15&p=report"

// dropEviction drags om2's eviction in HDDS-17458 to just before the dot of a key event.
func dropEviction(tb *tab, use pointer, before int) {
	start := tb.middleOf(`.key-event[data-step="26"]`)
	target := tb.middleOf(fmt.Sprintf(`.key-event[data-step="%d"] .num`, before))[0] - 30
	for phase, x := range []float64{pointerDown: start[0], pointerMoves: target, pointerUp: target} {
		tb.step("drag the eviction", func(ctx context.Context) error { return use(ctx, phase, x, start[1]) })
	}
}

func TestDragOvertakes(t *testing.T) {
	t.Parallel()
	for name, use := range map[string]pointer{"mouse": useMouse, "touch": useFinger} {
		t.Run(name, func(t *testing.T) {
			base := common(t)
			tb := newTab(t, scriptOn)
			if name == "touch" {
				tb.touch()
			}
			tb.open(base + divergence)
			dropEviction(tb, use, 15)
			tb.awaitsAddress(base + divergence + "&i=26")
			want(t, "the outcome", tb.attr(".ending.selected>*", "data-outcome"), "well")

			tb.open(base + divergence)
			dropEviction(tb, use, 14)
			tb.awaitsAddress(base + "/s/hdds-17458?k=26&p=report&i=14")
			says(t, tb, ".notices", "needs step 14 first")
		})
	}
}

func TestOvertakeWithoutDragging(t *testing.T) {
	t.Parallel()
	const strips = "/s/hdds-17458?k=26&p=report&i=26"
	eachScripting(t, func(t *testing.T, s scripting) {
		base := common(t)
		tb := newTab(t, s)
		tb.open(base + strips)
		tb.click(`[data-blocked="15 15"][href$="i=26"]`)
		tb.awaitsAddress(base + divergence + "&i=26")
	})
	t.Run("keys", func(t *testing.T) {
		base := common(t)
		tb := newTab(t, scriptOn)
		tb.open(base + strips)
		for _, key := range []string{kb.ArrowLeft, kb.ArrowLeft, kb.ArrowLeft, kb.Enter} { // past the two that it needs
			tb.press(key)
		}
		tb.awaitsAddress(base + divergence + "&i=26")
	})
}
