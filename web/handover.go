package web

import (
	"errors"
	"net/http"
	"net/url"

	"interleave/store"
	"interleave/web/internal/page"
	"interleave/web/internal/room"
)

// offerRoom shows the presenter an address that hands the room over, once.
func (s *site) offerRoom(w http.ResponseWriter, r *http.Request, code string, _ store.Room) error {
	key, err := s.rooms.Offer(code, cookie(r, presenterCookie))
	if err != nil {
		return s.refused(w, code, err, "Only the presenter can hand over the class.")
	}
	host, alone := s.visibleHost(r)
	p := s.handover(code, "Back to the class")
	p.Link = s.urlAt(r, host, s.roomPath(code)+"/take?"+url.Values{"key": {key}}.Encode())
	if !alone { // else no phone can open it
		p.QR = qrCode(p.Link)
	}
	s.render(w, r, http.StatusOK, page.HandingOver(p))
	return nil
}

// takingRoom asks whoever has the address of offerRoom. Opening it takes nothing: chats
// open links, too.
func (s *site) takingRoom(w http.ResponseWriter, r *http.Request, code string, _ store.Room) error {
	p := s.handover(code, "Follow instead")
	p.Take, p.Key = s.roomPath(code)+"/take", r.URL.Query().Get("key")
	s.render(w, r, http.StatusOK, page.HandingOver(p))
	return nil
}

// takeRoom makes the visitor the presenter.
func (s *site) takeRoom(w http.ResponseWriter, r *http.Request, code string, _ store.Room) error {
	r.Body = http.MaxBytesReader(w, r.Body, maxLinkForm)
	secret, err := s.rooms.Take(code, r.PostFormValue("key"))
	if err != nil {
		return s.refused(w, code, err, "The address works once, for two minutes. Ask the presenter for a new one.")
	}
	s.keepCookie(w, r, code, presenterCookie, secret)
	http.Redirect(w, r, s.roomPath(code), http.StatusSeeOther)
	return nil
}

func (s *site) handover(code, label string) page.Handover {
	return page.Handover{Frame: s.Frame("Hand over the class · Interleave", "room.css"), Room: page.Way{Label: label, Href: s.roomPath(code)}}
}

// refused is the answer to a handover that failed. why is for visitors who may not do it.
func (s *site) refused(w http.ResponseWriter, code string, err error, why string) error {
	const heading = "Nothing has changed"
	way := page.Way{Label: "To the class", Href: s.roomPath(code)}
	if errors.Is(err, room.ErrRefused) {
		return &wrong{http.StatusForbidden, heading, why, []page.Way{way}}
	}
	return s.storeFault(w, heading, err, way)
}
