//go:build browser

package e2e_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// With the browser's font size at "Very large", prose grows and still fits. Run, diagrams, bars and buttons stay.
func TestProseFollowsBrowserFontSize(t *testing.T) {
	t.Parallel()
	const report = "/s/hdds-17458"
	base := common(t)
	tb := newTab(t, scriptOff)
	for _, c := range []struct {
		path  string
		grows []string
		stays []string
	}{
		{path: report + "/walk/purge", grows: []string{".says p", ".ask h2"}, stays: []string{".bar", ".stage", ".turns .btn"}},
		{path: report + "/about", grows: []string{"h1", "#verdict", ".beat"}, stays: []string{".bar", ".stage", "main .btn"}},
		{path: report + "/check", grows: []string{"h1", ".outcome-cell"}, stays: []string{".bar"}},
		{path: "/help", grows: []string{".lead", "dl.wide dd"}, stays: []string{".bar", ".stage"}},
		{path: "/help/reference", grows: []string{"dl.marks dd"}, stays: []string{".bar"}},
		{path: report, stays: []string{".bar", ".stage", ".verdict", ".narrative"}},
	} {
		tb.open(base + c.path)
		for _, width := range []int{1280, 820, 390} {
			where := fmt.Sprintf("%s at %d px", c.path, width)
			tb.size(width, 720)
			setBrowserFontSize(tb, 16)
			usual := measureTexts(tb, append(c.grows, c.stays...))
			setBrowserFontSize(tb, 24)
			large := measureTexts(tb, append(c.grows, c.stays...))
			for _, selector := range c.grows {
				want(t, where+": the font size of "+selector, large[selector].Font, usual[selector].Font+8)
			}
			for _, selector := range c.stays {
				want(t, where+": the size of "+selector, large[selector], usual[selector])
			}
			want(t, where+": the prose that is cut", eval[string](tb, cutProse), "")
		}
	}
}

// cutProse lists the texts that are wider than their box or end outside of the window.
const cutProse = `[...document.querySelectorAll(":is(.telling, main.answer, main.help) :is(h1, h2, p, dt, dd, li, td)")]
	.filter(text => text.checkVisibility() && !text.closest(".stage, .timeline, .sr, .results"))
	.filter(text => text.scrollWidth > text.clientWidth + 1 || text.getBoundingClientRect().right > innerWidth)
	.map(text => text.textContent).join(" | ")`

// A textSize has the font size of an element and the size of its box, in whole pixels.
type textSize struct{ Font, Width, Height int }

// measureTexts measures the first element of each selector.
func measureTexts(tb *tab, selectors []string) map[string]textSize {
	tb.t.Helper()
	sizes := map[string]textSize{}
	for _, selector := range selectors {
		sizes[selector] = eval[textSize](tb, `(element => ({
			Font: Math.round(parseFloat(getComputedStyle(element).fontSize)),
			Width: element.offsetWidth,
			Height: element.offsetHeight,
		}))(document.querySelector(`+quote(selector)+`))`)
	}
	return sizes
}

// setBrowserFontSize sets the default font size, as the browser's settings do.
func setBrowserFontSize(tb *tab, pixels int64) {
	tb.t.Helper()
	tb.step("font size", func(ctx context.Context) error {
		sizes := &page.FontSizes{Standard: pixels}
		_, err := chromedp.Call(ctx, page.SetFontSizes, page.SetFontSizesParams{FontSizes: sizes})
		return err
	})
}
