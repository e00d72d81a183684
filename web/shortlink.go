package web

import (
	"errors"
	"fmt"
	"net/http"
	"strings"

	"github.com/go-chi/chi/v5"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/sentences"
	"interleave/store"
	"interleave/web/internal/page"
)

// maxLinkForm is the length of what a form may send.
const maxLinkForm = 16 << 10

// shortForm is the form that makes a short link.
func (s *site) shortForm() page.ShortForm {
	if s.Store == nil {
		return page.ShortForm{Off: s.storeOff()}
	}
	return page.ShortForm{Action: s.Path("/l"), Class: s.Path("/room"), MaxTitle: store.MaxTitle, MaxNote: store.MaxNote}
}

// makeLink stores the state that the Share menu shows.
func (s *site) makeLink(w http.ResponseWriter, r *http.Request) error {
	given, back, err := s.linkInForm(w, r)
	if err != nil {
		return err
	}
	if !given.chapter.Is() {
		given.state = given.state.Stamped(s.replay(given.state).Digest())
	}
	l := store.Link{Address: given.path(), Title: r.PostForm.Get("title"), Note: r.PostForm.Get("note")}
	code, err := s.Store.PutLink(r.Context(), l)
	if err != nil {
		return s.storeFault(w, "The short link was not saved", err, back)
	}
	http.Redirect(w, r, s.Path("/l/"+code+"/made"), http.StatusSeeOther)
	return nil
}

// linkInForm reads the link in the form of the Share menu, which is about to be stored. back leads
// to its state.
func (s *site) linkInForm(w http.ResponseWriter, r *http.Request) (given pasted, back page.Way, err error) {
	if s.Store == nil {
		return given, back, s.noStore("Short links are off")
	}
	if wait := s.storing.wait(r); wait > 0 {
		seconds := seconds(wait)
		w.Header().Set("Retry-After", fmt.Sprint(seconds))
		return given, back, &wrong{http.StatusTooManyRequests, "This was too much at once", fmt.Sprintf("Nothing was saved. Go back, and press the button again in %s.", sentences.Count(seconds, "second", "seconds")), nil}
	}
	r.Body = http.MaxBytesReader(w, r.Body, maxLinkForm)
	err = r.ParseForm()
	if _, ok := errors.AsType[*http.MaxBytesError](err); ok {
		return given, back, &wrong{http.StatusRequestEntityTooLarge, "This is too much for a short link", fmt.Sprintf("Link, title and note have more than %d KiB together. Shorten the note.", maxLinkForm>>10), nil}
	}
	if err != nil {
		return given, back, &wrong{http.StatusBadRequest, "This form cannot be read", "Go back, reload the page and press the button again.", nil}
	}
	given, err = s.pasted(r.PostForm.Get("link"))
	switch a := given.state; {
	case err != nil:
		return given, back, err
	case a.Unknown != nil:
		return given, back, &address.Fault{Kind: address.Malformed, Scenario: a.Scenario, Sentence: fmt.Sprintf("%s has no event %s, so no short link was made.", a.Scenario.Issue, engine.Quote(a.Unknown[0]))}
	case !given.isState():
		return given, back, &address.Fault{Kind: address.Malformed, Sentence: "Give the whole link of a state or a chapter. The Share menu has it."}
	}
	given.state = given.state.At(given.state.Step)
	return given, page.Way{Label: "Back to the state", Href: s.Path(given.path())}, nil
}

// shortLink leads on to the state, or shows what its maker has to say first. At "made" it shows
// the link to its maker.
func (s *site) shortLink(w http.ResponseWriter, r *http.Request) error {
	code, l, err := s.link(w, r)
	if err != nil {
		return err
	}
	made := strings.HasSuffix(r.URL.Path, "/made")
	if !made && l.Title == "" && l.Note == "" {
		_, others, _ := address.Strip(r.URL.RawQuery) // what others added is named by the page of the state
		redirect(w, r, s.Path(address.With(l.Address, others)))
		return nil
	}
	p := s.linkPage(r, code, l)
	if !made && l.Title != "" {
		p.Heading, p.Title = l.Title, ""
	}
	s.render(w, r, http.StatusOK, page.ShortLink(p))
	return nil
}

// link reads the link whose code the address has.
func (s *site) link(w http.ResponseWriter, r *http.Request) (code string, l store.Link, err error) {
	if s.Store == nil {
		return "", l, s.noStore("Short links are off")
	}
	if s.guesses.left(r) > 0 {
		return "", l, s.tooManyCodes(w, r)
	}
	code = address.Code(chi.URLParam(r, "code"))
	l, err = s.Store.Link(code)
	switch {
	case err == nil:
	case errors.Is(err, store.ErrMalformed):
		err = &wrong{http.StatusBadRequest, "This is no short link", "A short link has a code at its end, as in /l/4k0w2m9. Some of this one is missing, or something else stuck to it.", nil}
	case errors.Is(err, store.ErrNotFound):
		s.guesses.wait(r)
		err = &wrong{http.StatusNotFound, "There is no such short link", "Ask the sender for the long link.", nil}
	case errors.Is(err, store.ErrExpired):
		err = &wrong{http.StatusGone, "This short link has expired", "Ask the sender for the long link.", nil}
	default:
		err = s.storeFault(w, "This short link cannot be read now", err)
	}
	return code, l, err
}

// linkPage returns the page of a short link, with the heading for its author.
func (s *site) linkPage(r *http.Request, code string, l store.Link) page.Short {
	p := page.Short{
		Frame: s.Frame("Short link · Interleave"), Heading: "Short link", Title: l.Title, Note: l.Note,
		State: s.describeLink(l.Address), Open: s.Path(l.Address),
		Short: s.fullURL(r, s.Path("/l/"+code)), Long: s.fullURL(r, s.Path(l.Address)),
		Home: page.Way{Label: "All reports", Href: s.Path("/")},
	}
	p.Script = s.Path(s.Assets().Path("copy.js"))
	if l.Title != "" || l.Note != "" {
		p.By = "The author of the link wrote this."
	}
	if l.Title != "" {
		p.Frame.Title = l.Title + " · Interleave"
	}
	if !l.Expires.IsZero() {
		p.Until = "The short link works until " + l.Expires.UTC().Format("2 January 2006, 15:04") + " UTC."
	}
	return p
}

// describeLink returns a sentence about where a link leads.
func (s *site) describeLink(link string) string {
	to, err := s.pasted(link)
	if err != nil {
		return "Another version made this link. This one may not know its state."
	}
	if c := to.chapter; c.Is() {
		return fmt.Sprintf("It leads to “%s” in the walkthrough of %s, %s.", s.Places.Title(c), c.Scenario.Issue, c.Scenario.Title)
	}
	a := to.state
	return fmt.Sprintf("It leads to step %d of %d of %s, %s.", a.Step, len(a.Schedule), a.Scenario.Issue, a.Scenario.Title)
}
