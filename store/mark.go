package store

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
)

// markName is the name of the marker file, which shows that a folder has a store. Without it, a data file
// that has lost all its content would look like a new store. The marker is written once the first record is
// on disk, or when an older store is first opened.
const markName = "interleave.mark"

const markText = "Beside this file is a store of Interleave, interleave.db. Where that is empty or missing, its links are lost.\n"

// hasMarkFile reports whether there was a store in a folder.
func hasMarkFile(dir string) (bool, error) {
	_, err := os.Lstat(filepath.Join(dir, markName))
	if isMissingPathError(err) {
		return false, nil
	}
	return err == nil, err
}

// isMissingPathError reports whether err means that a path does not exist, also if a file stands
// where it needs a folder.
func isMissingPathError(err error) bool {
	return errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR)
}

// writeMarkFile writes the file that shows that the folder has a store, unless it exists.
func (r *fileRecords) writeMarkFile() error {
	there, err := hasMarkFile(r.dir)
	if err != nil || there {
		return err
	}
	return writeAtomically(filepath.Join(r.dir, markName), []byte(markText))
}

// isRemainsOfLostStore reports whether the data file belonged to a store that has lost all its records. That
// is the case if the file has no records, not even damaged records, and either the folder has the marker file
// or the data begins with a zero byte. A file system can leave such zeros when it loses a file's content.
func isRemainsOfLostStore(data []byte, f scanResult, marked bool) bool {
	if len(f.newest) > 0 || f.damaged > 0 {
		return false
	}
	return marked || len(data) > 0 && data[0] == 0
}

// resetLostFile copies the remains of a lost store aside, empties the file and logs the loss.
func (r *fileRecords) resetLostFile(data []byte) error {
	r.damaged.Add(1)
	aside := "nothing, it is empty"
	if len(data) > 0 {
		var err error
		if aside, err = writeUnderFreeName(r.corruptCopyPath(), data); err != nil {
			return fmt.Errorf("the store has lost everything and cannot be copied aside: %w", err)
		}
		if err := writeAtomically(r.dataFilePath(), nil); err != nil {
			return fmt.Errorf("the store has lost everything and cannot be begun anew: %w", err)
		}
	}
	const message = "the store has lost all its links: if there is a backup, put it in the place of the file"
	r.log.Error(message, "file", r.dataFilePath(), "bytes", len(data), "copy", aside)
	return nil
}
