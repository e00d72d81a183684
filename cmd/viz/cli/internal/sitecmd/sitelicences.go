package sitecmd

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// licencesName is the file of a site that holds the licences of its engine and its assets. It is not in the
// site's top folder, where the owner may keep a licence file of their own.
const licencesName = "static/LICENSES.txt"

var licenceFile = regexp.MustCompile(`^(LICEN[SC]E|COPYING|NOTICE)`)

// readLicences returns the text of Go's licence, and of the licence files in the program's packages and their
// modules. The engine of a site links only some of these packages.
func (s sourceModule) readLicences(ctx context.Context) ([]byte, error) {
	folders, err := s.dependencyFolders(ctx)
	if err != nil {
		return nil, err
	}
	goLicence, err := os.ReadFile(filepath.Join(s.goroot, "LICENSE"))
	if err != nil { // some distributions keep Go's licence elsewhere
		goLicence = []byte("See https://go.dev/LICENSE\n")
	}
	text := fmt.Appendf(nil, "Go, LICENSE\n\n%s", goLicence)
	for _, name := range slices.Sorted(maps.Keys(folders)) {
		entries, err := os.ReadDir(folders[name])
		if err != nil {
			return nil, err
		}
		for _, entry := range entries {
			if entry.IsDir() || !licenceFile.MatchString(entry.Name()) {
				continue
			}
			licence, err := os.ReadFile(filepath.Join(folders[name], entry.Name()))
			if err != nil {
				return nil, err
			}
			text = fmt.Appendf(text, "\n\n%s, %s\n\n%s", name, entry.Name(), licence)
		}
	}
	return text, nil
}

// dependencyFolders returns the folders of the program's packages and of their modules, by import path.
// It leaves out the standard library.
func (s sourceModule) dependencyFolders(ctx context.Context) (map[string]string, error) {
	lines, err := s.runGo(ctx, "list", "-deps", "-f", "{{if .Module}}{{.Module.Path}} {{.ImportPath}} {{.Dir}}{{end}}", s.program)
	if err != nil {
		return nil, err
	}
	folders := map[string]string{}
	for _, line := range lines {
		module, rest, _ := strings.Cut(line, " ")
		pkg, dir, _ := strings.Cut(rest, " ")
		folders[pkg] = dir
		// go list names no folder for a vendored module.
		folders[module] = strings.TrimSuffix(dir, filepath.FromSlash(strings.TrimPrefix(pkg, module)))
	}
	return folders, nil
}
