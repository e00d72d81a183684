package web

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/go-chi/chi/v5"
	qr "github.com/piglig/go-qr"

	"interleave/engine/address"
	"interleave/store"
	"interleave/web/internal/live"
	"interleave/web/internal/page"
	"interleave/web/internal/room"
)

// The cookies of a room, which go to its own pages alone. They outlive it.
const (
	presenterCookie = "presenter" // the secret
	followerCookie  = "follower"  // tells one vote from another
	cookieLife      = 7 * 24 * time.Hour
)

// makeRoom makes a room that shows the state or the chapter of the Share menu.
func (s *site) makeRoom(w http.ResponseWriter, r *http.Request) error {
	if s.rooms == nil {
		return s.noStore("This server has no classes")
	}
	given, back, err := s.linkInForm(w, r)
	if err != nil {
		return err
	}
	code, secret, err := s.rooms.Make(given.path())
	if err != nil {
		return s.storeFault(w, "The class was not started", err, back)
	}
	s.keepCookie(w, r, code, presenterCookie, secret)
	http.Redirect(w, r, s.roomPath(code), http.StatusSeeOther)
	return nil
}

// classroom is the step page that a room shows, to its presenter and to its followers.
func (s *site) classroom(w http.ResponseWriter, r *http.Request, code string, now store.Room) error {
	own, at := s.seen(now.Address)
	in := &page.Room{Code: code, Revision: now.Revision, Self: s.roomPath(code), Presents: room.Presents(now, cookie(r, presenterCookie))}
	if in.Presents {
		at = own
		host, _ := s.visibleHost(r)
		in.Link = s.urlAt(r, host, in.Self)
		if in.Alone = s.startCommand(r); in.Alone == "" {
			in.QR = qrCode(in.Link)
		}
	} else if cookie(r, followerCookie) == "" {
		s.keepCookie(w, r, code, followerCookie, room.NewVoter(now))
	}
	in.At = s.Path(at)
	answer, _ := s.get(page.WithRoom(r.Context(), in), r, in.At, http.Header{})
	w.Header().Set("Cache-Control", "private, no-cache")
	s.send(w, r, answer.status, "text/html; charset=utf-8", answer.body.Bytes())
	return nil
}

// inClass answers with a page of the room whose code the address has.
func (s *site) inClass(handle func(w http.ResponseWriter, r *http.Request, code string, now store.Room) error) http.HandlerFunc {
	return s.orFault(func(w http.ResponseWriter, r *http.Request) error {
		code, now, err := s.room(w, r)
		if err != nil {
			return err
		}
		return handle(w, r, code, now)
	})
}

// room reads the room whose code the address has. It makes none.
func (s *site) room(w http.ResponseWriter, r *http.Request) (code string, now store.Room, err error) {
	if s.rooms == nil {
		return "", now, s.noStore("This server has no classes")
	}
	text := chi.URLParam(r, "code")
	code = strings.ToLower(text)
	now, err = s.rooms.Look(code)
	if s.tooManyGuesses(r, now) {
		return "", now, s.tooManyCodes(w, r)
	}
	switch {
	case err == nil && code != text:
		http.Redirect(w, r, s.roomPath(code), http.StatusFound)
		err = errAnswered
	case err == nil:
	case errors.Is(err, room.ErrMalformed):
		err = &wrong{http.StatusBadRequest, "This is no code of a class", "The code of a class has eight letters, without i, l, o, q and u. Compare yours with the one on the screen.", nil}
	case errors.Is(err, store.ErrNoRoom):
		s.guesses.wait(r)
		err = &wrong{http.StatusNotFound, "No class has this code", "Compare it with the code on the screen.", nil}
	case errors.Is(err, store.ErrRoomEnded):
		err = &wrong{http.StatusGone, "This class has ended", "A class ends 12 hours after its last step. Ask the presenter for a new code.", nil}
	default:
		err = s.storeFault(w, "This class cannot be opened now", err)
	}
	return code, now, err
}

