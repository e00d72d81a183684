package static

import (
	"cmp"
	"fmt"
	"io/fs"
	"path"
)

// A scriptFolder is a file system in which "page.js" also opens "js/base/page.js". Scripts are served by their bare
// names, so moving one to another folder does not change its address.
type scriptFolder struct {
	root  fs.FS
	paths map[string]string // "page.js" → "js/base/page.js"
}

// newScriptFolder returns an error if two scripts have the same name.
func newScriptFolder(root fs.FS) (scriptFolder, error) {
	folder := scriptFolder{root, map[string]string{}}
	for _, file := range findFiles(root, "js/*.js", "js/*/*.js") {
		if other, isTaken := folder.paths[path.Base(file)]; isTaken {
			return folder, fmt.Errorf("%s and %s would be served under one name", other, file)
		}
		folder.paths[path.Base(file)] = file
	}
	return folder, nil
}

func (f scriptFolder) Open(name string) (fs.File, error) {
	return f.root.Open(cmp.Or(f.paths[name], name))
}

func findFiles(root fs.FS, patterns ...string) (all []string) {
	for _, pattern := range patterns {
		found, _ := fs.Glob(root, pattern) // only a malformed pattern is an error
		all = append(all, found...)
	}
	return all
}
