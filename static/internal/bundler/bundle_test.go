package main

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const staticFolder = "../.."

func TestBundlesAreCurrent(t *testing.T) {
	const advice = "run go generate ./static, and commit what it writes"
	want, err := bundle(copySources(t), false)
	if err != nil {
		t.Fatal(err)
	}
	committed := os.DirFS(staticFolder + "/bundles")
	for name, content := range want {
		if got, _ := fs.ReadFile(committed, name); !bytes.Equal(got, content) { // a missing file differs too
			t.Errorf("bundles/%s is not what its sources give: %s", name, advice)
		}
	}
	top, _ := fs.Glob(committed, "*.*") // the patterns are valid
	below, _ := fs.Glob(committed, "*/*.*")
	for _, name := range append(top, below...) {
		if want[name] == nil {
			t.Errorf("bundles/%s has no source: %s", name, advice)
		}
	}
}

// copySources returns a copy of the folder static, with the scripts of saved pages beside it.
func copySources(t *testing.T) string {
	t.Helper()
	root := t.TempDir()
	for _, folder := range []string{"static", "engine/export"} {
		if err := os.CopyFS(filepath.Join(root, folder), os.DirFS(filepath.Join(staticFolder, "..", folder))); err != nil {
			t.Fatal(err)
		}
	}
	return filepath.Join(root, "static")
}

func TestFaultsNameTheirFile(t *testing.T) {
	for _, c := range []struct{ name, file, source string }{
		{name: "missing module", file: "js/teach/votes.js", source: `import "./unknown.js";`},
		{name: "missing name", file: "js/demo.js", source: `import { unknown } from "./base/page.js"; unknown();`},
		{name: "missing module of a saved page", file: "../engine/export/notes.js", source: `import "./unknown.js";`},
		{name: "unclosed rule", file: "site.css", source: `a { color: red;`},
	} {
		t.Run(c.name, func(t *testing.T) {
			folder := copySources(t)
			if err := os.WriteFile(filepath.Join(folder, c.file), []byte(c.source), 0o644); err != nil {
				t.Fatal(err)
			}
			if _, err := bundle(folder, false); err == nil || !strings.Contains(err.Error(), filepath.Base(c.file)) {
				t.Errorf("got %v, want an error that names %s", err, c.file)
			}
		})
	}
}

func TestAddFallbacks(t *testing.T) {
	for sheet, want := range map[string]string{
		`a::after{content:"✕" / ""}`:     `a::after{content:"✕";content:"✕" / ""}`,
		`a{color:light-dark(#fff,#000)}`: `a{color:var(--light,#fff) var(--dark,#000)}`,
	} {
		if got := addFallbacks(sheet); got != want {
			t.Errorf("%s is\n%s, not\n%s", sheet, got, want)
		}
	}
}

func TestRedirectWindowUnits(t *testing.T) {
	for sheet, want := range map[string]string{
		`a{width:min(9px, 100vw - 2em)}`: `a{width:min(9px, calc(100*var(--vw,1vw)) - 2em)}`,
		`a{margin:-2.5dvh 4vh}`:          `a{margin:calc(-2.5*var(--vh,1dvh)) calc(4*var(--vh,1vh))}`,
		`a{height:62cqh}`:                `a{height:62cqh}`,
	} {
		if got := redirectWindowUnits(sheet); got != want {
			t.Errorf("%s is\n%s, not\n%s", sheet, got, want)
		}
	}
}
