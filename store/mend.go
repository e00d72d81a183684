package store

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
)

// The schema record holds the version of the format of record bodies. A change that an older program cannot
// read gets the next number. The schema record's own format and key must never change.
const (
	schemaKey = "schema"
	schema    = "1"
)

// checkSchema returns an error if the file has a schema that this program does not know.
func (s scanResult) checkSchema() error {
	if e, there := s.newest[schemaKey]; there && e.body != schema {
		return fmt.Errorf("it has schema %s, this program knows %s: use a newer one", e.body, schema)
	}
	return nil
}

// repair leaves only whole records in the file, and compacts it if most of it is superseded.
func (r *fileRecords) repair(data []byte, f scanResult) error {
	switch {
	case f.damaged > 0:
		return r.salvageRecords(data, f)
	case f.torn > 0:
		r.log.Warn("the end of the store was not finished and is cut off", "file", r.dataFilePath(), "bytes", f.torn)
		return truncateFile(r.dataFilePath(), f.whole)
	case f.whole > r.compactFrom && f.liveBytes() < f.whole/2:
		return r.compact(f)
	}
	return nil
}

// compact replaces the file with its newest records. If they cannot be written, as on a full disk,
// the old file stays in use, and the next attempt waits until it has grown.
func (r *fileRecords) compact(f scanResult) error {
	r.retryFrom = 0
	if err := writeReplacement(r.dataFilePath(), f.compactedFile(r.now())); err != nil {
		r.retryFrom = f.whole + f.whole/8
		r.log.Warn("the store is not compacted, and keeps its file", "file", r.dataFilePath(), "err", wrapIfDiskFull(err))
		return nil
	}
	return commitReplacement(r.dataFilePath())
}

// salvageRecords saves a copy of a damaged data file, and replaces the file with its undamaged records. The
// replacement is atomic, so the data file is never missing.
func (r *fileRecords) salvageRecords(data []byte, f scanResult) error {
	r.damaged.Add(int64(f.damaged))
	aside, err := writeUnderFreeName(r.corruptCopyPath(), data)
	if err != nil {
		return fmt.Errorf("the store is damaged and cannot be copied aside: %w", err)
	}
	if err := writeAtomically(r.dataFilePath(), f.compactedFile(r.now())); err != nil {
		return fmt.Errorf("the store is damaged and cannot be rewritten: %w", err)
	}
	const message = "the store was damaged: damaged links are gone, the others are kept"
	r.log.Error(message, "damaged", f.damaged, "kept", len(f.newest), "copy", aside)
	return nil
}

// writeUnderFreeName writes data to a new file and returns its path. It adds a number to a name
// that is taken.
func writeUnderFreeName(name string, data []byte) (string, error) {
	const most = 100
	for n := range most {
		free := name
		if n > 0 {
			free = fmt.Sprintf("%s-%d", name, n)
		}
		f, err := os.OpenFile(free, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
		if errors.Is(err, fs.ErrExist) {
			continue
		}
		if err != nil {
			return "", err
		}
		return free, writeSyncAndClose(f, data)
	}
	return "", fmt.Errorf("%s: there are %d already", name, most)
}

// writeAtomically replaces the file at path with data, either completely or not at all.
func writeAtomically(path string, data []byte) error {
	if err := writeReplacement(path, data); err != nil {
		return err
	}
	return commitReplacement(path)
}

// writeReplacement writes data beside the file at path, which it leaves as it is.
func writeReplacement(path string, data []byte) error {
	f, err := os.OpenFile(path+".new", os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	if err := writeSyncAndClose(f, data); err != nil {
		return errors.Join(err, os.Remove(f.Name()))
	}
	return nil
}

// commitReplacement moves what writeReplacement wrote to path.
func commitReplacement(path string) error {
	if err := os.Rename(path+".new", path); err != nil {
		return err
	}
	return syncFolder(filepath.Dir(path))
}

// writeSyncAndClose writes data to a file, flushes it to the disk and closes it.
func writeSyncAndClose(f *os.File, data []byte) error {
	_, err := f.Write(data)
	if err == nil {
		err = f.Sync()
	}
	return errors.Join(err, f.Close())
}

// truncateFile shortens a file.
func truncateFile(path string, size int64) error {
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	if err = f.Truncate(size); err == nil {
		err = f.Sync()
	}
	return errors.Join(err, f.Close())
}

// syncFolder flushes a folder's entries to the disk. It does nothing on Windows, which cannot do
// that.
func syncFolder(dir string) error {
	if runtime.GOOS == "windows" {
		return nil
	}
	f, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}