// inRoom opens the socket of a page in a room. It answers addresses as any socket does, and sends what
// the room shows.
func (s *site) inRoom(w http.ResponseWriter, r *http.Request) error {
	code, _, err := s.room(w, r)
	if p, ok := errors.AsType[*wrong](err); ok && (p.status == http.StatusNotFound || p.status == http.StatusGone) {
		ended := live.NewMailbox() // a script cannot read the status of a socket that was refused
		ended.Put(room.Ended())
		s.sockets.Serve(w, r, live.Aside{Steps: ended})
		return nil
	}
	if err != nil {
		return err
	}
	seen, _ := strconv.Atoi(r.URL.Query().Get("seen")) // 0 is a revision that nobody has seen
	host, _ := s.visibleHost(r)
	seat, err := s.rooms.Join(code, room.Visitor{Host: host, Secret: cookie(r, presenterCookie), Voter: cookie(r, followerCookie), Seen: seen})
	if err != nil {
		return s.storeFault(w, "Nobody can enter this room now", err)
	}
	defer seat.Leave()
	s.sockets.Serve(w, r, live.Aside{Steps: seat.Steps, Tallies: seat.Tallies, Hear: func(said json.RawMessage) {
		var q struct {
			Seen int    // revision that the page shows
			Step string // address that it has gone to; empty: it votes
			Vote int    // place of what is chosen, from 1; 0: nothing
			Was  int    // place of what was chosen for the question whose answer is shown
		}
		switch {
		case json.Unmarshal(said, &q) != nil:
		case q.Step != "":
			seat.Step(q.Seen, strings.TrimPrefix(q.Step, s.prefix))
		case q.Was > 0:
			seat.Recall(q.Seen, q.Was)
		default:
			seat.Vote(q.Seen, q.Vote)
		}
	}})
	return nil
}

// shown is what a room shows: what GET of the address gives as a fragment.
func (s *site) shown(host, at string, presents bool) room.Page {
	if host == "" {
		host = s.Reach
	}
	whole, seen := s.seen(at)
	if presents {
		seen = whole
	}
	a := s.answer(context.Background(), &http.Request{Host: host}, s.Path(seen))
	if a.Status != http.StatusOK || a.HTML == nil {
		return room.Page{}
	}
	return room.Page{Address: whole, URL: a.URL, HTML: a.HTML}
}

// seen is the address of a state in its one form, as a room's presenter has it, and as its
// followers do. These are to say what happens next, so their run ends there, and no branch
// leaves it there. A chapter hides by itself what it asks for, and judges nobody by what the
// presenter has answered. A challenge begins for everybody.
func (s *site) seen(at string) (presenter, followers string) {
	given, err := s.pasted(at)
	if err != nil || !given.isState() {
		return at, at // which has no page, or says what is wrong with it
	}
	if c := given.chapter; c.Is() {
		if c.Answer != "" {
			c.Answer = address.Revealed
		}
		return given.path(), c.String()
	}
	a := given.state
	if posed, ok := a.Plays(); ok {
		return given.path(), address.Playing(a.Scenario, posed).String()
	}
	a.Branches = slices.DeleteFunc(slices.Clone(a.Branches), func(b address.Branch) bool { return b.Step == a.Step })
	return given.path(), a.Dropped().String()
}

func (s *site) roomPath(code string) string { return s.Path("/room/" + code) }

// keepCookie sets a cookie with a random text for one room.
func (s *site) keepCookie(w http.ResponseWriter, r *http.Request, code, name, value string) {
	http.SetCookie(w, &http.Cookie{
		Name: name, Value: value, Path: s.roomPath(code), MaxAge: int(cookieLife / time.Second),
		HttpOnly: true, SameSite: http.SameSiteLaxMode, Secure: strings.HasPrefix(s.fullURL(r, ""), "https:"),
	})
}

// cookie returns the value that keepCookie has set, or an empty text.
func cookie(r *http.Request, name string) string {
	const longest = 64 // it may be held as long as the room, and anybody can send anything
	c, err := r.Cookie(name)
	if err != nil || len(c.Value) > longest {
		return ""
	}
	return c.Value
}

// qrCode returns a text as a QR code, in a data URL.
func qrCode(text string) string {
	var png []byte
	code, err := qr.EncodeText(text, qr.Medium)
	if err == nil {
		png, err = code.ToPNGBytes(qr.NewQrCodeImgConfig(8, 4))
	}
	if err != nil {
		panic(err) // an address with a host is far below the limit of 2,331 bytes
	}
	return "data:image/png;base64," + base64.StdEncoding.EncodeToString(png)
}
