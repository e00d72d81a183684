package store

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
)

// filesFolderName is the folder of opened files, beside the database.
const filesFolderName = "files"

// folderArchives is an archiveStore in a folder. It has HASH.zip for each archive, and an empty
// HASH.removed for each one that was removed on purpose.
type folderArchives struct {
	dir string
	mu  sync.Mutex // one writer counts and saves at a time

	lastWrite writeResult
}

// newFolderArchives returns the archives of the store in dir.
func newFolderArchives(dir string) *folderArchives {
	return &folderArchives{dir: filepath.Join(dir, filesFolderName)}
}

func (f *folderArchives) archivePath(id string) string { return filepath.Join(f.dir, id+".zip") }

func (f *folderArchives) removalMarkPath(id string) string {
	return filepath.Join(f.dir, id+".removed")
}

func (f *folderArchives) save(_ context.Context, id string, packed []byte, within int64) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	all, err := f.list()
	if err != nil {
		return err
	}
	if !hasRoomForArchive(all, id, len(packed), within) {
		return ErrFilesFull
	}
	if err := f.lastWrite.record(f.writeFile(f.archivePath(id), packed)); err != nil {
		return err
	}
	if err := os.Remove(f.removalMarkPath(id)); !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return nil
}

// writeFile replaces a file of the folder, and makes the folder if necessary.
func (f *folderArchives) writeFile(path string, content []byte) error {
	if err := os.MkdirAll(f.dir, 0o700); err != nil {
		return fmt.Errorf("the folder for files cannot be made: %w", wrapIfDiskFull(err))
	}
	if err := writeAtomically(path, content); err != nil {
		return fmt.Errorf("the file cannot be saved: %w", wrapIfDiskFull(err))
	}
	return nil
}

func (f *folderArchives) load(_ context.Context, id string) ([]byte, error) {
	packed, err := os.ReadFile(f.archivePath(id))
	if errors.Is(err, os.ErrNotExist) {
		return nil, ErrNotFound
	}
	return packed, err
}

func (f *folderArchives) status(_ context.Context, id string) (fileStatus, error) {
	_, err := os.Stat(f.archivePath(id))
	if !errors.Is(err, os.ErrNotExist) {
		return filePresent, err
	}
	if _, err := os.Stat(f.removalMarkPath(id)); err == nil {
		return fileRemoved, nil
	}
	return fileMissing, nil
}

// idsWithExtension returns the hashes that have a file with an extension.
func (f *folderArchives) idsWithExtension(extension string) ([]string, error) {
	entries, err := os.ReadDir(f.dir)
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	var all []string
	for _, e := range entries {
		if id, ok := strings.CutSuffix(e.Name(), extension); ok && fileID.MatchString(id) {
			all = append(all, id)
		}
	}
	return all, err
}

func (f *folderArchives) list() ([]Kept, error) {
	ids, err := f.idsWithExtension(".zip")
	if err != nil {
		return nil, err
	}
	var all []Kept
	for _, id := range ids {
		switch k, err := f.describeStored(id); {
		case err == nil:
			all = append(all, k)
		case !errors.Is(err, os.ErrNotExist): // otherwise it was removed meanwhile
			return nil, err
		}
	}
	return all, nil
}

func (f *folderArchives) describeStored(id string) (Kept, error) {
	file, err := os.Open(f.archivePath(id))
	if err != nil {
		return Kept{}, err
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil {
		return Kept{}, err
	}
	return describeArchive(id, file, info.Size(), info.ModTime()), nil
}

func (f *folderArchives) remove(id string) error {
	// The archive goes first, so that this works on a full disk.
	if err := os.Remove(f.archivePath(id)); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return f.writeFile(f.removalMarkPath(id), nil)
}

// removeUnfinished deletes the archives whose writing a crash has cut off. The caller holds the
// lock of the store. What cannot be deleted is harmless, and is tried again at the next start.
func (f *folderArchives) removeUnfinished() {
	ids, _ := f.idsWithExtension(".zip.new")
	for _, id := range ids {
		_ = os.Remove(f.archivePath(id) + ".new")
	}
}

// ListFiles lists the opened files of a folder's store, the newest first. It may run while
// the store is open.
func ListFiles(dir string) ([]Kept, error) { return listNewestFirst(newFolderArchives(dir)) }

// ReadFiles is like [Store.Files] for a folder's store. It may run while the store is open.
func ReadFiles(ctx context.Context, dir, id string) ([]File, error) {
	return readFiles(ctx, newFolderArchives(dir), id)
}

// RemoveFiles is like [Store.RemoveFiles] for a folder's store. It may run while the store is open.
func RemoveFiles(dir, id string) error {
	return removeArchive(newFolderArchives(dir), id, func() ([]string, error) {
		missing, _ := MissingFiles(dir) // a folder without a store has no links
		return missing, nil
	})
}
