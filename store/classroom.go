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

// These errors mean that a code leads to no classroom.
var (
	ErrNoClassroom    = errors.New("there is no such room")
	ErrClassroomEnded = errors.New("the room has ended")
)

// Classroom holds the page that a class is shown, and who may present it.
type Classroom struct {
	Revision int       `json:"revision"` // counts the steps; the first is 1
	Address  string    `json:"address"`  // path and query, "/s/…"
	Secret   string    `json:"secret"`   // hash of the presenter's secret
	Ends     time.Time `json:"-"`        // to the second

	Offer     string    `json:"offer,omitzero"` // hash of the one-time token for a takeover
	OfferEnds time.Time `json:"offerEnds,omitzero"`

	Dismissed bool `json:"dismissed,omitzero"` // the presenter has ended the class, and can resume it until Ends

	version uint64 // of the stored record that this classroom was read from; 0 for a new classroom
}

// A classroom is stored under the hash of its code, so the file reveals no code.
// An empty record marks an ended classroom for keepEnded.
const (
	classroomKeys = "r/"
	keepEnded     = 30 * 24 * time.Hour
)

func classroomKey(code string) string {
	sum := sha256.Sum256([]byte(code))
	return classroomKeys + hex.EncodeToString(sum[:16])
}

// Classroom returns the classroom that has a code. The errors are ErrNoClassroom and ErrClassroomEnded, and others when
// the store cannot be read.
func (s *Store) Classroom(code string) (Classroom, error) {
	e, found, err := s.records.get(classroomKey(code))
	if err != nil {
		return Classroom{}, err
	}
	return e.decodeClassroom(found, s.now())
}

// PutClassroom stores a new classroom, or replaces the stored version from which r was read. It returns the classroom
// with its new version. If there is no error, the classroom is stored durably. ErrChanged means that another server has
// stored another version.
func (s *Store) PutClassroom(code string, r Classroom) (Classroom, error) {
	body, err := json.Marshal(r)
	if err != nil {
		return r, fmt.Errorf("encode a room: %w", err)
	}
	version, err := s.records.put(classroomKey(code), envelope{expires: r.Ends.Unix(), body: string(body), version: r.version})
	if err == nil {
		r.version = version
	}
	return r, err
}

// Onto returns c with the version of stored, so that PutClassroom replaces the stored classroom with c.
func (c Classroom) Onto(stored Classroom) Classroom {
	c.version = stored.version
	return c
}

// Newer reports whether a shared store received c after the other classroom.
func (c Classroom) Newer(than Classroom) bool { return c.version > than.version }

// WatchClassroom calls changed, from one goroutine, with each state of a classroom that a server stores,
// until stop is called. A store that is not shared never calls it.
func (s *Store) WatchClassroom(code string, changed func(Classroom)) (stop func()) {
	return s.records.watch(classroomKey(code), func(e envelope) {
		if r, err := e.decodeClassroom(true, s.now()); err == nil {
			changed(r)
		}
	})
}

// PublishClassroom sends a message to the servers that have somebody in a classroom. The message may be lost.
func (s *Store) PublishClassroom(code string, text []byte) error {
	return s.records.publish(classroomKey(code), text)
}

// SubscribeClassroom calls heard with each message that a server, including this one, sends about a classroom,
// until stop is called.
func (s *Store) SubscribeClassroom(code string, heard func(text []byte)) (stop func()) {
	return s.records.subscribe(classroomKey(code), heard)
}

// ForgetClassrooms erases the content of each classroom that has ended, and leaves an empty record in its place. After
// keepEnded it deletes that record too.
func (s *Store) ForgetClassrooms() error {
	classrooms, err := s.records.recordsWithPrefix(classroomKeys)
	if err != nil {
		return err
	}
	now := s.now()
	for key, e := range classrooms {
		var failed error
		switch {
		case e.isClassroomForgotten(now):
			failed = s.records.drop(key, e)
		case e.body != "" && e.isExpired(now):
			_, failed = s.records.put(key, e.classroomTombstone())
		}
		if !errors.Is(failed, ErrChanged) { // another server has erased it
			err = errors.Join(err, failed)
		}
	}
	return err
}

// decodeClassroom returns the classroom that is stored in the envelope, or ErrNoClassroom or ErrClassroomEnded.
func (e envelope) decodeClassroom(found bool, now time.Time) (r Classroom, err error) {
	switch {
	case !found || e.isClassroomForgotten(now):
		return r, ErrNoClassroom
	case e.body == "" || e.isExpired(now):
		return r, ErrClassroomEnded
	}
	if err := json.Unmarshal([]byte(e.body), &r); err != nil {
		return r, fmt.Errorf("decode a room: %w", err)
	}
	r.Ends = time.Unix(e.expires, 0)
	r.version = e.version
	return r, nil
}

// classroomTombstone returns the empty record that stands for an ended classroom.
func (e envelope) classroomTombstone() envelope {
	return envelope{expires: e.expires + int64(keepEnded/time.Second), version: e.version}
}

// isClassroomForgotten reports whether even the tombstone of a classroom has expired.
func (e envelope) isClassroomForgotten(now time.Time) bool {
	if e.body != "" {
		e = e.classroomTombstone()
	}
	return e.isExpired(now)
}

// afterCompaction returns the record as a compacted file keeps it. It returns false if the record
// is dropped.
func (e envelope) afterCompaction(key string, now time.Time) (_ envelope, ok bool) {
	if !strings.HasPrefix(key, classroomKeys) {
		return e, !e.isExpired(now.Add(-keepExpired))
	}
	if e.body != "" && e.isExpired(now) {
		e = e.classroomTombstone()
	}
	return e, !e.isClassroomForgotten(now)
}
