//go:build browser

package e2e_test

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// uncheckedScripts are the scripts that are older than the linter, the formatter and the type
// checker. This list only shrinks.
var uncheckedScripts = []string{
	"engine/export/offline.js",
	"static/js/app.js", "static/js/base/page.js", "static/js/base/scroll.js",
	"static/js/input/keys.js", "static/js/input/present.js", "static/js/navigation/beside.js",
	"static/js/navigation/build.js", "static/js/navigation/history.js", "static/js/navigation/idiomorph.js",
	"static/js/older.js", "static/js/run/ask.js",
	"static/js/run/copy.js", "static/js/run/left.js", "static/js/run/matched.js",
	"static/js/teach/notes.js", "static/js/teach/results.js", "static/js/teach/room.js",
	"static/js/teach/votes.js", "static/js/theme.js",
}

// uncheckedSheets are the style sheets of static that are older than the linter and the formatter.
// This list only shrinks.
var uncheckedSheets = []string{"static/css/stage/widths.css"}

// TestScripts runs the linter, the formatter and the type checker on all scripts, and the first two on the
// style sheets of static. It also looks for features that old browsers lack. It needs no browser.
func TestScripts(t *testing.T) {
	t.Run("features", checkFeatures)
	if err := checkScripts(t, copyScripts(t)); err != nil {
		t.Error(err)
	}
}

// TestScriptFaults checks that the tools find the faults of a new script or sheet, and none in the
// unchecked scripts that it imports.
func TestScriptFaults(t *testing.T) {
	t.Parallel()
	const good = `import "./js/app.js";
import { root } from "./js/base/page.js";

/** @param {string} title */
export function hasTitle(title) {
  return root.title === title;
}
`
	folder := copyScripts(t)
	cases := []struct{ file, old, new, want string }{
		{file: "faultless.js"},
		{"lint.js", "===", "==", "noDoubleEquals"},
		{"wrongtype.js", "{string}", "{number}", "TS2367"},
		{"notype.js", "@param {string} title", "", "TS7006"},
		{"declarations.js", "return root.title === title;", "const a = root.title,\n    b = title;\n  return a === b;", "useSingleVarDeclarator"},
		{"unformatted.js", " === ", "===", "format"},
	}
	for _, c := range cases {
		source := strings.Replace(good, c.old, c.new, 1)
		if err := os.WriteFile(filepath.Join(folder, "static", c.file), []byte(source), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for file, sheet := range map[string]string{"css/stage/typo.css": "a {\n  colour: red;\n}\n", "dense.css": "a{top:0;left:0}\n"} {
		if err := os.WriteFile(filepath.Join(folder, "static", file), []byte(sheet), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	found := fmt.Sprint(checkScripts(t, folder))
	for _, fault := range []string{"typo.css.*noUnknownProperty", "dense.css format"} {
		if !regexp.MustCompile(fault).MatchString(found) {
			t.Errorf("want the fault %q, got:\n%s", fault, found)
		}
	}
	for _, c := range cases {
		if regexp.MustCompile(regexp.QuoteMeta(c.file)+".*"+c.want).MatchString(found) != (c.want != "") {
			t.Errorf("want the fault %q in %s, got:\n%s", c.want, c.file, found)
		}
	}
	for _, name := range uncheckedScripts {
		if strings.Contains(found, filepath.FromSlash(name)) {
			t.Errorf("%s was checked:\n%s", name, found)
		}
	}
}

// copyTools returns a temporary folder with a copy of npm, in which scripts can import the pinned packages.
func copyTools(t *testing.T) string {
	t.Helper()
	folder := t.TempDir()
	if err := errors.Join(os.CopyFS(folder, os.DirFS("npm")), os.Symlink(npmPath(t, "."), filepath.Join(folder, "node_modules"))); err != nil {
		t.Fatal(err)
	}
	return folder
}

// copyScripts returns a temporary folder with the tools' settings and copies of the folders that have scripts.
// tsc checks every file that is imported, so the copies of unchecked scripts opt out.
func copyScripts(t *testing.T) string {
	t.Helper()
	folder := copyTools(t)
	for _, name := range []string{"static", "engine/export"} {
		if err := os.CopyFS(filepath.Join(folder, name), os.DirFS("../"+name)); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.RemoveAll(filepath.Join(folder, "static", "bundles")); err != nil {
		t.Fatal(err)
	}
	for _, name := range uncheckedScripts {
		path := filepath.Join(folder, name)
		source, err := os.ReadFile(path)
		if err != nil {
			t.Fatalf("%v: take %s off uncheckedScripts", err, name)
		}
		if err := os.WriteFile(path, append([]byte("// @ts-nocheck\n"), source...), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return folder
}

// checkScripts returns what Biome and tsc find in a folder made by copyScripts.
func checkScripts(t *testing.T, folder string) error {
	t.Helper()
	var scripts, sheets []string
	err := fs.WalkDir(os.DirFS(folder), ".", func(name string, _ fs.DirEntry, err error) error {
		switch {
		case filepath.Ext(name) == ".js" && !slices.Contains(uncheckedScripts, name):
			scripts = append(scripts, name)
		case filepath.Ext(name) == ".css" && strings.HasPrefix(name, "static/") && !slices.Contains(uncheckedSheets, name):
			sheets = append(sheets, name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	var faults []error
	for _, args := range [][]string{
		slices.Concat([]string{npmPath(t, biomeScript), "lint", "--error-on-warnings", "--colors=off"}, scripts, sheets),
		slices.Concat([]string{npmPath(t, biomeScript), "format", "--colors=off"}, scripts, sheets),
		{npmPath(t, tscScript), "--project", "."},
	} {
		cmd := exec.CommandContext(t.Context(), "node", args...)
		cmd.Dir = folder
		if out, err := cmd.CombinedOutput(); err != nil {
			faults = append(faults, fmt.Errorf("%s: %w\n%s", filepath.Base(args[0]), err, out))
		}
	}
	return errors.Join(faults...)
}
