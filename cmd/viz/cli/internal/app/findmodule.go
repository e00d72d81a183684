package app

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"golang.org/x/mod/modfile"
)

// OwnModulePath is the module path of this repository.
const OwnModulePath = "interleave"

// Module is a folder with reports: a clone of this repository, or a Go module that requires it.
type Module struct {
	Root, Path string
	File       *modfile.File
}

func (m Module) IsClone() bool { return m.Path == OwnModulePath }

// ReadModule reads the go.mod in dir. It returns false unless dir is the root of a clone of
// Interleave, or of a module that requires Interleave.
func ReadModule(dir string) (Module, bool) {
	text, err := os.ReadFile(filepath.Join(dir, "go.mod"))
	if err != nil {
		return Module{}, false
	}
	file, err := modfile.Parse("go.mod", text, nil)
	if err != nil || file.Module == nil {
		return Module{}, false
	}
	m := Module{dir, file.Module.Mod.Path, file}
	return m, m.IsClone() || slices.ContainsFunc(file.Require, func(r *modfile.Require) bool { return r.Mod.Path == OwnModulePath })
}

// FindModule returns the nearest module at or above the current folder that ReadModule accepts.
func FindModule() (Module, error) {
	dir, err := os.Getwd()
	if err != nil {
		return Module{}, fmt.Errorf("find the current folder: %w", err)
	}
	for at := dir; ; at = filepath.Dir(at) {
		if m, ok := ReadModule(at); ok {
			return m, nil
		}
		if at == filepath.Dir(at) {
			return Module{}, fmt.Errorf("%s is not in a clone of this program: go to one first", dir)
		}
	}
}
