package authorcmd

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	// Only the tests of a new module need this. The import makes a build of viz download it, so that
	// they run without a network, too.
	_ "github.com/google/go-cmp/cmp"
	"golang.org/x/mod/modfile"

	"interleave/cmd/viz/cli/internal/app"
)

// findClone returns the clone of Interleave whose root is source. If source is empty, it returns the
// clone that contains the current folder.
func findClone(source string) (app.Module, error) {
	if source == "" {
		if m, err := app.FindModule(); err == nil && m.IsClone() {
			return m, nil
		}
		return app.Module{}, errors.New("the module builds from a clone of Interleave, and this folder is in none: name one with --source DIR")
	}
	dir, err := filepath.Abs(source)
	if m, ok := app.ReadModule(dir); err == nil && ok && m.IsClone() {
		return m, nil
	}
	return app.Module{}, fmt.Errorf("--source %s is no clone of Interleave: name the folder whose go.mod says \"module %s\"", source, app.OwnModulePath)
}

const mainSource = `// The program has all pages and commands of Interleave, for the reports in package scenarios.
package main

import (
	"context"
	"os"

	"%s/scenarios"
	"interleave/cmd/viz/cli"
)

func main() {
	os.Exit(cli.Main(context.Background(), scenarios.All, os.Args[1:], os.Stdin, os.Stdout, os.Stderr))
}
`

const emptyScenarioList = `// Package scenarios lists the reports.
package scenarios

import (
	"interleave/engine"
)

// All returns the reports in the order of the start page.
func All() []*engine.Scenario {
	return []*engine.Scenario{
	}
}
`

// createModule writes into dir a Go module with the draft report d, and overwrites nothing. The module
// builds from the clone of Interleave at source, or around the current folder if source is "". It
// returns the message for the user, which lists the files and the next commands.
func createModule(dir, source string, d draftNames) (string, error) {
	clone, err := findClone(source)
	if err != nil {
		return "", err
	}
	path := "example.com/" + d.id
	from := relativePath(dir, clone.Root)
	files, err := goModFiles(path, clone, from)
	if err != nil {
		return "", fmt.Errorf("read the requirements of %s: %w", clone.Root, err)
	}
	draft, err := draftFiles(path, d, emptyScenarioList)
	if err != nil {
		return "", err
	}
	files = slices.Concat(files, []newFile{{"main.go", fmt.Sprintf(mainSource, path)}}, draft)
	for _, f := range files {
		switch _, err := os.Lstat(filepath.Join(dir, f.path)); {
		case err == nil:
			return "", fmt.Errorf("%s exists already: give --module a folder without a Go module", filepath.Join(dir, f.path))
		case !errors.Is(err, fs.ErrNotExist):
			return "", fmt.Errorf("cannot write a module into %s: %w", dir, app.UnwrapOSError(err))
		}
	}
	if _, err := os.Lstat(filepath.Join(dir, ".gitignore")); errors.Is(err, fs.ErrNotExist) { // the author's own file stays
		files = append(files, newFile{".gitignore", "# Air builds into this folder.\n/tmp/\n"})
	}
	if err := writeNewFiles(dir, files); err != nil {
		return "", err
	}
	next := fmt.Sprintf("go run . --open\ngo run . check %s\n", d.id)
	if !d.isOneFile {
		next += "go test ./...\n"
	}
	if filepath.Clean(dir) != "." {
		next = "cd " + modfile.AutoQuote(dir) + "\n" + next
	}
	program := "go.mod and main.go make a program that builds from " + from
	return strings.Join([]string{program, describeDraftFiles(d, draft), "", next}, "\n"), nil
}

// relativePath returns the path from dir to target, in the form of a replace directive in go.mod. It
// returns target itself if there is no relative path, as between two drives.
func relativePath(dir, target string) string {
	path, err := filepath.Rel(realPath(dir), realPath(target))
	if err != nil {
		return target
	}
	path = filepath.ToSlash(path)
	if path != ".." && !strings.HasPrefix(path, "../") {
		return "./" + path
	}
	return path
}

// realPath returns an absolute path without symbolic links. Its last elements need not exist.
func realPath(path string) string {
	path, _ = filepath.Abs(path) // if there is no current folder, writing the files fails later
	if resolved, err := filepath.EvalSymlinks(path); err == nil {
		return resolved
	}
	if parent := filepath.Dir(path); parent != path {
		return filepath.Join(realPath(parent), filepath.Base(path))
	}
	return path
}

// goModFiles returns go.mod and go.sum for a new module named path. They repeat the requirements of
// the clone, so that the go command has nothing to resolve or download. cloneDir is the clone's folder
// as the replace directive spells it.
func goModFiles(path string, clone app.Module, cloneDir string) ([]newFile, error) {
	sums, err := os.ReadFile(filepath.Join(clone.Root, "go.sum"))
	if err != nil {
		return nil, err
	}
	var b strings.Builder
	fmt.Fprintf(&b, "module %s\n\n", path)
	if clone.File.Go != nil {
		fmt.Fprintf(&b, "go %s\n\n", clone.File.Go.Version)
	}
	fmt.Fprintf(&b, "require %[1]s v0.0.0\n\nreplace %[1]s => %s\n\nrequire (\n", app.OwnModulePath, modfile.AutoQuote(cloneDir))
	var lines []string
	for _, r := range clone.File.Require {
		if isForTests(r) {
			continue
		}
		lines = append(lines, fmt.Sprintf("\t%s %s // indirect\n", r.Mod.Path, r.Mod.Version))
	}
	slices.Sort(lines)
	b.WriteString(strings.Join(lines, "") + ")\n")
	return []newFile{{"go.mod", b.String()}, {"go.sum", string(sums)}}, nil
}

// isForTests reports whether go.mod marks a library as one that only the clone's own tests import.
func isForTests(r *modfile.Require) bool {
	return slices.ContainsFunc(r.Syntax.Suffix, func(c modfile.Comment) bool { return c.Token == "// only for tests" })
}
