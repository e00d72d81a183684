package store

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"
)

// linkedFile matches the address of a run of opened files, and captures their hash.
var linkedFile = regexp.MustCompile(`^/s/file-([0-9a-f]{8,64})\b`)

// verifyFiles reads every archive, calls use with each undamaged archive, and counts the undamaged (whole)
// and the damaged archives.
func verifyFiles(from archiveStore, use func(id string, packed []byte) error) (whole, damaged int, err error) {
	all, err := from.list()
	if err != nil {
		return 0, 0, err
	}
	for _, k := range all {
		packed, err := from.load(context.Background(), k.ID)
		if err == nil {
			_, err = verifyArchive(packed)
		}
		if errors.Is(err, ErrNotFound) {
			continue // it was removed meanwhile
		}
		switch {
		case errors.Is(err, ErrAway):
			return whole, damaged, err
		case err != nil:
			damaged++
		default:
			if err := use(k.ID, packed); err != nil {
				return whole, damaged, err
			}
			whole++
		}
	}
	return whole, damaged, nil
}

// countFiles counts the archives that can be read, and the damaged ones.
func countFiles(from archiveStore) (whole, damaged int, err error) {
	return verifyFiles(from, func(string, []byte) error { return nil })
}

// copyFiles copies the undamaged archives of the store in dir to the folder to. It also copies the marker
// files of the archives that were removed on purpose.
func copyFiles(dir, to string) (copied, damaged int, err error) {
	from := newFolderArchives(dir)
	into := &folderArchives{dir: to}
	copied, damaged, err = verifyFiles(from, func(id string, packed []byte) error {
		if err := into.writeFile(into.archivePath(id), packed); err != nil {
			return err
		}
		return verifyCopy(into.archivePath(id), packed)
	})
	if err != nil {
		return copied, damaged, err
	}
	removed, err := from.idsWithExtension(".removed")
	for _, id := range removed {
		err = errors.Join(err, into.writeFile(into.removalMarkPath(id), nil))
	}
	return copied, damaged, err
}

// verifyCopy reads a file again, and fails unless it has the content that was written.
func verifyCopy(path string, want []byte) error {
	got, err := os.ReadFile(path)
	if err == nil && !bytes.Equal(got, want) {
		return fmt.Errorf("%s differs from what was written to it", path)
	}
	return err
}

// MissingFiles is like [Store.MissingFiles] for a folder's store. It may run while the store is open.
func MissingFiles(dir string) ([]string, error) {
	f, err := scanStoreFile(dir)
	if err != nil {
		return nil, err
	}
	records := map[string]envelope{}
	for key, e := range f.newest {
		records[key] = e.envelope
	}
	return missingFiles(records, newFolderArchives(dir), time.Now())
}

// MissingFiles returns the hashes of the opened files that short links lead to and that the store
// lacks. Files that somebody has removed on purpose are not among them.
func (s *Store) MissingFiles() ([]string, error) {
	records, err := s.records.recordsWithPrefix(linkKeys)
	if err != nil {
		return nil, err
	}
	return missingFiles(records, s.files, s.now())
}

func missingFiles(records map[string]envelope, files archiveStore, now time.Time) (missing []string, err error) {
	linked := map[string]bool{}
	for key, e := range records {
		if !strings.HasPrefix(key, linkKeys) || e.isExpired(now) {
			continue
		}
		l, _ := e.decodeLink() // a link that cannot be decoded has an empty address
		if match := linkedFile.FindStringSubmatch(l.Address); match != nil {
			linked[match[1]] = true
		}
	}
	for _, id := range slices.Sorted(maps.Keys(linked)) {
		status, err := files.status(context.Background(), id)
		if err != nil {
			return nil, err
		}
		if status == fileMissing {
			missing = append(missing, id)
		}
	}
	return missing, nil
}
