//go:build browser

package e2e_test

import (
	"context"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

// dragFile sends events of a drag with a file or a folder, at a point that is outside all fields.
func dragFile(tb *tab, path string, events ...input.DispatchDragEventType) {
	data := &input.DragData{Items: []*input.DragDataItem{}, Files: []string{path}, DragOperationsMask: 1}
	for _, kind := range events {
		tb.step("drag "+filepath.Base(path), func(ctx context.Context) error {
			_, err := chromedp.Call(ctx, input.DispatchDragEvent, input.DispatchDragEventParams{Type: kind, X: 20, Y: 150, Data: data})
			return err
		})
	}
}

// A trace and its specification are dropped one after the other, and a wrong file is removed again.
func TestDropsAddUp(t *testing.T) {
	t.Parallel()
	folder, err := filepath.Abs("../engine/recorded/testdata/misread")
	if err != nil {
		t.Fatal(err)
	}
	tb := newTab(t, scriptOn)
	tb.open(common(t) + "/import")
	for i, name := range []string{"kitchen-field.out", "kitchen-mail.out", "Kitchen.tla"} {
		dragFile(tb, filepath.Join(folder, name), "dragEnter", "dragOver")
		tb.wait("html[data-dragging]")
		dragFile(tb, filepath.Join(folder, name), "drop")
		tb.awaits(name+" in the list", func() bool { return len(tb.texts(".chosen-files span")) == i+1 })
	}
	want(t, "whether the page still shows a target", tb.exists("html[data-dragging]"), false)
	tb.click(`[aria-label="Remove kitchen-mail.out"]`)
	want(t, "the files that are left", strings.Join(tb.texts(".chosen-files span"), " "), "kitchen-field.out Kitchen.tla")
	tb.click(".import form .primary")
	says(t, tb, ".side", "SomeoneCooks ==")
}
