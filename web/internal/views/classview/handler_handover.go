package classview

import (
	"errors"
	"net/http"
	"net/url"

	"interleave/store"
	"interleave/web/internal/classroom"
	"interleave/web/internal/httpx"
	"interleave/web/internal/page"
	"interleave/web/internal/views/openview"
)

// handover is the page of somebody who hands a classroom over, or takes it.
type handover struct {
	page.Frame
	Classroom page.NavLink
	Link      string // full URL that takes the classroom over; empty on that URL's own page
	QR        string
	Take      string // where the form goes, and what it sends
	Key       string
}

// HandleOffer shows the presenter an address that hands the classroom over, once.
func (h *Handler) HandleOffer(w http.ResponseWriter, r *http.Request, code string, _ store.Classroom) error {
	key, err := h.Classrooms.Offer(code, readCookie(r, presenterCookie))
	if err != nil {
		return h.handoverError(w, code, err, "Only the presenter can hand over the class.")
	}
	host, alone := h.PublicHost(r)
	p := h.newHandover(code, "Back to the class")
	p.Script = h.Path(h.Assets().Path("origin.js"))
	p.Link = h.URLWithHost(r, host, h.classroomPath(code)+"/take?"+url.Values{"key": {key}}.Encode())
	if !alone { // else no phone can open it
		p.QR = qrCodeDataURL(p.Link)
	}
	h.Render(w, r, http.StatusOK, handoverPage(p))
	return nil
}

// HandleTakeForm asks for confirmation before a takeover. A GET must change nothing, because chats
// open links, too.
func (h *Handler) HandleTakeForm(w http.ResponseWriter, r *http.Request, code string, _ store.Classroom) error {
	p := h.newHandover(code, "Follow instead")
	p.Take = h.classroomPath(code) + "/take"
	p.Key = r.URL.Query().Get("key")
	h.Render(w, r, http.StatusOK, handoverPage(p))
	return nil
}

// HandleTake makes the visitor the presenter.
func (h *Handler) HandleTake(w http.ResponseWriter, r *http.Request, code string, _ store.Classroom) error {
	r.Body = http.MaxBytesReader(w, r.Body, openview.MaxShareFormBytes)
	secret, err := h.Classrooms.Take(code, r.PostFormValue("key"))
	if err != nil {
		return h.handoverError(w, code, err, "The address works once, for two minutes. Ask the presenter for a new one.")
	}
	h.admitPresenter(w, r, code, secret)
	return nil
}

func (h *Handler) newHandover(code, label string) handover {
	return handover{
		Frame:     h.Frame("Hand over the class · Interleave", "pages.css"),
		Classroom: page.NavLink{Label: label, Href: h.classroomPath(code)},
	}
}

// handoverError returns the error page for a failed handover. why is the sentence to show if the visitor's secret or
// key was refused.
func (h *Handler) handoverError(w http.ResponseWriter, code string, err error, why string) error {
	const heading = "Nothing has changed"
	link := page.NavLink{Label: "To the class", Href: h.classroomPath(code)}
	if errors.Is(err, classroom.ErrRefused) {
		return httpx.NewError(http.StatusForbidden, heading, why, link)
	}
	return h.StoreError(w, heading, err, link)
}
