package store

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"syscall"
	"time"
)

// ErrFilesNotStored means that the last attempt to store an opened file has failed. Links may still
// be stored.
var ErrFilesNotStored = errors.New("opened files are not stored")

// These errors, like ErrFull and ErrAway, mean that nothing can be stored.
var (
	// ErrDiskFull means that nothing more can be stored. What was stored before can be read.
	ErrDiskFull = errors.New("the disk is full")
	// ErrReplaced means that the store's file was removed or replaced. Nothing is stored any more,
	// because the next start would not find it.
	ErrReplaced = errors.New("the file of the store was removed or replaced: start the server again")
)

// Trouble returns the reason why nothing can be stored now, or nil. To find out, it makes a test write to the
// disk, at most once per probeInterval. A failed write of a record or of an opened file is reported until a
// write of the same kind succeeds. A full disk is the exception: the next test write decides.
func (s *Store) Trouble() error {
	err := s.records.checkWritable()
	if folder, ok := s.files.(*folderArchives); ok && err == nil {
		if cause := folder.lastWrite.failure(); cause != nil {
			return fmt.Errorf("%w: %w", ErrFilesNotStored, cause)
		}
	}
	return err
}

// writeResult holds the result of the last real write, which can fail where a probe succeeds: at a
// limit on the size of a file, for example.
type writeResult struct {
	mu  sync.Mutex
	at  time.Time
	err error
}

// record remembers the result of a write, and returns it.
func (w *writeResult) record(err error) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.at = time.Now()
	w.err = err
	return err
}

// failure returns the error of the last write. An ErrDiskFull is returned only for probeInterval. After that,
// the probe finds out whether there is room again.
func (w *writeResult) failure() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if errors.Is(w.err, ErrDiskFull) && time.Since(w.at) >= probeInterval {
		return nil
	}
	return w.err
}

const probeInterval = 3 * time.Second

// writeProbe holds the time and the result of the last test write beside the store's file.
type writeProbe struct {
	mu  sync.Mutex
	at  time.Time
	err error
}

func (r *fileRecords) checkWritable() error {
	r.mu.RLock()
	defer r.mu.RUnlock()
	if r.failed != nil {
		return r.failed
	}
	if err := r.checkNotReplaced(); err != nil {
		return err
	}
	return cmp.Or(r.probe.tryWrite(filepath.Join(r.dir, probeName)), r.lastWrite.failure())
}

// checkNotReplaced returns ErrReplaced if the data file's path no longer leads to the open file, or if the
// file has an unexpected length, as when a backup was copied over it.
func (r *fileRecords) checkNotReplaced() error {
	own, err := r.data.Stat()
	if err != nil {
		return nil // the next write will report the error
	}
	named, err := os.Stat(r.dataFilePath())
	if err != nil || !os.SameFile(own, named) || named.Size() != r.size {
		return ErrReplaced
	}
	return nil
}

// tryWrite writes a small file and removes it. Within probeInterval it repeats its last result.
func (p *writeProbe) tryWrite(name string) error {
	const size = 4096 // a block, which a full disk does not have
	p.mu.Lock()
	defer p.mu.Unlock()
	if time.Since(p.at) < probeInterval {
		return p.err
	}
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err == nil {
		err = errors.Join(writeSyncAndClose(f, make([]byte, size)), os.Remove(name))
	}
	p.at = time.Now()
	p.err = wrapIfDiskFull(err)
	return p.err
}

// wrapIfDiskFull wraps an error in ErrDiskFull if a full disk caused it.
func wrapIfDiskFull(err error) error {
	const windowsDiskFull, windowsHandleDiskFull = syscall.Errno(112), syscall.Errno(39)
	const isWindows = os.PathSeparator == '\\'
	hasWindowsCode := errors.Is(err, windowsDiskFull) || errors.Is(err, windowsHandleDiskFull)
	hasUnixCode := errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT)
	if hasUnixCode || (isWindows && hasWindowsCode) {
		return fmt.Errorf("%w: %w", ErrDiskFull, err)
	}
	return err
}
