//go:build browser

package e2e_test

import (
	"context"
	"errors"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

const staleRead = "/s/hdds-17579?k=23&p=report"

// moveTheRead opens the strips from "Why?", moves the read to where it succeeds, and returns.
func moveTheRead(t *testing.T, tb *tab, base string) {
	const strips = `JSON.stringify([...document.querySelectorAll(".stretch")].map(e => e.getBoundingClientRect()))`

	tb.open(base + staleRead)
	tb.click("#move-failure")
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
	strips, tb := common(t)+staleRead+"&i=", newTab(t, scriptOn)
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
