package walkthroughview

import (
	"net/http"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"interleave/engine/address"
	"interleave/engine/teach/walkthrough"
	"interleave/web/internal/httpx"
	"interleave/web/internal/page"
	"interleave/web/internal/urls"
)

// withLectureStart returns the first chapter of a lecture for an address that has only its name, as in /walk/diverge.
// It returns any other address as it is. A chapter of the same name comes first.
func (h *Handler) withLectureStart(at address.Chapter) address.Chapter {
	lecture, _ := walkthrough.FindStop(h.view.Lectures, address.Chapter{Lecture: at.Name})
	if lecture == nil || at.Lecture != "" {
		return at
	}
	if i, _ := walkthrough.Find(urls.ContentsAt(h.URLs, at).Abouts, at); i >= 0 {
		return at
	}
	if lecture.Mistake != nil {
		return address.Chapter{Scenario: at.Scenario, Lecture: lecture.Name} // its page names the mistake
	}
	return lecture.Stops[0].At
}

// loadChapters returns the walkthrough that has the chapter at an address. If the lecture of the address is unknown,
// or does not teach that chapter, the chapter opens in its own walkthrough, and found has no lecture. A primer keeps
// the lecture, to lead back to it.
func (h *Handler) loadChapters(at address.Chapter) (whole *walkthrough.Walkthrough, found address.Chapter, err error) {
	lecture, i := walkthrough.FindStop(h.view.Lectures, at)
	if lecture != nil {
		if err := h.checkLecture(lecture); err != nil {
			return nil, at, err
		}
	}
	if !urls.IsInLecture(h.URLs, at) {
		at.Lecture = ""
	}
	if i < 0 {
		whole, err = h.loadWalkthrough(at.Scenario, walkthrough.InPrimer(at))
		return whole, at, err
	}
	if whole, err = lecture.Stops[i].Read(); err != nil {
		return nil, at, h.lectureError(err)
	}
	return whole, at, nil
}

// checkLecture returns the error page of a lecture with a mistake, or nil.
func (h *Handler) checkLecture(lecture *walkthrough.Lecture) error {
	mistake := lecture.Mistake
	if h.Hosting == page.Server { // a static site has only checked lectures, and its engine is slow to play them all
		mistake = lecture.Check()
	}
	if mistake != nil {
		return h.lectureError(mistake)
	}
	return nil
}

func (h *Handler) lectureError(mistake error) error {
	all := page.NavLink{Label: "All walkthroughs", Href: h.Path(urls.WalkthroughsPath)}
	return httpx.NewError(http.StatusUnprocessableEntity, "This lecture has a mistake", "stories/"+mistake.Error(), all)
}

// LectureWorksheetPage returns the handler of the worksheet of a lecture.
func (h *Handler) LectureWorksheetPage() http.HandlerFunc {
	return h.lectureHandoutPage("worksheet", urls.LectureWorksheetPath, Handout.lectureWorksheet)
}

// LectureNotesPage returns the handler of the speaker's notes on a lecture.
func (h *Handler) LectureNotesPage() http.HandlerFunc {
	return h.lectureHandoutPage("speaker’s notes", urls.LectureNotesPath, Handout.notes)
}

func (h *Handler) lectureHandoutPage(name string, route func(*walkthrough.Lecture) string, render func(Handout) templ.Component) http.HandlerFunc {
	at := func(sheet Handout) string { return h.Path(route(sheet.chapters[0].lecture)) }
	return httpx.PageHandler(h.Env, httpx.Page[Handout]{
		Parse:     h.newLectureHandout,
		Canonical: at,
		Document: func(r *http.Request, sheet Handout) templ.Component {
			sheet.Frame = h.Frame(sheet.Whole.Title+", "+name+" · Interleave", "stepping.css", "handout.css")
			sheet.Here = h.PrintedURL(r, at(sheet))
			return render(sheet)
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
	if err := h.checkLecture(lecture); err != nil {
		return sheet, err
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
