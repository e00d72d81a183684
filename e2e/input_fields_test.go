//go:build browser

package e2e_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

// TestFieldsNeedNoZoom looks for text below 16 px in fields, into which an iPhone would zoom.
func TestFieldsNeedNoZoom(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	tb.touch()
	tb.size(390, 664)
	for _, page := range []string{"/", "/import", journeyStart} {
		tb.open(base + page)
		sizes := eval[[]float64](tb, `[...document.querySelectorAll("select, textarea, input:not([type]), input[type=text]")].map(e => parseFloat(getComputedStyle(e).fontSize))`)
		if len(sizes) == 0 || slices.Min(sizes) < 16 {
			t.Errorf("the fields of %s have the font sizes %v, want at least 16 px each", page, sizes)
		}
	}
}

// TestShortcutsOnOtherKeyboards presses v with Caps Lock, in Cyrillic, and where Dvorak has it.
func TestShortcutsOnOtherKeyboards(t *testing.T) {
	t.Parallel()
	base := common(t)
	tb := newTab(t, scriptOn)
	for key, code := range map[string]string{"V": "KeyV", "м": "KeyV", "v": "Period"} {
		openLive(tb, base+journeyStart)
		tb.step("press "+key, func(ctx context.Context) error {
			_, err := chromedp.Call(ctx, input.DispatchKeyEvent, input.DispatchKeyEventParams{Type: "keyDown", Key: key, Code: code})
			return err
		})
		tb.wait(`#view[data-step="15"]`)
	}
}

func TestSelectTheStoryAndThePatch(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	openLive(tb, common(t)+"/s/hdds-17458?k=15&p=report")
	tb.step("drag over a row of the story", func(ctx context.Context) error {
		_, errAim := tb.aim(ctx, ".beat:not([aria-current]) > span")
		at, err := script[target](ctx, `(box => ({x: box.left + 10, y: box.top + 10}))(aimed.getBoundingClientRect())`)
		return errors.Join(errAim, err, useMouse(ctx, pointerDown, at.X, at.Y), useMouse(ctx, pointerMoves, at.X+30, at.Y),
			useMouse(ctx, pointerMoves, at.X+80, at.Y), useMouse(ctx, pointerUp, at.X+80, at.Y))
	})
	tb.wait("html:not([data-busy])")
	const isRowSelected = `!getSelection().isCollapsed && aimed.contains(getSelection().anchorNode)`
	want(t, "whether words of the row are selected", eval[bool](tb, isRowSelected), true)
	want(t, "the step", tb.attr("#view", "data-step"), "15")

	tb.unfold("code")
	copied := eval[string](tb, `getSelection().selectAllChildren(document.querySelector("#code .pseudocode ol:has([data-change=added])")), String(getSelection())`)
	if !strings.Contains(copied, "+") || strings.Contains(copied, "added:") || strings.Contains(copied, "ran:") {
		t.Errorf("a copy of the patch is %q, want only the diff", copied)
	}
	want(t, "whether a screen reader is told of an added line", tb.exists(`.pseudocode [aria-label="added:"]`), true)
}
