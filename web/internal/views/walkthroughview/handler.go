package walkthroughview

import (
	"fmt"
	"net/http"
	"strings"
	"sync"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/quote"
	"interleave/engine/teach/notes"
	"interleave/engine/teach/walkthrough"
	"interleave/web/internal/httpx"
	"interleave/web/internal/page"
	"interleave/web/internal/replays"
	"interleave/web/internal/urls"
)

// Handler serves the chapters, the worksheet and the notes of each walkthrough.
type Handler struct {
	*httpx.Env
	view         View
	walkthroughs map[string]func() (*walkthrough.Walkthrough, error) // by scenario ID
	primers      map[string]func() (*walkthrough.Walkthrough, error)
}

// NewHandler returns a Handler that parses each walkthrough when it is first requested.
func NewHandler(env *httpx.Env, cache *replays.Cache) *Handler {
	h := &Handler{
		Env: env,
		view: View{
			URLs:     env.URLs,
			Replays:  cache,
			Course:   urls.Course(env.URLs),
			Lectures: urls.AllLectures(env.URLs),
			OnPanic:  env.PanicLog.Record,
			pictures: &sync.Map{},
		},
		walkthroughs: map[string]func() (*walkthrough.Walkthrough, error){},
		primers:      map[string]func() (*walkthrough.Walkthrough, error){},
	}
	for _, sc := range env.Catalog.Reports {
		if walkthrough.Has(sc) {
			h.walkthroughs[sc.ID] = sync.OnceValues(func() (*walkthrough.Walkthrough, error) { return walkthrough.Read(sc) })
		}
		if walkthrough.HasPrimer(sc) {
			h.primers[sc.ID] = sync.OnceValues(func() (*walkthrough.Walkthrough, error) { return walkthrough.ReadPrimer(sc) })
		}
	}
	return h
}

// CanonicalChapter returns the current address of a chapter, with the digest that it came with. It
// leaves an older link unchanged if the walkthrough has changed, so that the page can say so.
func (h *Handler) CanonicalChapter(at address.Chapter) (address.Chapter, error) {
	found, err := h.resolveChapter(at)
	if err != nil || found.warning != "" {
		return at, err
	}
	found.at.Digest = at.Digest
	return found.at, nil
}

// resolvedChapter is a chapter together with its parsed walkthrough.
type resolvedChapter struct {
	at      address.Chapter
	whole   *walkthrough.Walkthrough
	stops   []notes.Stop // a reader's notes, if the link carries them
	warning string       // why an older link leads here, or ""
}

// chapterPage is a [Page], or the page of a reader's note.
type chapterPage interface {
	Document() templ.Component
	Fragment() templ.Component
}

// ChapterPage returns the handler of a chapter.
func (h *Handler) ChapterPage() http.HandlerFunc {
	chapter := func(r *http.Request, c resolvedChapter) chapterPage {
		if c.stops != nil {
			return h.newNotePage(r, c)
		}
		link := func(path string) string { return h.FullURL(r, path) }
		p := h.view.chapter(c.whole, c.at, link, h.ShortLinkForm())
		p.Here = h.PrintedURL(r, h.Path(c.at.String()))
		p.Share.Alone = h.ShareFlag(r)
		p.Notices = append(p.Notices, httpx.RequestNotices(r)...)
		if c.warning != "" {
			p.Notices = append(p.Notices, page.Notice{Text: c.warning})
		}
		p.Preview = h.LinkPreview(p.Issue+": "+p.Heading, p.Summary, p.Stepping)
		if next, ok := p.chapter.nextChapter(); ok {
			h.warmUpChapter(next)
		}
		return p
	}
	return httpx.PageHandler(h.Env, httpx.Page[resolvedChapter]{
		Parse: func(r *http.Request) (resolvedChapter, error) {
			at, err := h.parseChapter(r)
			if err != nil {
				return resolvedChapter{}, err
			}
			return h.resolveChapter(at)
		},
		Canonical: func(c resolvedChapter) string {
			if c.warning != "" {
				return "" // no redirect, or the warning would be lost
			}
			return h.Path(c.at.String())
		},
		Document:  func(r *http.Request, c resolvedChapter) templ.Component { return chapter(r, c).Document() },
		Fragment:  func(r *http.Request, c resolvedChapter) templ.Component { return chapter(r, c).Fragment() },
		LeadsBack: true,
	})
}

