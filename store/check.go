package store

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// Report counts the links and files of a store, by their condition.
type Report struct {
	Whole      int   `json:"whole" says:"links that can be opened"`
	Expired    int   `json:"expired" says:"links whose time is over"`
	Damaged    int   `json:"damaged" says:"records that cannot be believed"`
	Unfinished int64 `json:"unfinished" says:"bytes at the end of the file, of a record that was cut off or is being written"`
	Lost       bool  `json:"lost" says:"whether there was a store and its file has nothing of it"`

	Files        int `json:"files" says:"opened files that are kept"`
	DamagedFiles int `json:"damagedFiles" says:"kept files that cannot be read any more"`
}

// Check reads every record of a folder's store. It takes no lock and changes nothing, so it may run
// while another process has the store open. That is safe because the file is only appended to, or
// replaced as a whole.
func Check(dir string) (Report, error) {
	f, err := scanStoreFile(dir)
	r := f.countRecords(time.Now())
	if err != nil {
		return r, err
	}
	r.Files, r.DamagedFiles, err = countFiles(newFolderArchives(dir))
	return r, err
}

// Backup writes the newest undamaged records of the store in dir to a new file at path, and returns a report
// on the store. That file can replace the store's data file. The opened files are copied to the folder
// PATH.files, which can replace the store's folder of files. Damaged files are counted and left out, and each
// copy is verified by reading it back. Like Check, Backup may run while the store is open.
func Backup(dir, path string) (Report, error) {
	f, err := scanStoreFile(dir)
	if err != nil {
		return Report{}, err
	}
	if _, err := os.Lstat(path); err == nil {
		return Report{}, fmt.Errorf("%s exists already: name a new file", path)
	}
	if f.lost {
		return Report{}, fmt.Errorf("the store in %s has lost all its links: there is nothing to back up", dir)
	}
	now := time.Now()
	records := f.compactedFile(now)
	if err = writeAtomically(path, records); err == nil {
		err = verifyCopy(path, records)
	}
	if err != nil {
		return Report{}, fmt.Errorf("cannot write the backup: %w", err)
	}
	r := f.countRecords(now)
	if r.Files, r.DamagedFiles, err = copyFiles(dir, path+".files"); err != nil {
		return r, fmt.Errorf("cannot write the backup of the files: %w", err)
	}
	return r, nil
}

// scanStoreFile scans the file of a folder's store.
func scanStoreFile(dir string) (scanResult, error) {
	before, err := hasMarkFile(dir)
	if err != nil {
		return scanResult{}, fmt.Errorf("cannot read the store: %w", err)
	}
	data, err := os.ReadFile(filepath.Join(dir, fileName))
	if isMissingPathError(err) && !before {
		return scanResult{}, fmt.Errorf("there is no store in %s: name the folder of one", dir)
	}
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return scanResult{}, fmt.Errorf("cannot read the store: %w", err)
	}
	f := scanRecords(data)
	f.lost = isRemainsOfLostStore(data, f, before)
	return f, f.checkSchema()
}

func (s scanResult) countRecords(now time.Time) Report {
	r := Report{Damaged: s.damaged, Unfinished: s.torn, Lost: s.lost}
	for key, e := range s.newest {
		if !strings.HasPrefix(key, linkKeys) {
			continue
		}
		if e.isExpired(now) {
			r.Expired++
		} else {
			r.Whole++
		}
	}
	return r
}

// Look reads one link from the store in dir. Like Check it takes no lock, so it may run while the store is
// open. It returns the same errors as [Store.Link].
func Look(dir, text string) (Link, error) {
	if !codePattern.MatchString(text) {
		return Link{}, ErrMalformed
	}
	f, err := scanStoreFile(dir)
	if err != nil {
		return Link{}, err
	}
	e, found := f.newest[linkKeys+text]
	switch {
	case !found:
		return Link{}, ErrNotFound
	case e.isExpired(time.Now()):
		return Link{}, ErrExpired
	}
	return e.decodeLink()
}
