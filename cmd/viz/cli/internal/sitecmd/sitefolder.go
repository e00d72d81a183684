package sitecmd

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"interleave/cmd/viz/cli/internal/app"
)

// siteFiles maps the slash-separated path of each file in a site to its content.
type siteFiles map[string][]byte

// manifestName is the file that lists what viz site has written, in the format of sha256sum.
const manifestName = ".viz-site"

// tempFileName is the name under which writeAtomically writes a file before renaming it.
const tempFileName = manifestName + ".new"

// workerName is the file of the service worker, which lists the other files for browsers.
const workerName = "worker.js"

// pendingMarker is the manifest line that precedes the files which viz site is about to write.
var pendingMarker = manifestEntry{"#", "not yet written:"}

// manifestEntry is a line of the manifest. After a failed viz site, a file may have several lines.
type manifestEntry struct{ hash, name string }

// readManifest returns the files, with their hashes, that viz site has listed in dir/.viz-site, or
// none if that list is missing. It skips files that a failed viz site announced but never wrote.
func readManifest(dir string) ([]manifestEntry, error) {
	text, err := fs.ReadFile(os.DirFS(dir), manifestName)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("cannot write a site into %s: %w", dir, app.UnwrapOSError(err))
	}
	var all []manifestEntry
	isPending := false
	for line := range strings.Lines(string(text)) {
		hash, name, _ := strings.Cut(strings.TrimSpace(line), "  ")
		isPending = isPending || manifestEntry{hash, name} == pendingMarker
		if _, err := fs.Lstat(os.DirFS(dir), name); !isPending || err == nil {
			all = append(all, manifestEntry{hash, name})
		}
	}
	return all, nil
}

func writeManifest(root *os.Root, files []manifestEntry) error {
	var text []byte
	for _, f := range files {
		text = fmt.Appendf(text, "%s  %s\n", f.hash, f.name)
	}
	return writeAtomically(root, manifestName, text)
}

// writeAtomically replaces a file in one step, so that a full disk or a kill leaves the old one.
func writeAtomically(root *os.Root, name string, content []byte) error {
	if err := root.WriteFile(tempFileName, content, 0o644); err != nil {
		_ = root.Remove(tempFileName) // to free the space; the next run replaces it anyway
		return err
	}
	if err := root.MkdirAll(path.Dir(name), 0o755); err != nil {
		return err
	}
	return root.Rename(tempFileName, name)
}

// checkSiteFolder returns an error if writing the given files into dir would overwrite a file that viz site
// did not write, or that somebody has changed since. Otherwise it returns the files in dir that viz site
// wrote and that are unchanged.
func checkSiteFolder(dir string, files siteFiles) (own []manifestEntry, err error) {
	written, err := readManifest(dir)
	if err != nil {
		return nil, err
	}
	folder := os.DirFS(dir)
	isOwn := map[manifestEntry]bool{} // lower-case names: some file systems ignore case
	for _, f := range written {
		if content, err := fs.ReadFile(folder, f.name); err == nil && sha256Hex(content) == f.hash {
			own = append(own, f)
			isOwn[manifestEntry{f.hash, strings.ToLower(f.name)}] = true
		}
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if _, err := fs.Lstat(folder, name); errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if content, err := fs.ReadFile(folder, name); err != nil || !isOwn[manifestEntry{sha256Hex(content), strings.ToLower(name)}] {
			return nil, fmt.Errorf("%s is not as viz site wrote it, and stays: move it away, or choose another folder", filepath.Join(dir, name))
		}
	}
	return own, nil
}

// writeSiteFolder replaces the site in dir, and returns the names of the files that it has removed.
// It writes nothing if checkSiteFolder fails.
func writeSiteFolder(dir string, files siteFiles) (removed []string, err error) {
	own, err := checkSiteFolder(dir, files)
	if err != nil {
		return nil, err
	}
	if removed, err = syncSiteFiles(dir, own, files); err != nil {
		return nil, fmt.Errorf("cannot write a site into %s: %w", dir, app.UnwrapOSError(err))
	}
	return removed, nil
}

// syncSiteFiles writes the new and changed files into dir, and removes the old files that the site no longer
// has. It returns the names of the removed files. It first lists both the old and the new files in
// dir/.viz-site, so that after a failure no published trace is lost and the next attempt recognizes every
// file.
func syncSiteFiles(dir string, old []manifestEntry, files siteFiles) (removed []string, err error) {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, err
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, err
	}
	defer root.Close()
	var all []manifestEntry
	for name, content := range files {
		all = append(all, manifestEntry{sha256Hex(content), name})
	}
	// Write s/hdds-1 before s/HDDS-1, so that a case-insensitive file system keeps the lower-case name.
	slices.SortFunc(all, func(a, b manifestEntry) int { return cmp.Compare(b.name, a.name) })
	if i := slices.IndexFunc(all, func(f manifestEntry) bool { return f.name == workerName }); i >= 0 {
		all = slices.Concat(all[:i], all[i+1:], all[i:i+1]) // write the worker last, because it lists the other files
	}
	if err := writeManifest(root, slices.Concat(old, []manifestEntry{pendingMarker}, all)); err != nil {
		return nil, err
	}
	isUnchanged := map[manifestEntry]bool{}
	for _, f := range old {
		isUnchanged[f] = true
	}
	for _, f := range all {
		if isUnchanged[f] {
			continue
		}
		if err := writeAtomically(root, f.name, files[f.name]); err != nil {
			return nil, err
		}
	}
	for _, f := range old {
		if _, stays := files[f.name]; !stays && !slices.Contains(removed, f.name) {
			if err := removeWithEmptyParents(root, f.name); err != nil {
				return nil, err
			}
			removed = append(removed, f.name)
		}
	}
	return removed, writeManifest(root, all)
}

// removeWithEmptyParents removes a file, and the folders that are then empty.
func removeWithEmptyParents(root *os.Root, name string) error {
	if err := root.Remove(name); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for parent := path.Dir(name); parent != "."; parent = path.Dir(parent) {
		if info, err := root.Lstat(parent); err != nil || !info.IsDir() || root.Remove(parent) != nil {
			break
		}
	}
	return nil
}
