package cli

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// siteFiles has the contents of a site's files, by their paths with slashes.
type siteFiles map[string][]byte

// manifestName is the file that lists what viz site has written, in the format of sha256sum.
const manifestName = ".viz-site"

// checkSiteFolder returns an error if writing files would replace one that viz site did not write,
// or that somebody has changed since. Otherwise it returns the unchanged files of the last run.
func checkSiteFolder(dir string, files siteFiles) (own []string, err error) {
	folder := os.DirFS(dir)
	manifest, err := fs.ReadFile(folder, manifestName)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("cannot write a site into %s: %w", dir, osCause(err))
	}
	for line := range strings.Lines(string(manifest)) {
		hash, name, _ := strings.Cut(strings.TrimSpace(line), "  ")
		if content, err := fs.ReadFile(folder, name); err == nil && hashOf(content) == hash {
			own = append(own, name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if _, err := fs.Lstat(folder, name); !errors.Is(err, fs.ErrNotExist) && !slices.Contains(own, name) {
			return nil, fmt.Errorf("%s is not as viz site wrote it, and stays: move it away, or choose another folder", filepath.Join(dir, name))
		}
	}
	return own, nil
}

// writeSiteFolder replaces the site in dir. It writes nothing if a file of somebody else is in the way.
func writeSiteFolder(dir string, files siteFiles) error {
	own, err := checkSiteFolder(dir, files)
	if err != nil {
		return err
	}
	if err := replaceFiles(dir, own, files); err != nil {
		return fmt.Errorf("cannot write a site into %s: %w", dir, osCause(err))
	}
	return nil
}

// replaceFiles writes the manifest before the files, so that a run after a failure knows them.
func replaceFiles(dir string, old []string, files siteFiles) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer root.Close()
	for _, name := range old {
		if err := root.Remove(name); err != nil {
			return err
		}
		for parent := path.Dir(name); parent != "."; parent = path.Dir(parent) {
			if info, err := root.Lstat(parent); err != nil || !info.IsDir() || root.Remove(parent) != nil { // only an empty folder goes
				break
			}
		}
	}
	names := slices.Sorted(maps.Keys(files))
	var manifest []byte
	for _, name := range names {
		manifest = fmt.Appendf(manifest, "%s  %s\n", hashOf(files[name]), name)
	}
	if err := root.WriteFile(manifestName, manifest, 0o644); err != nil {
		return err
	}
	for _, name := range names {
		if err := errors.Join(root.MkdirAll(path.Dir(name), 0o755), root.WriteFile(name, files[name], 0o644)); err != nil {
			return err
		}
	}
	return nil
}
