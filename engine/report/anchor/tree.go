package anchor

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
)

// Repository is a project that anchors point into.
type Repository struct {
	Key    string   // "ozone", also the name of the flag
	Title  string   // "Ozone"
	URL    string   // of a file at a revision, two %s: the revision and the path
	Module []string // folders that every revision of it has
}

// Repositories returns the repositories that anchors can point into.
func Repositories() []Repository {
	return []Repository{
		{"ozone", "Ozone", "https://github.com/apache/ozone/blob/%s/%s", []string{"hadoop-hdds", "hadoop-ozone"}},
		{"ratis", "Ratis", "https://github.com/apache/ratis/blob/%s/%s", []string{"ratis-common", "ratis-server"}},
	}
}

// Tree is the source of a repository as it stands in a folder.
type Tree struct {
	files   fs.FS
	sources map[string][]member // by path, of the files that were read
	paths   []string            // all Java files except tests; nil until javaFilePaths is called
}

// Open returns the tree of a checkout's files. It refuses a folder that lacks any of the repository's modules.
func Open(r Repository, files fs.FS) (*Tree, error) {
	for _, folder := range r.Module {
		if info, err := fs.Stat(files, folder); err != nil || !info.IsDir() {
			return nil, fmt.Errorf("it has no folder %s, so it is no checkout of %s", folder, r.Title)
		}
	}
	return &Tree{files: files, sources: map[string][]member{}}, nil
}

// membersOfFile returns the declarations of a file, or nil if the file does not
// exist.
func (t *Tree) membersOfFile(file string) ([]member, error) {
	if m, ok := t.sources[file]; ok {
		return m, nil
	}
	source, err := fs.ReadFile(t.files, file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", file, err)
	}
	t.sources[file] = parseDeclarations(string(source))
	return t.sources[file], nil
}

// javaFilePaths lists the paths of all Java files, without those of tests.
func (t *Tree) javaFilePaths() ([]string, error) {
	if t.paths != nil {
		return t.paths, nil
	}
	err := fs.WalkDir(t.files, ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && (isIgnoredFolder(d.Name()) || strings.HasSuffix(name, "src/test")):
			return fs.SkipDir
		case path.Ext(name) == ".java":
			t.paths = append(t.paths, name)
		}
		return nil
	})
	slices.Sort(t.paths)
	return t.paths, err
}

// isIgnoredFolder reports whether a folder is hidden or holds build output or
// dependencies.
func isIgnoredFolder(folder string) bool {
	isHidden := len(folder) > 1 && folder[0] == '.'
	return isHidden || folder == "target" || folder == "node_modules"
}
