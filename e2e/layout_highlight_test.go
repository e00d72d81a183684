//go:build browser

package e2e_test

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"image/color"
	"image/png"
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// Two notes on the same step. The first points at the double buffer of om2.
const (
	noteOnPlace   = "/s/hdds-17458/walk/shared-notes?text=1.175.7oC8QlHHInOEb08iBXDxOCT9WWsl8I9YOSy01KUdLnaHgjVTeIptVXpdpYFmxkPMjTT5BgE9dCap21V0A1aCgXHLQskKVIGl9Cp6P3B5eknilPUpjp37A4uwslioALOAFX8itexyx8pAYNPVODWsf1KZgzKr819XvIR7MwmoIUlD8F4"
	noteOnNothing = "/s/hdds-17458/walk/shared-notes?text=1.129.rto6MOH6EKmidkDyIA4yMi3hLsttj3Zr5SurFRdale3fLVsGAqId0egiw5ceAzFtHKuI9I4gg8wS5fwhaV33XMypas8fYaWC9OLxsyyL9pWenGNOos9DVbW02aQmTYTFA"
)

// TestHighlightStandsOut compares the pixels at the corners of what a note or a chapter points at with those of a
// page that points at nothing.
func TestHighlightStandsOut(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newPaintingTab(t)
	tb.motion(false)
	openOtherNote := func() { tb.open(base + noteOnNothing) }
	removeHighlights := func() {
		eval[int](tb, `(document.querySelectorAll(".front").forEach(p => p.classList.remove("front")), 0)`)
	}
	for _, c := range []struct {
		link           string
		width          int
		isDark         bool
		pointAtNothing func()
	}{
		{noteOnPlace, 1366, false, openOtherNote},
		{noteOnPlace, 390, true, removeHighlights},
		{"/s/hdds-17458/walk/purge", 1366, true, removeHighlights},  // rows
		{"/s/hdds-16804/walk/twice", 1366, false, removeHighlights}, // cards
	} {
		tb.size(c.width, 1200)
		tb.dark(c.isDark)
		tb.open(base + c.link)
		places := eval[[][4]int](tb, `[...document.querySelectorAll(".stage .front")].filter(p => p.checkVisibility({visibilityProperty: true}))
			.map(p => p.getBoundingClientRect()).map(r => [r.left, r.top, r.right, r.bottom].map(Math.round))`)
		if len(places) == 0 {
			t.Errorf("%.40s points at nothing", c.link)
		}
		marked := tb.pixels()
		c.pointAtNothing()
		plain := tb.pixels()
		for _, p := range places {
			for _, corner := range []image.Point{{p[0], p[1]}, {p[2], p[1]}, {p[0], p[3]}, {p[2], p[3]}} {
				const reach, leastPixels = 14, 24 // two arms of the edge
				around := image.Rectangle{corner, corner}.Inset(-reach)
				if n := countContrasting(marked, plain, around); n < leastPixels {
					t.Errorf("%.40s at %d px: %d pixels set the corner %v apart, want at least %d",
						c.link, c.width, n, corner, leastPixels)
				}
			}
		}
	}
}

// pixels returns a picture of the window.
func (tb *tab) pixels() (picture image.Image) {
	tb.t.Helper()
	if !tb.paints {
		tb.t.Fatal("this tab may show no pixels: take one from newPaintingTab")
	}
	tb.step("take a picture", func(ctx context.Context) error {
		shot, err := chromedp.Call(ctx, page.CaptureScreenshot, page.CaptureScreenshotParams{})
		if err != nil {
			return err
		}
		picture, err = png.Decode(bytes.NewReader(shot.Data))
		return err
	})
	return picture
}

// countContrasting counts the pixels of an area whose brightness in a and b differs by a third of its range.
func countContrasting(a, b image.Image, area image.Rectangle) (n int) {
	brightness := func(c color.Color) int { return int(color.GrayModel.Convert(c).(color.Gray).Y) }
	for y := area.Min.Y; y < area.Max.Y; y++ {
		for x := area.Min.X; x < area.Max.X; x++ {
			difference := brightness(a.At(x, y)) - brightness(b.At(x, y))
			if max(difference, -difference) > 255/3 {
				n++
			}
		}
	}
	return n
}

// The red entry of a log has its ✕ exactly once, whether or not its word fits.
func TestRedEntryKeepsItsSign(t *testing.T) {
	t.Parallel()
	const oneEntryBehind = "/s/hdds-16832?v=cut.on&e=st1.bs2.r1-2.r1-2.c1.l2.cf1.cf2.cf2.bs3.r1-2.r1-3.r1-3.r1-3.c1.l2.l3" +
		".cf1.cf2.cf3.cf3.cf3.el2.r2-3.c2.cf2.sn2.n2-1.in1.if1.l3.cf3.n2-1.in1.if1"
	const countSigns = `[...document.querySelectorAll(".entries .harm.badged > b")]
		.filter((e) => e.checkVisibility() && getComputedStyle(e, "::before").content.includes("✕")).length`
	tb := newTab(t, scriptOff)
	for name, link := range map[string]string{"a narrow gap": oneEntryBehind, "a wide gap": "/s/hdds-16832?p=report"} {
		tb.open(common(t) + link)
		tb.atEachSize(screens, func(size [2]int) {
			want(t, fmt.Sprint("the signs on ", name, " at ", size), eval[int](tb, countSigns), 1)
		})
	}
}
