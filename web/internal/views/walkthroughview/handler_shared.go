package walkthroughview

import (
	"fmt"
	"net/http"

	"interleave/engine/address"
	"interleave/engine/teach/notes"
	"interleave/engine/teach/walkthrough"
	"interleave/web/internal/httpx"
	"interleave/web/internal/views/notesview"
)

// resolveNotesChapter handles a link that carries a reader's notes. It builds a walkthrough with a chapter for
// each note, and returns the chapter that the link names. Each chapter has only a title and the address of its
// state, which is enough to play the steps between the notes.
func resolveNotesChapter(at address.Chapter) (resolvedChapter, error) {
	draft, packed, err := notes.Unpack(at.Text)
	if err != nil {
		return resolvedChapter{}, notesview.Refusal(err)
	}
	at.Text = packed
	whole := &walkthrough.Walkthrough{Title: "The notes of this link"}
	stops := draft.Stops(at.Scenario)
	for i, stop := range stops {
		whole.Chapters = append(whole.Chapters, walkthrough.Chapter{
			About: walkthrough.About{Name: address.NoteName(i + 1)}, N: i + 1, Title: stop.PlainTitle(), Shown: walkthrough.NarratedState{Address: stop.State},
		})
	}
	to, _, ok := resolve(at, whole)
	if !ok {
		detail := fmt.Sprintf("The last note of this link is number %d.", len(stops))
		return resolvedChapter{}, httpx.NewError(http.StatusNotFound, "There is no such note", detail)
	}
	return resolvedChapter{at: to, whole: whole, stops: stops}, nil
}

// newNotePage builds the page of one of the notes that a link carries.
func (h *Handler) newNotePage(r *http.Request, c resolvedChapter) notePage {
	p := h.view.buildNotePage(c, func(path string) string { return h.FullURL(r, path) }, h.ShortLinkForm())
	p.Here = h.PrintedURL(r, h.Path(c.at.String()))
	p.Share.Alone = h.ShareFlag(r)
	p.Notices = append(p.Notices, httpx.RequestNotices(r)...)
	p.Preview = h.LinkPreview("Somebody’s notes on "+p.Issue, p.Summary, p.Stepping)
	return p
}
