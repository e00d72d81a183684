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
const width, height = 1280, 720

const (
	patience     = time.Minute // for one thing to happen on a page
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
	options := slices.Concat(chromedp.DefaultExecAllocatorOptions[:], []chromedp.ExecAllocatorOption{chromedp.NoSandbox, chromedp.Flag("disable-lcd-text", true)})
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
	t.do("opening a tab", func() error {
		if err := chromedp.Do(ctx); err != nil {
			return err
		}
		_, err := chromedp.Call(ctx, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{Width: width, Height: height, DeviceScaleFactor: 1})
		return err
	})
	return t
}

func (t tab) do(what string, f func() error) {
	if t.err != nil {
		return
	}
	if err := f(); err != nil {
		t.err = fmt.Errorf("%s: %w", what, err)
	}
}

// open loads a path of the server, and waits for an element of the new page.
func (t tab) open(path, selector string) {
	t.until(`window.isOld = true`)
	t.do("opening "+path, func() error {
		_, err := chromedp.Call(t.ctx, page.Navigate, page.NavigateParams{URL: t.base + path})
		return err
	})
	t.until(`!window.isOld && document.readyState === "complete"`)
	t.wait(selector)
}

// until evaluates an expression until it is true.
func (t tab) until(expression string) {
	t.do("waiting for "+expression, func() error {
		ctx, cancel := context.WithTimeout(t.ctx, patience)
		defer cancel()
		// A page that is being left answers with an error, and the next one answers better.
		for ; ctx.Err() == nil; time.Sleep(pollInterval) {
			if is, err := chromedp.Run(ctx, chromedp.Evaluate[bool]("!!("+expression+")")); err == nil && is {
				return nil
			}
		}
		return ctx.Err()
	})
}

func (t tab) wait(selector string) { t.until(query(selector)) }

func (t tab) click(selector string) {
	t.wait(selector)
	t.text(query(selector) + ".click()")
}

// text returns the value of an expression as a string.
func (t tab) text(expression string) (value string) {
	t.do("reading "+expression, func() (err error) {
		value, err = chromedp.Run(t.ctx, chromedp.Evaluate[string]("String("+expression+")"))
		return err
	})
	return value
}

func (t tab) screenshot() (picture image.Image) {
	t.do("taking a picture", func() error {
		shot, err := chromedp.Call(t.ctx, page.CaptureScreenshot, page.CaptureScreenshotParams{})
		if err == nil {
			picture, err = png.Decode(bytes.NewReader(shot.Data))
		}
		return err
	})
	return picture
}

func query(selector string) string { return "document.querySelector(" + strconv.Quote(selector) + ")" }
