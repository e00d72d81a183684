package openview

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"github.com/go-chi/chi/v5"

	"interleave/engine/address"
	"interleave/engine/quote"
	"interleave/store"
	"interleave/web/internal/httpx"
	"interleave/web/internal/page"
	"interleave/web/internal/replays"
	"interleave/web/internal/steprun"
	"interleave/web/internal/views/walkthroughview"
)

// MaxShareFormBytes limits the forms that create links and classes.
const MaxShareFormBytes = 16 << 10

// LinkHandler serves short links.
type LinkHandler struct {
	*httpx.Env
	Stories *walkthroughview.Handler
	Replays *replays.Cache
}

// HandleCreate stores the link of the Share menu under a short code.
func (h *LinkHandler) HandleCreate(w http.ResponseWriter, r *http.Request) error {
	target, back, err := h.ParseShareForm(w, r)
	if err != nil {
		return err
	}
	if !target.Chapter.IsSet() {
		target.State = steprun.Replay(h.URLs, h.Replays, target.State).Stamped()
	}
	l := store.Link{Address: target.Path(), Title: r.PostForm.Get("title"), Note: r.PostForm.Get("note")}
	code, err := h.Store.PutLink(r.Context(), l)
	if err != nil {
		return h.StoreError(w, "The short link was not saved", err, back)
	}
	http.Redirect(w, r, h.Path("/l/"+code+"/made"), http.StatusSeeOther)
	return nil
}

// ParseShareForm parses the link of the Share menu, and counts the request against the host's rate limit. If the
// link moves an event, target is the run that results from the move. back leads to the page of target.
func (h *LinkHandler) ParseShareForm(w http.ResponseWriter, r *http.Request) (target LinkTarget, back page.NavLink, err error) {
	if h.Store == nil {
		return target, back, h.NoStoreError("Short links are off")
	}
	if wait := h.Writes.Take(r); wait > 0 {
		sentence := fmt.Sprintf("Nothing was saved. Go back and try again in %s.", httpx.RetryAfter(w, wait))
		return target, back, httpx.NewError(http.StatusTooManyRequests, "Too many requests", sentence)
	}
	r.Body = http.MaxBytesReader(w, r.Body, MaxShareFormBytes)
	err = r.ParseForm()
	if _, ok := errors.AsType[*http.MaxBytesError](err); ok {
		sentence := fmt.Sprintf("Link, title and note have more than %d KiB together. Shorten the note.", MaxShareFormBytes>>10)
		return target, back, httpx.NewError(http.StatusRequestEntityTooLarge, "This is too much for a short link", sentence)
	}
	if err != nil {
		return target, back, httpx.NewError(http.StatusBadRequest, "This form cannot be read", "Go back, reload the page and try again.")
	}
	target, err = h.ParseLink(r, r.PostForm.Get("link"))
	switch a := target.State; {
	case err != nil:
		return target, back, err
	case a.Unknown != nil:
		sentence := fmt.Sprintf("%s has no event %s, so no short link was made.", a.Scenario.Issue, quote.Input(a.Unknown[0]))
		return target, back, &address.ParseError{Kind: address.Malformed, Scenario: a.Scenario, Sentence: sentence}
	case !target.IsState():
		const sentence = "Give the whole link of a state or a chapter. The Share menu has it."
		return target, back, &address.ParseError{Kind: address.Malformed, Sentence: sentence}
	}
	shown := h.Replays.Resolve(target.State).Shown
	target.State = shown.AtStep(shown.Step)
	return target, page.NavLink{Label: "Back to the state", Href: h.Path(target.Path())}, nil
}

// HandleShortLink redirects to the stored link, or first shows its title and note. Under /made it
// shows the new link to its author.
func (h *LinkHandler) HandleShortLink(w http.ResponseWriter, r *http.Request) error {
	code, l, err := h.loadLink(w, r)
	if err != nil {
		return err
	}
	made := strings.HasSuffix(r.URL.Path, "/made")
	if !made && l.Title == "" && l.Note == "" {
		_, others, _ := address.Strip(r.URL.RawQuery) // pass on unknown parameters, so that the step page can name them
		httpx.Redirect(w, r, h.Path(address.With(l.Address, others)))
		return nil
	}
	p := h.newView(r, code, l)
	if !made && l.Title != "" {
		p.Heading = l.Title
		p.Title = ""
	}
	h.Render(w, r, http.StatusOK, shortLinkPage(p))
	return nil
}

