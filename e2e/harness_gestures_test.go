//go:build browser

package e2e_test

import (
	"context"
	"errors"
	"fmt"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

// A gesture is one input of a reader, made with the real mouse or keyboard. It names its control,
// and not what that does, so it can be made on any page that has the control.
type gesture interface {
	fmt.Stringer
	// isPossible reports whether the page that is shown has the control.
	isPossible(tb *tab) bool
	perform(tb *tab)
}

// clickOn is a click on the element of a selector.
type clickOn string

func (c clickOn) String() string  { return "click " + string(c) }
func (c clickOn) perform(tb *tab) { tb.t.Helper(); tb.click(string(c)) }

func (c clickOn) isPossible(tb *tab) bool {
	return eval[target](tb, "("+findTarget+")("+quote(string(c))+")").Why == ""
}

// A keystroke presses and releases a key.
type keystroke struct {
	key     string // as in KeyboardEvent.key
	shifted bool
}

var (
	keyRight    = keystroke{key: "ArrowRight"}
	keyLeft     = keystroke{key: "ArrowLeft"}
	keyPageDown = keystroke{key: "PageDown"}
)

// virtualKeys are the codes without which the browser's own controls ignore a key.
var virtualKeys = map[string]int64{"Enter": 13, "PageDown": 34, "End": 35, "Home": 36, "ArrowLeft": 37, "ArrowUp": 38, "ArrowRight": 39}

func (k keystroke) String() string {
	if k.shifted {
		return "Shift+" + k.key
	}
	return k.key
}

func (keystroke) isPossible(*tab) bool { return true }

func (k keystroke) perform(tb *tab) {
	tb.t.Helper()
	k.send(tb, "keyDown", false)
	k.send(tb, "keyUp", false)
}

// repeat sends what a keyboard does while the key stays down.
func (k keystroke) repeat(tb *tab, times int) {
	tb.t.Helper()
	for range times {
		k.send(tb, "keyDown", true)
	}
}

func (k keystroke) send(tb *tab, kind input.DispatchKeyEventType, isRepeat bool) {
	tb.t.Helper()
	const shift = 8 // the bit of the protocol
	e := input.DispatchKeyEventParams{Type: kind, Key: k.key, WindowsVirtualKeyCode: virtualKeys[k.key], AutoRepeat: &isRepeat}
	if k.shifted {
		e.Modifiers = shift
	}
	tb.step("press "+k.String(), func(ctx context.Context) error {
		return tb.act(ctx, func() error {
			_, err := chromedp.Call(ctx, input.DispatchKeyEvent, e)
			return err
		})
	})
}

// slideTo moves the slider to a step, by a click on the timeline beside its links.
type slideTo int

// findStep is a function that returns a point of the timeline at a step, or why there is none.
const findStep = `(step) => {
	const slider = document.getElementById("slider"), lines = slider?.closest(".lines");
	if (!lines || step > slider.max) return {why: "the timeline has no such step"};
	const knots = slider.closest(".timeline").dataset.axis.split(" ").map((knot) => knot.split(":").map(Number));
	const after = Math.max(1, knots.findIndex(([at]) => at >= step)), [from, to] = knots.slice(after - 1);
	const position = from[1] + (to[1] - from[1]) * (step - from[0]) / (to[0] - from[0] || 1);
	const axis = slider.parentElement.getBoundingClientRect(), {top, bottom} = lines.getBoundingClientRect();
	const x = axis.left + Math.max(1, Math.min(axis.width - 1, axis.width * position));
	for (let y = top + 2; y < bottom; y += 2) {
		const hit = document.elementFromPoint(x, y);
		if (lines.contains(hit) && !hit.closest("a, button")) return {x, y};
	}
	return {why: "links cover the step"};
}`

func (s slideTo) String() string          { return fmt.Sprint("slide to ", int(s)) }
func (s slideTo) find(tb *tab) target     { return eval[target](tb, fmt.Sprintf("(%s)(%d)", findStep, s)) }
func (s slideTo) isPossible(tb *tab) bool { return s.find(tb).Why == "" }

func (s slideTo) perform(tb *tab) {
	tb.t.Helper()
	at := s.find(tb)
	tb.step(s.String(), func(ctx context.Context) error {
		if at.Why != "" {
			return errors.New(at.Why)
		}
		return tb.act(ctx, func() error {
			return errors.Join(at.send(ctx, chromedp.MouseMoved), at.send(ctx, chromedp.MousePressed), at.send(ctx, chromedp.MouseReleased))
		})
	})
}

// performAll makes gestures, one after the other.
func performAll(tb *tab, gestures ...gesture) {
	tb.t.Helper()
	for _, g := range gestures {
		g.perform(tb)
	}
}
