package walkthroughview

import (
	"net/http"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"interleave/engine/address"
	"interleave/engine/teach/walkthrough"
	"interleave/web/internal/httpx"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

// loadChapters returns the walkthrough that has the chapter at an address. If the lecture of the address is unknown,
// or does not teach that chapter, the chapter opens in its own walkthrough, and found has no lecture.
func (h *Handler) loadChapters(at address.Chapter) (whole *walkthrough.Walkthrough, found address.Chapter, err error) {
	lecture, i := walkthrough.FindStop(h.view.Lectures, at)
	if lecture != nil && lecture.Mistake != nil {
		return nil, at, h.lectureError(lecture.Mistake)
	}
	if i < 0 {
		at.Lecture = ""
		whole, err = h.loadWalkthrough(at.Scenario, walkthrough.InPrimer(at))
		return whole, at, err
	}
	if whole, err = lecture.Stops[i].Read(); err != nil {
		return nil, at, h.lectureError(err)
	}
	return whole, at, nil
}

func (h *Handler) lectureError(mistake error) error {
	all := page.NavLink{Label: "All walkthroughs", Href: h.Path(places.WalkthroughsPath)}
	return httpx.NewError(http.StatusUnprocessableEntity, "This lecture has a mistake", "stories/"+mistake.Error(), all)
}

// LectureNotesPage returns the handler of the speaker's notes on a lecture.
func (h *Handler) LectureNotesPage() http.HandlerFunc {
	at := func(sheet Handout) string { return h.Path(places.LectureNotesPath(sheet.chapters[0].lecture)) }
	return httpx.PageHandler(h.Env, httpx.Page[Handout]{
		Parse:     h.newLectureHandout,
		Canonical: at,
		Document: func(r *http.Request, sheet Handout) templ.Component {
			sheet.Frame = h.Frame(sheet.Whole.Title+", speaker’s notes · Interleave", "stepping.css", "handout.css")
			sheet.Here = h.PrintedURL(r, at(sheet))
			return sheet.notes()
		},
	})
}

// newLectureHandout returns the handout of the lecture that the route names.
func (h *Handler) newLectureHandout(r *http.Request) (sheet Handout, err error) {
	at, err := h.parseChapter(r)
	if err != nil {
		return sheet, err
	}
	lecture, _ := walkthrough.FindStop(h.view.Lectures, address.Chapter{Lecture: chi.URLParam(r, "lecture")})
	if lecture == nil {
		return sheet, h.NotOffered(at.Scenario, "such lecture")
	}
	if lecture.Mistake != nil {
		return sheet, h.lectureError(lecture.Mistake)
	}
	sheet = Handout{View: h.view, Scenario: lecture.Host, Whole: &walkthrough.Walkthrough{Title: lecture.Title, IsLecture: true}}
	for _, stop := range lecture.Stops {
		whole, err := stop.Read()
		if err != nil {
			return sheet, h.lectureError(err)
		}
		sheet.addChapter(whole, stop.At, stop.Minutes)
	}
	return sheet, nil
}