// resolveChapter finds the chapter that an address names, and loads its walkthrough.
func (h *Handler) resolveChapter(at address.Chapter) (resolvedChapter, error) {
	if at.Text != "" {
		return resolveNotesChapter(at)
	}
	named, _ := walkthrough.FindStop(h.view.Lectures, at)
	whole, at, err := h.loadChapters(h.withLectureStart(at))
	if err != nil {
		return resolvedChapter{}, err
	}
	to, note, ok := resolve(at, whole)
	if !ok {
		detail := fmt.Sprintf("The walkthrough of %s has no chapter %s.", at.Scenario.Issue, quote.Input(at.Name))
		begin := page.NavLink{Label: "Begin the walkthrough", Href: h.FirstChapterURL(at.Scenario)}
		if named != nil {
			begin = page.NavLink{Label: "Begin the lecture", Href: h.Path(named.Stops[0].At.String())}
		}
		return resolvedChapter{}, httpx.NewError(http.StatusNotFound, "There is nothing here", detail, begin)
	}
	return resolvedChapter{at: to, whole: whole, warning: note}, nil
}

// WorksheetPage returns the handler of the printable page with all chapters.
func (h *Handler) WorksheetPage() http.HandlerFunc {
	at := func(c resolvedChapter) string {
		worksheet, _ := h.view.newShownChapter(c.whole, c.at).handoutURLs()
		return worksheet
	}
	return h.handoutPage("worksheet", at, Handout.worksheet)
}

// NotesPage returns the handler of the speaker's notes.
func (h *Handler) NotesPage() http.HandlerFunc {
	at := func(c resolvedChapter) string {
		_, notes := h.view.newShownChapter(c.whole, c.at).handoutURLs()
		return notes
	}
	return h.handoutPage("speaker’s notes", at, Handout.notes)
}

// handoutPage returns the handler of a document to print.
func (h *Handler) handoutPage(name string, at func(resolvedChapter) string, render func(Handout) templ.Component) http.HandlerFunc {
	return httpx.PageHandler(h.Env, httpx.Page[resolvedChapter]{
		Parse: func(r *http.Request) (resolvedChapter, error) {
			at, err := h.parseChapter(r)
			if err != nil {
				return resolvedChapter{}, err
			}
			whole, err := h.loadWalkthrough(at.Scenario, strings.Contains(chi.RouteContext(r.Context()).RoutePattern(), primerPath))
			return resolvedChapter{at: at, whole: whole}, err
		},
		Canonical: at,
		Document: func(r *http.Request, c resolvedChapter) templ.Component {
			sheet := h.view.newHandout(c.at.Scenario, c.whole)
			sheet.Frame = h.Frame(sheet.issueLabel()+", "+name+" · Interleave", "stepping.css", "handout.css")
			sheet.Here = h.PrintedURL(r, at(c))
			return render(sheet)
		},
	})
}

// parseChapter parses the chapter that the route names. Without one, the result has only the
// scenario.
func (h *Handler) parseChapter(r *http.Request) (address.Chapter, error) {
	path := "/s/" + chi.URLParam(r, "id") + "/walk"
	if rest := chi.URLParam(r, "*"); rest != "" {
		path += "/" + rest
	}
	return address.ParseChapter(h.Catalog.Candidates(path), path, r.URL.RawQuery)
}

// loadWalkthrough returns the walkthrough or the primer of a scenario. Its errors are ready to be
// shown as pages.
func (h *Handler) loadWalkthrough(sc *engine.Scenario, isPrimer bool) (*walkthrough.Walkthrough, error) {
	all := h.walkthroughs
	name := "walkthrough"
	if isPrimer {
		all = h.primers
		name = "primer"
	}
	read, ok := all[sc.ID]
	if !ok {
		return nil, h.NotOffered(sc, name)
	}
	whole, err := read()
	if err != nil {
		return nil, httpx.NewError(http.StatusUnprocessableEntity, "This walkthrough has a mistake", "stories/"+err.Error(),
			page.NavLink{Label: "Step " + sc.Issue, Href: h.Path("/s/" + sc.ID)})
	}
	return whole, nil
}
