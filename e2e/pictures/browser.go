//go:build browser

package main

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"image/png"
	"os"
	"slices"
	"strconv"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// The size of a picture, in pixels.
const width, height = 1366, 720

const (
	waitTimeout  = time.Minute // for one thing to happen on a page
	pollInterval = 20 * time.Millisecond
)

// browser is a Chromium process. After the first error its tabs do nothing, so that a script of
// clicks needs one check at its end.
type browser struct {
	ctx  context.Context
	base string // of the server
	stop func()
	err  error
}

func startBrowser(ctx context.Context, base string) (*browser, error) {
	// The only pages are our own, and in many containers the sandbox cannot start.
	extra := []chromedp.ExecAllocatorOption{chromedp.NoSandbox, chromedp.Flag("disable-lcd-text", true)}
	options := slices.Concat(chromedp.DefaultExecAllocatorOptions[:], extra)
	if path := os.Getenv("CHROMIUM"); path != "" {
		options = append(options, chromedp.ExecPath(path))
	}
	allocator, stop := chromedp.NewExecAllocator(ctx, options...)
	b := &browser{base: base, stop: stop}
	b.ctx, _ = chromedp.NewContext(allocator)
	if err := chromedp.Do(b.ctx); err != nil {
		stop()
		return nil, fmt.Errorf("starting Chromium: %w", err)
	}
	return b, nil
}

// tab is a window with cookies of its own.
type tab struct {
	*browser
	ctx context.Context
}

func (b *browser) newTab() tab {
	ctx, _ := chromedp.NewContext(b.ctx, chromedp.WithNewBrowserContext()) // it ends with the browser
	t := tab{b, ctx}
	t.tryAction("opening a tab", func() error {
		if err := chromedp.Do(ctx); err != nil {
			return err
		}
		metrics := emulation.SetDeviceMetricsOverrideParams{Width: width, Height: height, DeviceScaleFactor: 1}
		_, err := chromedp.Call(ctx, emulation.SetDeviceMetricsOverride, metrics)
		return err
	})
	return t
}

// tryAction calls f unless the browser has failed before, and records its error, prefixed with
// what.
func (t tab) tryAction(what string, f func() error) {
	if t.err != nil {
		return
	}
	if err := f(); err != nil {
		t.err = fmt.Errorf("%s: %w", what, err)
	}
}

// openPage loads a path of the server, and waits for an element of the new page.
func (t tab) openPage(path, selector string) {
	t.waitUntilTrue(`window.isOld = true`)
	t.tryAction("opening "+path, func() error {
		_, err := chromedp.Call(t.ctx, page.Navigate, page.NavigateParams{URL: t.base + path})
		return err
	})
	t.waitUntilTrue(`!window.isOld && document.readyState === "complete"`)
	t.waitForElement(selector)
}

// waitUntilTrue evaluates a JavaScript expression until it is true, or waitTimeout has passed.
func (t tab) waitUntilTrue(expression string) {
	t.tryAction("waiting for "+expression, func() error {
		ctx, cancel := context.WithTimeout(t.ctx, waitTimeout)
		defer cancel()
		// Evaluating fails during a navigation, so an error only means another try.
		for ; ctx.Err() == nil; time.Sleep(pollInterval) {
			if is, err := chromedp.Run(ctx, chromedp.Evaluate[bool]("!!("+expression+")")); err == nil && is {
				return nil
			}
		}
		return ctx.Err()
	})
}

func (t tab) waitForElement(selector string) { t.waitUntilTrue(querySelectorJS(selector)) }

func (t tab) click(selector string) {
	t.waitForElement(selector)
	t.evalString(querySelectorJS(selector) + ".click()")
}

// evalString evaluates a JavaScript expression, and returns its value as a string.
func (t tab) evalString(expression string) (value string) {
	t.tryAction("reading "+expression, func() (err error) {
		value, err = chromedp.Run(t.ctx, chromedp.Evaluate[string]("String("+expression+")"))
		return err
	})
	return value
}

func (t tab) screenshot() (picture image.Image) {
	t.tryAction("taking a picture", func() error {
		shot, err := chromedp.Call(t.ctx, page.CaptureScreenshot, page.CaptureScreenshotParams{})
		if err == nil {
			picture, err = png.Decode(bytes.NewReader(shot.Data))
		}
		return err
	})
	return picture
}

// querySelectorJS returns a JavaScript expression for the first element that matches a selector.
func querySelectorJS(selector string) string {
	return "document.querySelector(" + strconv.Quote(selector) + ")"
}
