package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"time"
)

// Limits of the files that a store keeps.
const (
	maxFile  = 64 << 20 // bytes of all files together, compressed
	MaxFiles = 1 << 30  // bytes of all together, as they are kept
)

// ErrFilesFull means that the opened files have reached their size limit. The store never deletes
// one by itself.
var ErrFilesFull = fmt.Errorf("the opened files take %d MiB, which is the limit: `viz store files` lists them and removes those that you name", MaxFiles>>20)

// File is a file that somebody has opened.
type File struct {
	Name    string
	Content []byte
}

// Kept describes stored files that were opened together.
type Kept struct {
	ID    string    `json:"id"` // hash of their content
	Names []string  `json:"names"`
	Bytes int64     `json:"bytes"` // compressed
	Saved time.Time `json:"saved"`
}

// errDamagedArchive is the error about an archive that cannot be read any more.
var errDamagedArchive = errors.New("the stored file is damaged")

// fileStatus says whether an archive is present, removed or missing.
type fileStatus int

const (
	filePresent fileStatus = iota
	fileRemoved            // by RemoveFiles
	fileMissing
)

// archiveStore stores archives under the hash of their files.
type archiveStore interface {
	// save adds or replaces an archive. within is the limit in bytes for all archives together.
	save(ctx context.Context, id string, packed []byte, within int64) error
	// load returns ErrNotFound if there is no such archive.
	load(ctx context.Context, id string) ([]byte, error)
	status(ctx context.Context, id string) (fileStatus, error)
	list() ([]Kept, error)
	// remove deletes an archive, if it is there, and marks it as removed.
	remove(id string) error
}

var fileID = regexp.MustCompile(`^[0-9a-f]{8,64}$`)

// SaveFiles stores files that were opened together, under the hash of their content. It
// replaces a stored copy that is damaged or has other names.
func (s *Store) SaveFiles(ctx context.Context, id string, files []File) error {
	if !fileID.MatchString(id) {
		return ErrMalformed
	}
	old, err := s.files.load(ctx, id)
	if errors.Is(err, ErrAway) {
		return err
	}
	if err == nil && archiveMatchesFiles(old, files) {
		return nil
	}
	packed, err := zipFiles(ctx, files, s.now())
	if err != nil {
		return err
	}
	return s.files.save(ctx, id, packed, MaxFiles)
}

// Files returns the files that are stored under a hash, or ErrNotFound.
func (s *Store) Files(ctx context.Context, id string) ([]File, error) {
	return readFiles(ctx, s.files, id)
}

func readFiles(ctx context.Context, from archiveStore, id string) ([]File, error) {
	if !fileID.MatchString(id) {
		return nil, ErrMalformed
	}
	packed, err := from.load(ctx, id)
	if err != nil {
		return nil, err
	}
	return unzipFiles(packed)
}

// HasFiles reports whether files are stored under a hash, without reading them.
func (s *Store) HasFiles(ctx context.Context, id string) (bool, error) {
	if !fileID.MatchString(id) {
		return false, ErrMalformed
	}
	status, err := s.files.status(ctx, id)
	return err == nil && status == filePresent, err
}

// KeptFiles lists all files, the newest first.
func (s *Store) KeptFiles() ([]Kept, error) { return listNewestFirst(s.files) }

// RemoveFiles deletes the files that are stored under a hash, so links to them stop working. It also accepts
// a hash that MissingFiles returns, and then no longer counts it as missing. For any other hash it returns
// ErrNotFound.
func (s *Store) RemoveFiles(id string) error { return removeArchive(s.files, id, s.MissingFiles) }

func removeArchive(from archiveStore, id string, missingFiles func() ([]string, error)) error {
	if !fileID.MatchString(id) {
		return ErrMalformed
	}
	status, err := from.status(context.Background(), id)
	if err != nil {
		return err
	}
	if status != filePresent {
		if missing, err := missingFiles(); err != nil || !slices.Contains(missing, id) {
			return cmp.Or(err, ErrNotFound)
		}
	}
	return from.remove(id)
}

// hasRoomForArchive reports whether an archive of the given size fits, so that all archives together take at
// most within bytes. An archive that replaces another always fits, so that a full store can be repaired.
func hasRoomForArchive(all []Kept, id string, size int, within int64) bool {
	used := int64(size)
	for _, k := range all {
		if k.ID == id {
			return true
		}
		used += k.Bytes
	}
	return used <= within
}

func listNewestFirst(from archiveStore) ([]Kept, error) {
	all, err := from.list()
	slices.SortFunc(all, func(a, b Kept) int {
		return cmp.Or(b.Saved.Compare(a.Saved), cmp.Compare(a.ID, b.ID))
	})
	return all, err
}