// loadLink returns the stored link whose code is in the URL.
func (h *LinkHandler) loadLink(w http.ResponseWriter, r *http.Request) (code string, l store.Link, err error) {
	if h.Store == nil {
		return "", l, h.NoStoreError("Short links are off")
	}
	if h.Guesses(r).Delay(r) > 0 {
		return "", l, h.TooManyGuesses(w, r)
	}
	code = address.Code(chi.URLParam(r, "code"))
	l, err = h.Store.Link(code)
	if err == nil {
		return code, l, nil
	}
	switch {
	case errors.Is(err, store.ErrMalformed):
		err = httpx.NewError(http.StatusBadRequest, "This is not a short link", "A short link has a code at its end, as in /l/4k0w2m9. This one is cut off or has extra characters.")
	case errors.Is(err, store.ErrNotFound):
		h.Guesses(r).Take(r)
		err = httpx.NewError(http.StatusNotFound, "There is no such short link", "Ask the sender for the long link.")
	case errors.Is(err, store.ErrExpired):
		err = httpx.NewError(http.StatusGone, "This short link has expired", "Ask the sender for the long link.")
	default:
		err = h.StoreError(w, "This short link cannot be read now", err)
	}
	return code, l, err
}

// shortLinkView holds the page of a short link: its author's words, and where
// it leads.
type shortLinkView struct {
	page.Frame
	Heading string
	By      string // who wrote the title and the note; empty if there are none
	Title   string // when it is not the heading
	Note    string
	State   string // what it leads to, as a sentence
	Until   string // when it ends, as a sentence; empty: never
	Short   string // full address of the link
	Long    string // full address of the state
	Open    string // address of the state
	Home    page.NavLink

	Reach      page.Reach
	IsLongHere bool // the long link leads to a scenario of this server, and not to the public site
}

// newView returns the page of a short link, with the heading for its author.
func (h *LinkHandler) newView(r *http.Request, code string, l store.Link) shortLinkView {
	to, err := h.ParseLink(r, l.Address)
	long := h.FullURL(r, h.Path(l.Address))
	p := shortLinkView{
		Frame:   h.Frame("Short link · Interleave", "pages.css"),
		Heading: "Short link",
		Title:   l.Title,
		Note:    l.Note,
		State:   h.describeLink(to, err),
		Open:    h.Path(l.Address),
		Short:   h.FullURL(r, h.Path("/l/"+code)),
		Long:    h.LinkForOthers(r, long),
		Home:    page.NavLink{Label: "All reports", Href: h.Path("/")},
		Reach:   page.Reach{Alone: h.ShareFlag(r)},
	}
	if sc := cmp.Or(to.State.Scenario, to.Chapter.Scenario); err == nil && sc != nil {
		p.Reach = h.LinkReach(r, sc)
		p.IsLongHere = p.Long == long
	}
	p.Script = h.Path(h.Assets().Path("copy.js"))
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

// describeLink returns a sentence about where a link leads, given the results of [LinkHandler.ParseLink].
func (h *LinkHandler) describeLink(to LinkTarget, err error) string {
	if refusal, ok := errors.AsType[*httpx.Error](err); ok {
		return refusal.Error()
	}
	if err != nil {
		return "Another version made this link. This one may not know its state."
	}
	if c := to.Chapter; c.Text != "" {
		return fmt.Sprintf("It leads to somebody’s notes on %s.", c.Scenario.Issue)
	} else if c.IsSet() {
		return fmt.Sprintf("It leads to “%s” in the walkthrough of %s, %s.", h.URLs.Title(c), c.Scenario.Issue, c.Scenario.Title)
	}
	a := h.Replays.Resolve(to.State).Shown
	step, last := steprun.New(h.URLs, h.Replays, a, h.PanicLog.Record).CountSteps()
	return fmt.Sprintf("It leads to step %d of %d of %s, %s.", step, last, a.Scenario.Issue, strings.TrimSuffix(a.Scenario.Title, "."))
}
