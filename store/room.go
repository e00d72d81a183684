package store

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"
)

// What there is instead of a room.
var (
	ErrNoRoom    = errors.New("there is no such room")
	ErrRoomEnded = errors.New("the room has ended")
)

// Room is what a class is shown.
type Room struct {
	Revision int       `json:"revision"` // counts the steps; the first is 1
	Address  string    `json:"address"`  // path and query, "/s/…"
	Secret   string    `json:"secret"`   // hash of what its presenter has
	Ends     time.Time `json:"-"`        // to the second

	Offer     string    `json:"offer,omitzero"` // hash of what takes it over, once
	OfferEnds time.Time `json:"offerEnds,omitzero"`

	version uint64 // of the record that it was read from; 0: it is new
}

// A room stands under the hash of its code: who reads the file can enter none. When it
// has ended, an empty record says so for a while.
const (
	roomKeys  = "r/"
	keepEnded = 30 * 24 * time.Hour
)

func roomKey(code string) string {
	sum := sha256.Sum256([]byte(code))
	return roomKeys + hex.EncodeToString(sum[:16])
}

// Room is the room that has a code. The errors are ErrNoRoom and ErrRoomEnded, and
// others when the store cannot be read.
func (s *Store) Room(code string) (Room, error) {
	e, found, err := s.keeper.get(roomKey(code))
	if err != nil {
		return Room{}, err
	}
	return e.room(found, s.now())
}

// PutRoom stores a room in the place of what it was read as, and a new one where its code
// has nothing. It gives the room to go on
// from. When it returns without an error the room is stored for good; ErrChanged: another
// server has stored another one, or is trying to.
func (s *Store) PutRoom(code string, r Room) (Room, error) {
	body, err := json.Marshal(r)
	if err != nil {
		return r, fmt.Errorf("encode a room: %w", err)
	}
	version, err := s.keeper.put(roomKey(code), envelope{expires: r.Ends.Unix(), body: string(body), version: r.version})
	if err == nil {
		r.version = version
	}
	return r, err
}

// Onto is the room in the place of one that is stored.
func (r Room) Onto(stored Room) Room {
	r.version = stored.version
	return r
}

// Newer reports whether a store that servers share took a room after another one.
func (r Room) Newer(than Room) bool { return r.version > than.version }

// WatchRoom calls changed, from one goroutine, with what servers store of a room, until
// stop is called. A store that has one server calls nothing.
func (s *Store) WatchRoom(code string, changed func(Room)) (stop func()) {
	return s.keeper.watch(roomKey(code), func(e envelope) {
		if r, err := e.room(true, s.now()); err == nil {
			changed(r)
		}
	})
}

// TellRoom says something to the other servers that have somebody in a room. It may be
// lost.
func (s *Store) TellRoom(code string, text []byte) error { return s.keeper.tell(roomKey(code), text) }

// HearRoom calls heard with what servers say of a room, this one among them, until stop
// is called.
func (s *Store) HearRoom(code string, heard func(text []byte)) (stop func()) {
	return s.keeper.hear(roomKey(code), heard)
}

// ForgetRooms leaves of each room that is over nothing but that there was one, and in the
// end not even that.
func (s *Store) ForgetRooms() error {
	rooms, err := s.keeper.all(roomKeys)
	if err != nil {
		return err
	}
	now := s.now()
	for key, e := range rooms {
		var failed error
		switch {
		case e.goneRoom(now):
			failed = s.keeper.drop(key, e)
		case e.body != "" && e.expired(now):
			_, failed = s.keeper.put(key, e.ended())
		}
		if !errors.Is(failed, ErrChanged) { // somebody else has forgotten it
			err = errors.Join(err, failed)
		}
	}
	return err
}

// room is the room that an envelope has, if one was found.
func (e envelope) room(found bool, now time.Time) (r Room, err error) {
	switch {
	case !found || e.goneRoom(now):
		return r, ErrNoRoom
	case e.body == "" || e.expired(now):
		return r, ErrRoomEnded
	}
	if err := json.Unmarshal([]byte(e.body), &r); err != nil {
		return r, fmt.Errorf("decode a room: %w", err)
	}
	r.Ends, r.version = time.Unix(e.expires, 0), e.version
	return r, nil
}

// ended is what is left of a room.
func (e envelope) ended() envelope {
	return envelope{expires: e.expires + int64(keepEnded/time.Second), version: e.version}
}

// goneRoom reports whether nothing is known of a room any more.
func (e envelope) goneRoom(now time.Time) bool {
	if e.body != "" {
		e = e.ended()
	}
	return e.expired(now)
}

// kept is a record as a rewritten file has it; ok is false for one that is over for good.
func (e envelope) kept(key string, now time.Time) (_ envelope, ok bool) {
	if !strings.HasPrefix(key, roomKeys) {
		return e, !e.expired(now.Add(-keepExpired))
	}
	if e.body != "" && e.expired(now) {
		e = e.ended()
	}
	return e, !e.goneRoom(now)
}
