package store

import (
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gofrs/flock"
	"github.com/tidwall/buntdb"
)

// Names in the folder of a store.
const (
	fileName  = "interleave.db"
	lockName  = "interleave.lock"
	probeName = "interleave.probe"
)

// Limits of a store.
const (
	// maxLiveBytes is the most that links may take, in bytes: all of them are in memory.
	maxLiveBytes = 256 << 20
	// compactFrom is the file size in bytes above which the file is compacted, once more than half of it is
	// superseded records.
	compactFrom = 32 << 20
	// keepExpired is how long an expired link is kept, so that it is reported as expired rather than unknown.
	keepExpired = 90 * 24 * time.Hour
)

// ErrInUse means that this process or another one has opened the folder already.
var ErrInUse = errors.New("is in use by another process")

// ErrFull means that the store has reached its size limit.
var ErrFull = fmt.Errorf("the store is full: it takes %d MiB of short links and rooms", maxLiveBytes>>20)

// errClosed is returned by every call after Close.
var errClosed = errors.New("the store is closed")

// fileRecords is a recordStore for one process. It builds on buntdb, an append-only log of
// commands, and adds what that lacks. A lock keeps a second process out. Each value carries a
// checksum and its own expiry (see envelope). A transaction has one record. The file is checked
// before buntdb reads it (see scanRecords). These files lie beside it:
//
//	interleave.lock            held while the store is open
//	interleave.db.corrupt-TIME a copy of the file as it was found damaged
//	interleave.db.new          a file that is being rewritten
//	interleave.mark            says that there is a store, also when its file is lost
//	interleave.probe           written and removed at once, to see whether the disk is full
type fileRecords struct {
	dir         string
	log         *slog.Logger
	lock        *flock.Flock
	now         func() time.Time
	compactFrom int64
	damaged     atomic.Int64

	mu sync.RWMutex // guards what follows, and makes writes go one by one
	db *buntdb.DB
	// data is a second handle of the data file, used for fsync. buntdb ignores the errors of its own fsync.
	// Each handle gets such an error once, so the store still sees it on this handle.
	data      *os.File
	size      int64 // bytes of the file
	live      int64 // bytes of the newest record of each key, all together
	retryFrom int64 // size from which a failed compaction is tried again
	failed    error // why nothing can be read or written any more

	probe     writeProbe
	lastWrite writeResult
}

// Open opens the store in a folder, and creates the folder, for its owner only, if it is missing.
// After a crash the store loses only what was not acknowledged. A damaged file is copied aside and
// rewritten from its undamaged records, which is logged. Open fails if another process has opened
// the folder.
func Open(dir string, log *slog.Logger) (*Store, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		if path, ok := errors.AsType[*fs.PathError](err); ok {
			err = path.Err
		}
		return nil, fmt.Errorf("the folder cannot be made: %w", err)
	}
	s := &fileRecords{dir: dir, log: log, now: time.Now, compactFrom: compactFrom}
	s.lock = flock.New(filepath.Join(dir, lockName), flock.SetPermissions(0o600))
	locked, err := s.lock.TryLock()
	if err != nil {
		return nil, fmt.Errorf("cannot lock the data folder: %w", err)
	}
	if !locked {
		return nil, fmt.Errorf("the data folder %s %w", dir, ErrInUse)
	}
	if err := s.repairAndOpen(); err != nil {
		return nil, errors.Join(err, s.lock.Close())
	}
	files := newFolderArchives(dir)
	files.removeUnfinished()
	return &Store{records: s, files: files, now: time.Now}, nil
}

// close closes the store and unlocks its folder. Everything acknowledged is on disk already.
func (r *fileRecords) close() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if errors.Is(r.failed, errClosed) {
		return nil
	}
	err := r.closeDatabase()
	r.failed = errClosed
	return errors.Join(err, r.lock.Close())
}

func (r *fileRecords) err() error {
	r.mu.RLock()
	defer r.mu.RUnlock()
	return r.failed
}

// dataFilePath returns the path of the data file.
func (r *fileRecords) dataFilePath() string { return filepath.Join(r.dir, fileName) }

// repairAndOpen checks the data file, repairs it if necessary, and opens it.
func (r *fileRecords) repairAndOpen() error {
	data, err := os.ReadFile(r.dataFilePath())
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("cannot read the store: %w", err)
	}
	f := scanRecords(data)
	if err := f.checkSchema(); err != nil {
		return fmt.Errorf("cannot use the data folder %s: %w", r.dir, err)
	}
	before, err := hasMarkFile(r.dir)
	if err != nil {
		return fmt.Errorf("cannot read the data folder: %w", err)
	}
	if isRemainsOfLostStore(data, f, before) {
		if err := r.resetLostFile(data); err != nil {
			return err
		}
		f = scanResult{}
	} else if err := r.repair(data, f); err != nil {
		return err
	}
	if err := r.openDatabase(f); err != nil {
		return err
	}
	if err := r.writeMarkFile(); err != nil {
		return errors.Join(fmt.Errorf("cannot write to the data folder: %w", err), r.closeDatabase())
	}
	return nil
}

// corruptCopyPath returns the path for a copy of the damaged data file.
func (r *fileRecords) corruptCopyPath() string {
	return r.dataFilePath() + ".corrupt-" + r.now().UTC().Format("20060102T150405Z")
}

// openDatabase opens the data file, which must be undamaged.
func (r *fileRecords) openDatabase(f scanResult) error {
	var err error
	// Create the file before buntdb does, because buntdb would let other users read it.
	if r.data, err = os.OpenFile(r.dataFilePath(), os.O_RDWR|os.O_CREATE, 0o600); err != nil {
		return fmt.Errorf("cannot open the store: %w", err)
	}
	if r.db, err = buntdb.Open(r.dataFilePath()); err != nil {
		return fmt.Errorf("cannot open the store %s: %w", r.dataFilePath(), errors.Join(err, r.data.Close()))
	}
	// The store syncs and compacts the file itself. buntdb ignores the errors of its fsync, and does not sync the
	// folder after it has renamed a compacted file.
	if err := r.db.SetConfig(buntdb.Config{SyncPolicy: buntdb.Never, AutoShrinkDisabled: true}); err != nil {
		return errors.Join(err, r.closeDatabase())
	}
	info, err := r.data.Stat()
	if err != nil {
		return errors.Join(err, r.closeDatabase())
	}
	r.size = info.Size()
	r.live = f.liveBytes()
	if _, there := f.newest[schemaKey]; there {
		return nil
	}
	if err := r.writeRecord(schemaKey, envelope{body: schema}); err != nil {
		return errors.Join(err, r.closeDatabase())
	}
	return syncFolder(r.dir)
}

// closeDatabase closes the file.
func (r *fileRecords) closeDatabase() error {
	var err error
	if r.db != nil {
		err = r.db.Close()
	}
	if r.data != nil {
		err = errors.Join(err, r.data.Close())
	}
	r.db = nil
	r.data = nil
	return err
}
