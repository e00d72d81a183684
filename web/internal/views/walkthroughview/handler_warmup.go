package walkthroughview

import (
	"context"
	"io"

	"interleave/engine/address"
)

// warmUpChapter has the caches behind a chapter filled while the server is idle. That matters most where a lecture
// goes on to another report, whose walkthrough has to be played and whose diagram has to be planned.
func (h *Handler) warmUpChapter(at address.Chapter) {
	var chapter resolvedChapter
	read := func(context.Context) (err error) {
		h.PanicLog.CatchPanic(at.Scenario, func() { chapter, err = h.resolveChapter(at) })
		return err
	}
	draw := func(ctx context.Context) (err error) {
		if chapter.whole == nil { // the chapter's own page says what is wrong
			return nil
		}
		h.PanicLog.CatchPanic(at.Scenario, func() {
			p := h.view.chapter(chapter.whole, chapter.at, func(path string) string { return path }, h.ShortLinkForm())
			err = p.Document().Render(ctx, io.Discard)
		})
		return err
	}
	h.WarmUp.Add(at.String(), read, draw)
}
