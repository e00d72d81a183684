//go:build browser

package e2e_test

import (
	"context"
	"errors"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

// findTarget is a function that returns the point in an element to click, or
// why there is none: the first point from the middle of its boxes that belongs
// to it. The element is scrolled to only if it has none in view.
const findTarget = `selector => {
	if (document.querySelector("meta[http-equiv=refresh]")) return {why: "the page is about to load itself again"};
	const e = document.querySelector(selector);
	if (!e) return {why: "no such element"};
	if (e.matches(":disabled")) return {why: "disabled"};
	let why = "not visible";
	for (const scroll of [false, true]) {
		if (scroll) e.scrollIntoView({block: "center", inline: "center", behavior: "instant"});
		for (const r of e.getClientRects()) {
			if (!r.width || !r.height) continue;
			const x = r.left + r.width / 2, y = r.top + r.height / 2;
			const hit = document.elementFromPoint(x, y);
			if (e.contains(hit)) return window.aimed = e, {x, y};
			why = hit ? "covered by " + hit.cloneNode().outerHTML : "out of view";
		}
	}
	return {why};
}`

// checkPress is a function that returns what a press has hit instead of the element, if anything.
// It also begins to listen for the click.
const checkPress = `selector => {
	const hit = [...document.querySelectorAll(":active")].pop();
	const e = window.aimed?.matches(":active") ? aimed : hit?.closest(selector);
	if (!e) return "the press has hit " + (hit?.cloneNode().outerHTML ?? "nothing");
	window.awaitsClick = true;
	addEventListener("click", ({target}) => { window.awaitsClick = !e.contains(target); }, {capture: true, once: true});
	return "";
}`

// target is the result of findTarget.
type target struct {
	X   float64 `json:"x"`
	Y   float64 `json:"y"`
	Why string  `json:"why"`
}

// click clicks the first element of a selector with the mouse, once the page is idle and the element
// can be hit. It fails if the press hits something else, or if the element gets no click. Then it
// waits until the page is idle again, or the page to which the click has led.
func (tb *tab) click(selector string) {
	tb.t.Helper()
	tb.slowClick(selector, func() {})
}

// slowClick is click with something that happens between press and release.
func (tb *tab) slowClick(selector string, between func()) {
	tb.t.Helper()
	tb.step("click "+selector, func(ctx context.Context) error {
		at, err := tb.aim(ctx, selector)
		if err != nil {
			return err
		}
		return tb.act(ctx, func() error {
			if err := at.press(ctx, selector, tb.scripts); err != nil {
				return err
			}
			between()
			return at.release(ctx, tb.scripts)
		})
	})
}

// aim waits until the page is idle and an element can be hit.
func (tb *tab) aim(ctx context.Context, selector string) (at target, err error) {
	err = until(ctx, func() (string, error) {
		if reason, err := tb.whyBusy(ctx); reason != "" || err != nil {
			return reason, err
		}
		at, err = script[target](ctx, "("+findTarget+")("+quote(selector)+")")
		return at.Why, err
	})
	return at, err
}

func (at target) press(ctx context.Context, selector string, s scripting) error {
	// A move waits for the next frame, or else for five seconds. The shell without scripts draws no frames.
	if s == scriptOn {
		if err := at.send(ctx, chromedp.MouseMoved); err != nil {
			return err
		}
	}
	if err := at.send(ctx, chromedp.MousePressed); err != nil {
		return err
	}
	miss, err := script[string](ctx, "("+checkPress+")("+quote(selector)+")")
	if miss != "" {
		return errors.New(miss)
	}
	return err
}

func (at target) release(ctx context.Context, s scripting) error {
	if err := at.send(ctx, chromedp.MouseReleased); err != nil || s == scriptOff { // there no listener runs
		return err
	}
	isLost, err := script[bool](ctx, "!!window.awaitsClick")
	if isLost {
		return errors.New("the click was lost between press and release")
	}
	return err
}

func (at target) send(ctx context.Context, kind input.DispatchMouseEventType) error {
	e := input.DispatchMouseEventParams{Type: kind, X: at.X, Y: at.Y}
	if kind != chromedp.MouseMoved {
		e.Button = input.MouseButtonLeft
		e.ClickCount = 1
	}
	_, err := chromedp.Call(ctx, input.DispatchMouseEvent, e)
	return err
}
