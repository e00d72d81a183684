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

// The address gains events as Play enters the tail.
func TestUndoOutlastsTheTail(t *testing.T) {
	t.Parallel()
	failure := common(t) + "/s/hdds-16810?k=12&p=report"
	tb := newTab(t, scriptOn)
	openLive(tb, failure)
	tb.click("#with-patch")
	tb.press(kb.End)
	tb.wait("#other-run")
	tb.click("#take-back:not([hidden])")
	tb.awaitsAddress(failure)
}

func TestUndoForgetsAWayThatWasLeft(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	openLive(tb, base+"/s/hdds-16810?a=99&p=patched")
	tb.click("#other-run")
	tb.wait("#take-back:not([hidden])")
	way := tb.location()
	openLive(tb, base+"/s/hdds-16810?k=12&p=report")
	openLive(tb, way)
	want(t, "whether Undo leads to the earlier visit", visible(tb, "#take-back"), false)
}

func TestDragOfThePlayheadIsOneEntryOfTheHistory(t *testing.T) {
	t.Parallel()
	start := common(t) + "/s/hdds-17458?k=2&p=report"
	tb := newTab(t, scriptOn)
	openLive(tb, start)
	entries := eval[int](tb, "history.length")
	from := slideTo(5).find(tb)
	tb.step("press the timeline", func(ctx context.Context) error {
		return errors.Join(from.send(ctx, chromedp.MouseMoved), from.send(ctx, chromedp.MousePressed))
	})
	tb.wait("#view[data-step='5']")
	to := slideTo(9).find(tb)
	tb.step("drag and release", func(ctx context.Context) error {
		drag := input.DispatchMouseEventParams{Type: chromedp.MouseMoved, X: to.X, Y: to.Y, Button: input.MouseButtonLeft, Buttons: 1}
		_, err := chromedp.Call(ctx, input.DispatchMouseEvent, drag)
		return errors.Join(err, to.send(ctx, chromedp.MouseReleased))
	})
	tb.wait("#view[data-step='9']")
	want(t, "the entries of a drag", eval[int](tb, "history.length")-entries, 1)
	tb.back()
	tb.awaitsAddress(start)
}

func TestPlayOfTwoRunsGoesOnAfterTheFirstFailure(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	openLive(tb, common(t)+"/s/hdds-17458?k=25&w=patched&p=report")
	tb.motion(true)
	tb.click("#play")
	tb.wait("#view[data-step='32']")
}
