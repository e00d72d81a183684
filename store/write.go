package store

import (
	"errors"
	"fmt"

	"github.com/cespare/xxhash/v2"
	"github.com/tidwall/buntdb"
)

// get reads the value of a key.
func (r *fileRecords) get(key string) (e envelope, found bool, err error) {
	r.mu.RLock()
	defer r.mu.RUnlock()
	return r.readRecord(key)
}

// put replaces the record that has e's version, or creates one. If it returns no error, the value
// is on disk. Otherwise the store is unchanged, in memory and on disk, or refuses all further
// calls.
func (r *fileRecords) put(key string, e envelope) (version uint64, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch old, _, err := r.readRecord(key); {
	case err != nil:
		return 0, err
	case old.version != e.version:
		return 0, ErrChanged
	}
	if err := r.writeRecord(key, e); err != nil {
		return 0, err
	}
	r.compactIfWasteful()
	return valueVersion(e.encode(key)), nil
}

// recordsWithPrefix returns the undamaged records whose keys begin with prefix.
func (r *fileRecords) recordsWithPrefix(prefix string) (map[string]envelope, error) {
	r.mu.RLock()
	defer r.mu.RUnlock()
	if r.failed != nil {
		return nil, r.failed
	}
	found := map[string]envelope{}
	err := r.db.View(func(tx *buntdb.Tx) error {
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
func (r *fileRecords) drop(string, envelope) error { return nil }

// watch does nothing, because no other process can change the store.
func (r *fileRecords) watch(string, func(envelope)) (stop func())   { return func() {} }
func (r *fileRecords) subscribe(string, func([]byte)) (stop func()) { return func() {} }
func (r *fileRecords) publish(string, []byte) error                 { return nil }
func (r *fileRecords) isShared() bool                               { return false }

// valueVersion returns a hash of a stored value, which serves as its version. It is never 0.
func valueVersion(value string) uint64 { return xxhash.Sum64String(value) | 1 }

// readRecord reads the record of a key. A damaged record is logged, counted, and reported as not found.
func (r *fileRecords) readRecord(key string) (e envelope, found bool, err error) {
	if r.failed != nil {
		return e, false, r.failed
	}
	var value string
	err = r.db.View(func(tx *buntdb.Tx) (err error) {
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
		r.damaged.Add(1)
		r.log.Error("a record of the store is damaged and not shown", "key", key, "folder", r.dir)
		return envelope{}, false, nil
	}
	e.version = valueVersion(value)
	return e, true, nil
}

// writeRecord writes a value. If it returns nil, the value is on disk. Otherwise the store is
// unchanged, in memory and on disk, or refuses all further calls.
func (r *fileRecords) writeRecord(key string, e envelope) error {
	if r.failed != nil {
		return r.failed
	}
	if err := r.checkNotReplaced(); err != nil {
		return err
	}
	value := e.encode(key)
	size := int64(len(encodeRecord(key, value)))
	if r.live+size > maxLiveBytes {
		return ErrFull
	}
	superseded, err := r.setInTransaction(key, value)
	if r.failed != nil {
		return r.failed
	}
	if err := r.lastWrite.record(wrapIfDiskFull(err)); err != nil {
		return errors.Join(fmt.Errorf("nothing was stored: %w", err), r.checkFileSize(r.size))
	}
	if err := r.checkFileSize(r.size + size); err != nil {
		return err
	}
	if err := r.data.Sync(); err != nil {
		return r.shutDownAfter(fmt.Errorf("cannot bring the store to disk: %w", wrapIfDiskFull(err)))
	}
	r.size += size
	r.live += size - superseded
	return nil
}

// setInTransaction sets a key in a transaction of its own, and returns the size of the record that
// it supersedes. buntdb panics, and keeps its lock, if it can neither finish a write nor undo it.
func (r *fileRecords) setInTransaction(key, value string) (superseded int64, err error) {
	defer func() {
		if cause := recover(); cause != nil {
			r.db = nil // closing it would wait for the lock
			err = r.shutDownAfter(fmt.Errorf("a write was not finished: %v", cause))
		}
	}()
	err = r.db.Update(func(tx *buntdb.Tx) error {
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
func (r *fileRecords) checkFileSize(size int64) error {
	info, err := r.data.Stat()
	if err == nil && info.Size() != size {
		err = fmt.Errorf("the file has %d bytes, not %d", info.Size(), size)
	}
	if err != nil {
		return r.shutDownAfter(fmt.Errorf("the store was not written as it should: %w", err))
	}
	return nil
}

// shutDownAfter closes the store after an error that leaves the content of the disk unknown. All
// later calls return that error, until a restart reads the file again.
func (r *fileRecords) shutDownAfter(err error) error {
	r.failed = fmt.Errorf("%w: the folder is %s; start again to read what is there", err, r.dir)
	r.log.Error("the store takes no more calls", "err", r.failed)
	_ = r.closeDatabase()
	return r.failed
}

// compactIfWasteful rewrites the file when most of it is superseded.
func (r *fileRecords) compactIfWasteful() {
	if r.failed != nil || r.size <= max(r.compactFrom, r.retryFrom) || r.live >= r.size/2 {
		return
	}
	if err := r.closeDatabase(); err != nil {
		_ = r.shutDownAfter(err)
		return
	}
	if err := r.repairAndOpen(); err != nil {
		_ = r.shutDownAfter(err)
	}
}
