package store

import (
	"errors"
	"fmt"

	"github.com/cespare/xxhash/v2"
	"github.com/tidwall/buntdb"
)

// get reads the value of a key.
func (s *fileRecords) get(key string) (e envelope, found bool, err error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.readRecord(key)
}

// put replaces the record that has e's version, or creates one. If it returns no error, the value
// is on disk. Otherwise the store is unchanged, in memory and on disk, or refuses all further
// calls.
func (s *fileRecords) put(key string, e envelope) (version uint64, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch old, _, err := s.readRecord(key); {
	case err != nil:
		return 0, err
	case old.version != e.version:
		return 0, ErrChanged
	}
	if err := s.writeRecord(key, e); err != nil {
		return 0, err
	}
	s.compactIfWasteful()
	return valueVersion(e.encode(key)), nil
}

// recordsWithPrefix returns the undamaged records whose keys begin with prefix.
func (s *fileRecords) recordsWithPrefix(prefix string) (map[string]envelope, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if s.failed != nil {
		return nil, s.failed
	}
	found := map[string]envelope{}
	err := s.db.View(func(tx *buntdb.Tx) error {
		return tx.AscendKeys(prefix+"*", func(key, value string) bool {
			if e, err := decodeEnvelope(key, value); err == nil {
				e.version = valueVersion(value)
				found[key] = e
			}
			return true
		})
	})
	return found, err
}

// drop does nothing, because the next compaction leaves the record out.
func (s *fileRecords) drop(string, envelope) error { return nil }

// watch does nothing, because no other process can change the store.
func (s *fileRecords) watch(string, func(envelope)) (stop func())   { return func() {} }
func (s *fileRecords) subscribe(string, func([]byte)) (stop func()) { return func() {} }
func (s *fileRecords) publish(string, []byte) error                 { return nil }
func (s *fileRecords) isShared() bool                               { return false }

// valueVersion returns a hash of a stored value, which serves as its version. It is never 0.
func valueVersion(value string) uint64 { return xxhash.Sum64String(value) | 1 }

// readRecord reads the record of a key. A damaged record is logged, counted, and reported as not found.
func (s *fileRecords) readRecord(key string) (e envelope, found bool, err error) {
	if s.failed != nil {
		return e, false, s.failed
	}
	var value string
	err = s.db.View(func(tx *buntdb.Tx) (err error) {
		value, err = tx.Get(key)
		return err
	})
	if errors.Is(err, buntdb.ErrNotFound) {
		return e, false, nil
	}
	if err != nil {
		return e, false, fmt.Errorf("read %s: %w", key, err)
	}
	if e, err = decodeEnvelope(key, value); err != nil {
		s.damaged.Add(1)
		s.log.Error("a record of the store is damaged and not shown", "key", key, "folder", s.dir)
		return envelope{}, false, nil
	}
	e.version = valueVersion(value)
	return e, true, nil
}

// writeRecord writes a value. If it returns nil, the value is on disk. Otherwise the store is
// unchanged, in memory and on disk, or refuses all further calls.
func (s *fileRecords) writeRecord(key string, e envelope) error {
	if s.failed != nil {
		return s.failed
	}
	if err := s.checkNotReplaced(); err != nil {
		return err
	}
	value := e.encode(key)
	size := int64(len(encodeRecord(key, value)))
	if s.live+size > maxLiveBytes {
		return ErrFull
	}
	superseded, err := s.setInTransaction(key, value)
	if s.failed != nil {
		return s.failed
	}
	if err := s.lastWrite.record(wrapIfDiskFull(err)); err != nil {
		return errors.Join(fmt.Errorf("nothing was stored: %w", err), s.checkFileSize(s.size))
	}
	if err := s.checkFileSize(s.size + size); err != nil {
		return err
	}
	if err := s.data.Sync(); err != nil {
		return s.shutDownAfter(fmt.Errorf("cannot bring the store to disk: %w", wrapIfDiskFull(err)))
	}
	s.size += size
	s.live += size - superseded
	return nil
}

// setInTransaction sets a key in a transaction of its own, and returns the size of the record that
// it supersedes. buntdb panics, and keeps its lock, if it can neither finish a write nor undo it.
func (s *fileRecords) setInTransaction(key, value string) (superseded int64, err error) {
	defer func() {
		if cause := recover(); cause != nil {
			s.db = nil // closing it would wait for the lock
			err = s.shutDownAfter(fmt.Errorf("a write was not finished: %v", cause))
		}
	}()
	err = s.db.Update(func(tx *buntdb.Tx) error {
		old, replaced, err := tx.Set(key, value, nil)
		if replaced {
			superseded = int64(len(encodeRecord(key, old)))
		}
		return err
	})
	return superseded, err
}

// checkFileSize shuts the store down if the data file does not have the given size, because memory and disk
// then disagree.
func (s *fileRecords) checkFileSize(size int64) error {
	info, err := s.data.Stat()
	if err == nil && info.Size() != size {
		err = fmt.Errorf("the file has %d bytes, not %d", info.Size(), size)
	}
	if err != nil {
		return s.shutDownAfter(fmt.Errorf("the store was not written as it should: %w", err))
	}
	return nil
}

// shutDownAfter closes the store after an error that leaves the content of the disk unknown. All
// later calls return that error, until a restart reads the file again.
func (s *fileRecords) shutDownAfter(err error) error {
	s.failed = fmt.Errorf("%w: the folder is %s; start again to read what is there", err, s.dir)
	s.log.Error("the store takes no more calls", "err", s.failed)
	_ = s.closeDatabase()
	return s.failed
}

// compactIfWasteful rewrites the file when most of it is superseded.
func (s *fileRecords) compactIfWasteful() {
	if s.failed != nil || s.size <= max(s.compactFrom, s.retryFrom) || s.live >= s.size/2 {
		return
	}
	if err := s.closeDatabase(); err != nil {
		_ = s.shutDownAfter(err)
		return
	}
	if err := s.repairAndOpen(); err != nil {
		_ = s.shutDownAfter(err)
	}
}
