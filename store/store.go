// Package store keeps short links and rooms: in one file of a folder, so that what was
// acknowledged is there after any crash and what is damaged is never shown, or in a
// bucket of NATS, which many servers share.
package store

import (
	"errors"
	"time"
)

// What a store may answer to any call.
var (
	// ErrChanged: another server has replaced the record, or is trying to. Read it again.
	ErrChanged = errors.New("somebody else has changed it")
	// ErrAway: the store cannot be asked now. What it was to store may be stored.
	ErrAway = errors.New("the shared store cannot be reached")
)

// Store is an open store. Its methods may be called from any goroutine.
type Store struct {
	keeper keeper
	files  shelf
	now    func() time.Time
}

// Close ends the use of the store. Everything acknowledged is stored already.
func (s *Store) Close() error { return s.keeper.close() }

// Err is why nothing can be stored or read now, or nil.
func (s *Store) Err() error { return s.keeper.err() }

// Shared reports whether other servers may store something, too.
func (s *Store) Shared() bool { return s.keeper.shared() }

// keeper holds records under keys. Whatever decides what is stored compares and sets:
// what get and watch give may be older than what another server has stored.
type keeper interface {
	// get is the record of a key; found is false where there is none.
	get(key string) (e envelope, found bool, err error)
	// put stores a record in the place of that whose version it has, or of none, and gives
	// its own version. ErrChanged: there is another one.
	put(key string, e envelope) (version uint64, err error)
	// drop forgets a record that is over for good, as it was read.
	drop(key string, e envelope) error
	// all are the records whose keys begin with a text.
	all(prefix string) (map[string]envelope, error)
	// watch calls changed, from one goroutine, with what is stored under a key now and
	// later, the newest when there was more meanwhile, until stop is called.
	watch(key string, changed func(envelope)) (stop func())
	// tell says something to whoever hears what is said of a key, itself among them.
	tell(key string, text []byte) error
	hear(key string, heard func(text []byte)) (stop func())
	shared() bool
	err() error
	// trouble is why nothing can be stored now, also where all can be read.
	trouble() error
	close() error
}
