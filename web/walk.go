package web

import (
	"fmt"
	"net/http"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/walk"
	"interleave/web/internal/page"
	"interleave/web/internal/storyview"
)

// foundChapter is a chapter of a walkthrough that has been read.
type foundChapter struct {
	at    address.Chapter
	whole *walk.Walk
	note  string // why an older link leads here; empty: there is nothing to say
}

// stories has what the pages of walkthroughs need.
func (s *site) stories() storyview.View {
	return storyview.View{Places: s.Places, Replays: s.replays, Note: s.failures.note}
}

// chapterPages are the pages of chapters.
func (s *site) chapterPages() kind[foundChapter] {
	chapter := func(r *http.Request, c foundChapter) storyview.Page {
		link := func(path string) string { return s.fullURL(r, path) }
		p := s.stories().Chapter(c.whole, c.at, link, s.shortForm())
		p.Here = s.printedURL(r, s.Path(c.at.String()))
		p.Notices = append(p.Notices, noticesOf(r)...)
		if c.note != "" {
			p.Notices = append(p.Notices, page.Notice{Text: c.note})
		}
		p.Preview = s.preview(p.Issue+": "+p.Heading, p.Summary, p.Stepping)
		return p
	}
	return kind[foundChapter]{
		parse: func(r *http.Request) (foundChapter, error) {
			at, err := s.chapter(r)
			if err != nil {
				return foundChapter{}, err
			}
			return s.resolved(at)
		},
		canonical: func(c foundChapter) string {
			if c.note != "" {
				return "" // it is shown under the address of the older link
			}
			return s.Path(c.at.String())
		},
		whole: func(r *http.Request, c foundChapter) templ.Component { return chapter(r, c).Whole() },
		part:  func(r *http.Request, c foundChapter) templ.Component { return chapter(r, c).Part() },
	}
}

// resolved finds the chapter that an address means.
func (s *site) resolved(at address.Chapter) (foundChapter, error) {
	whole, err := s.chapters(at.Scenario)
	if err != nil {
		return foundChapter{}, err
	}
	to, note, ok := storyview.Resolve(at, whole)
	if !ok {
		return foundChapter{}, &wrong{http.StatusNotFound, "There is nothing here", fmt.Sprintf("The walkthrough of %s has no chapter %s.", at.Scenario.Issue, engine.Quote(at.Name)),
			[]page.Way{{Label: "Begin the walkthrough", Href: s.Tour(at.Scenario, at.Short)}}}
	}
	return foundChapter{to, whole, note}, nil
}

// worksheets are the pages with all chapters of a walkthrough.
func (s *site) worksheets() kind[foundChapter] {
	at := func(c foundChapter) string { return s.Path(address.Whole(c.at.Scenario)) }
	return s.handouts("worksheet", at, storyview.Handout.Worksheet)
}

// speakerNotes are the pages for people who present a walkthrough.
func (s *site) speakerNotes() kind[foundChapter] {
	at := func(c foundChapter) string { return s.Notes(c.at.Scenario) }
	return s.handouts("speaker’s notes", at, storyview.Handout.Notes)
}

// handouts are documents to print. Nothing on them changes.
func (s *site) handouts(name string, at func(foundChapter) string, render func(storyview.Handout) templ.Component) kind[foundChapter] {
	return kind[foundChapter]{
		parse: func(r *http.Request) (foundChapter, error) {
			at, err := s.chapter(r)
			if err != nil {
				return foundChapter{}, err
			}
			whole, err := s.chapters(at.Scenario)
			return foundChapter{at: at, whole: whole}, err
		},
		canonical: at,
		whole: func(r *http.Request, c foundChapter) templ.Component {
			f := s.Frame(c.at.Scenario.Issue+", "+name+" · Interleave", "chapter.css", "walk.css")
			f.Here = s.printedURL(r, at(c))
			return render(storyview.Handout{Frame: f, View: s.stories(), Scenario: c.at.Scenario, Whole: c.whole})
		},
	}
}

// chapter reads the chapter that the route names; without one, the walkthrough.
func (s *site) chapter(r *http.Request) (address.Chapter, error) {
	path := "/s/" + chi.URLParam(r, "id") + "/walk"
	if rest := chi.URLParam(r, "*"); rest != "" {
		path += "/" + rest
	}
	return address.ParseChapter(s.scenariosFor(path), path, r.URL.RawQuery)
}

// chapters returns the walkthrough of a scenario. Its error has a page of its own.
func (s *site) chapters(sc *engine.Scenario) (*walk.Walk, error) {
	ways := []page.Way{{Label: "Step " + sc.Issue, Href: s.Path("/s/" + sc.ID)}}
	read, ok := s.walks[sc.ID]
	if !ok {
		return nil, &wrong{http.StatusNotFound, "There is nothing here", sc.Issue + " has no walkthrough.", ways}
	}
	whole, err := read()
	if err != nil {
		return nil, &wrong{http.StatusUnprocessableEntity, "This walkthrough has a mistake", "stories/" + err.Error(), ways}
	}
	return whole, nil
}

// nameChapter finds the chapter to which a state leads back. Older links have its number, not its name.
func (s *site) nameChapter(a address.Address) (address.Address, error) {
	if a.Chapter == 0 && a.Left.Name == "" {
		return a, nil
	}
	if !s.HasWalk(a.Scenario) {
		_, err := s.chapters(a.Scenario)
		return a, err
	}
	abouts := s.Contents(a.Scenario).Abouts
	at := address.Chapter{Scenario: a.Scenario, N: a.Chapter, Name: a.Left.Name}
	i, exact := walk.Find(abouts, at)
	if !exact && at.Name == "" {
		a.Notes = append(a.Notes, fmt.Sprintf("This link is from chapter %d of an older walkthrough, so the way back leads to the nearest one.", a.Chapter))
	}
	a.Chapter, at.N = 0, 0
	if i < 0 || i >= len(abouts) {
		a.Left = address.Chapter{}
		return a, nil
	}
	at.Name, at.Short = abouts[i].Name, a.Left.Short && abouts[i].Short
	a.Left = at
	return a, nil
}
