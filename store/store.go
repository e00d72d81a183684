// Package store keeps short links and classrooms, either in one file of a folder or in a NATS bucket
// that many servers share. In a folder, every acknowledged write survives a crash, and a damaged record is
// never shown.
package store

import (
	"errors"
	"time"
)

// Any call of a store may return these errors.
var (
	// ErrChanged means that another server has replaced the record. Read it again.
	ErrChanged = errors.New("somebody else has changed it")
	// ErrAway means that the store cannot be reached now. A write may have succeeded all the same.
	ErrAway = errors.New("the shared store cannot be reached")
)

// Store is an open store. Its methods may be called from any goroutine.
type Store struct {
	records recordStore
	files   archiveStore
	now     func() time.Time
}

// Close closes the store. Everything acknowledged is stored already.
func (s *Store) Close() error { return s.records.close() }

// Err returns the reason why nothing can be stored or read now, or nil.
func (s *Store) Err() error { return s.records.err() }

// Shared reports whether other servers may write to the store too.
func (s *Store) Shared() bool { return s.records.isShared() }

// recordStore holds records under keys. Writes are compare-and-set, because get and watch may
// return an older value than another server has stored.
type recordStore interface {
	// get returns the record of a key, and whether there is one.
	get(key string) (e envelope, found bool, err error)
	// put replaces the record that has e's version, or creates one, and returns the new version. It
	// returns ErrChanged if another version is stored.
	put(key string, e envelope) (version uint64, err error)
	// drop deletes a long expired record, unless it has changed since it was read.
	drop(key string, e envelope) error
	// recordsWithPrefix returns the records whose keys begin with prefix.
	recordsWithPrefix(prefix string) (map[string]envelope, error)
	// watch calls changed with the current record of a key, and again after each change, until stop is
	// called. After several quick changes it may deliver only the newest record. All calls come from one
	// goroutine.
	watch(key string, changed func(envelope)) (stop func())
	// publish sends a message to all subscribers of a key, including those of this server.
	publish(key string, text []byte) error
	subscribe(key string, heard func(text []byte)) (stop func())
	isShared() bool
	err() error
	// checkWritable returns the reason why nothing can be stored now, even if reading works.
	checkWritable() error
	close() error
}
