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

// Room holds the page that a class is shown, and who may present it.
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

// Room returns the room that has a code. The errors are ErrNoRoom and ErrRoomEnded, and others when
// the store cannot be read.
func (s *Store) Room(code string) (Room, error) {
	e, found, err := s.keeper.get(roomKey(code))
	if err != nil {
		return Room{}, err
	}
	return e.decodeRoom(found, s.now())
}

// PutRoom stores a new room, or replaces the version that r was read as. It returns the room with
// its new version. Without an error the room is stored durably. ErrChanged means that another
// server has stored another version, or is trying to.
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

// Onto returns r with the version of a stored room, so that PutRoom replaces that one.
func (r Room) Onto(stored Room) Room {
	r.version = stored.version
	return r
}

// Newer reports whether a shared store received r after the other room.
func (r Room) Newer(than Room) bool { return r.version > than.version }

// WatchRoom calls changed, from one goroutine, with what servers store of a room, until
// stop is called. A store that has one server calls nothing.
func (s *Store) WatchRoom(code string, changed func(Room)) (stop func()) {
	return s.keeper.watch(roomKey(code), func(e envelope) {
		if r, err := e.decodeRoom(true, s.now()); err == nil {
			changed(r)
		}
	})
}

// TellRoom sends a message to the servers that have somebody in a room. The message may be lost.
func (s *Store) TellRoom(code string, text []byte) error {
	return s.keeper.publish(roomKey(code), text)
}

// HearRoom calls heard with what servers say of a room, this one among them, until stop
// is called.
func (s *Store) HearRoom(code string, heard func(text []byte)) (stop func()) {
	return s.keeper.subscribe(roomKey(code), heard)
}

// ForgetRooms erases the content of each room that has ended. After keepEnded it also deletes the
// record that there was one.
func (s *Store) ForgetRooms() error {
	rooms, err := s.keeper.recordsWithPrefix(roomKeys)
	if err != nil {
		return err
	}
	now := s.now()
	for key, e := range rooms {
		var failed error
		switch {
		case e.isRoomForgotten(now):
			failed = s.keeper.drop(key, e)
		case e.body != "" && e.expired(now):
			_, failed = s.keeper.put(key, e.roomTombstone())
		}
		if !errors.Is(failed, ErrChanged) { // somebody else has forgotten it
			err = errors.Join(err, failed)
		}
	}
	return err
}

// decodeRoom returns the room that is stored in the envelope, or ErrNoRoom or ErrRoomEnded.
func (e envelope) decodeRoom(found bool, now time.Time) (r Room, err error) {
	switch {
	case !found || e.isRoomForgotten(now):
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

// roomTombstone returns the empty record that stands for an ended room.
func (e envelope) roomTombstone() envelope {
	return envelope{expires: e.expires + int64(keepEnded/time.Second), version: e.version}
}

// isRoomForgotten reports whether even the tombstone of a room has expired.
func (e envelope) isRoomForgotten(now time.Time) bool {
	if e.body != "" {
		e = e.roomTombstone()
	}
	return e.expired(now)
}

// afterCompaction returns the record as a compacted file keeps it. It returns false if the record
// is dropped.
func (e envelope) afterCompaction(key string, now time.Time) (_ envelope, ok bool) {
	if !strings.HasPrefix(key, roomKeys) {
		return e, !e.expired(now.Add(-keepExpired))
	}
	if e.body != "" && e.expired(now) {
		e = e.roomTombstone()
	}
	return e, !e.isRoomForgotten(now)
}
