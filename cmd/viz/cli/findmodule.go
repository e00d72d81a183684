package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"golang.org/x/mod/modfile"
)

// ownModulePath is the module path of this repository.
const ownModulePath = "interleave"

// module is a folder with reports: a clone of this repository, or a Go module that requires it.
type module struct {
	root, path string
	file       *modfile.File
}

func (m module) isClone() bool { return m.path == ownModulePath }

// readModule reads the go.mod in dir. It returns false unless dir is the root of a clone of
// Interleave, or of a module that requires Interleave.
func readModule(dir string) (module, bool) {
	text, err := os.ReadFile(filepath.Join(dir, "go.mod"))
	if err != nil {
		return module{}, false
	}
	file, err := modfile.Parse("go.mod", text, nil)
	if err != nil || file.Module == nil {
		return module{}, false
	}
	m := module{dir, file.Module.Mod.Path, file}
	return m, m.isClone() || slices.ContainsFunc(file.Require, func(r *modfile.Require) bool { return r.Mod.Path == ownModulePath })
}

// findModule returns the nearest module at or above the current folder that readModule accepts.
func findModule() (module, error) {
	dir, err := os.Getwd()
	if err != nil {
		return module{}, fmt.Errorf("find the current folder: %w", err)
	}
	for at := dir; ; at = filepath.Dir(at) {
		if m, ok := readModule(at); ok {
			return m, nil
		}
		if at == filepath.Dir(at) {
			return module{}, fmt.Errorf("%s is not in a clone of this program: go to one first", dir)
		}
	}
}
