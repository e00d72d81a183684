// Package static has the files that pages load: style sheets, scripts, a typeface and an icon.
// The name of each file has a hash of its content, so a browser may keep it forever.
package static

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"embed"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"path"
	"regexp"
	"strings"
	"sync"
)

//go:embed *.css *.svg *.js *.woff2 css
var files embed.FS

// Assets are the files by their hashed names.
type Assets struct {
	paths map[string]string // "tokens.css" → "/static/tokens.3fa9c2d1.css"
	files map[string]asset  // by hashed name
}

type asset struct {
	kind    string
	content []byte
}

var kinds = map[string]string{
	".css": "text/css; charset=utf-8", ".svg": "image/svg+xml", ".js": "text/javascript; charset=utf-8", ".woff2": "font/woff2",
}

// typeface is the file of the font that all pages use.
const typeface = "inter.woff2"

// These scripts are served with their modules in one file.
const (
	// stepScript is then about half as large as its modules are apart. A module that it loads later with import()
	// gets its own copies of what it imports, so the two must not share any state.
	stepScript = "app.js"
	// workerScript is a service worker, which not every browser can load as a module.
	workerScript = "worker.js"
)

// Load returns the embedded files. Only the first call bundles and hashes them.
func Load() Assets { return embedded() }

var embedded = sync.OnceValue(func() Assets {
	a, err := From(files)
	if err != nil {
		panic(err) // they are embedded above
	}
	return a
})

// From is like Load, but reads the files from place, such as the folder of a clone that is being edited.
func From(place fs.FS) (Assets, error) {
	a := Assets{map[string]string{}, map[string]asset{}}
	entries, _ := files.ReadDir(".") // The root of an embed.FS always exists.
	for _, entry := range entries {
		if entry.IsDir() {
			continue // other sheets import its files
		}
		if err := a.addFile(place, entry.Name()); err != nil {
			return Assets{}, fmt.Errorf("the files that pages load: %w", err)
		}
	}
	return a, nil
}

// reference matches the name of another file in a script or a style sheet, as in an import.
var reference = regexp.MustCompile(`"\./([^"/]+)"`)

// addFile reads a file and gives it its hashed name. It first adds the files that this file refers to,
// because their hashed names become part of its content. An import that closes a cycle, or names no embedded
// file, is left unchanged.
func (a Assets) addFile(place fs.FS, name string) error {
	_, visited := a.paths[name]
	if _, err := fs.Stat(files, name); visited || err != nil {
		return nil
	}
	a.paths[name] = ""
	content, err := fs.ReadFile(place, name)
	if err != nil {
		return err
	}
	ext := path.Ext(name)
	if ext == ".css" {
		if content, err = inlineImports(place, content); err != nil {
			return err
		}
		content = addCSSFallbacks(content)
	}
	if name == "stage.css" {
		content = appendNumberRules(content)
	}
	if ext == ".js" {
		content = stripScript(content)
	}
	if ext == ".css" || ext == ".js" {
		for _, match := range reference.FindAllSubmatch(content, -1) {
			if err := a.addFile(place, string(match[1])); err != nil {
				return err
			}
			if address := a.Path(string(match[1])); address != "" {
				content = bytes.ReplaceAll(content, match[0], []byte(`"./`+path.Base(address)+`"`))
			}
		}
	}
	if name == stepScript || name == workerScript {
		content = []byte(Bundle(string(content), func(module string) string { return string(a.files[path.Base(a.Path(module))].content) }))
	}
	sum := sha256.Sum256(content)
	hashed := strings.TrimSuffix(name, ext) + "." + hex.EncodeToString(sum[:4]) + ext
	a.paths[name] = "/static/" + hashed
	a.files[hashed] = asset{kinds[ext], content}
	return nil
}

// Tokens returns the style sheet of tokens, for a page that is saved and has no server.
func Tokens() string { return Content("tokens.css") }

// Content returns an embedded file as it is served, for use in a saved page, which has no server. In a style
// sheet, the typeface is included as a data URL.
func Content(name string) string {
	a := Load()
	font := path.Base(a.Path(typeface))
	content := string(a.files[path.Base(a.Path(name))].content)
	return strings.ReplaceAll(content, "./"+font, "data:font/woff2;base64,"+base64.StdEncoding.EncodeToString(a.files[font].content))
}

var (
	cssImport = regexp.MustCompile(`@import "\./([^"]+)";`)
	filler    = regexp.MustCompile(`(?ms)^ */\*.*?\*/\n?|^ +|^\n`)
)

// inlineImports replaces each @import of a style sheet with that file, without its indentation and
// comments. So a page needs one request, and a saved page has all rules.
func inlineImports(place fs.FS, sheet []byte) ([]byte, error) {
	var err error
	sheet = cssImport.ReplaceAllFunc(sheet, func(rule []byte) []byte {
		imported, readErr := fs.ReadFile(place, string(cssImport.FindSubmatch(rule)[1]))
		err = errors.Join(err, readErr)
		return filler.ReplaceAll(imported, nil)
	})
	return sheet, err
}

var scriptFiller = regexp.MustCompile(`(?m)^ *(//.*|/\*\*([^*]|\*[^/])*\*/)$|^ +| // [^"\x60\n]*$`)

// stripScript removes a script's indentation, its whole-line comments and its end-of-line comments. An
// end-of-line comment stays if it contains a double quote or a backquote, because its slashes may be inside a
// string. Line breaks are kept, so that an error has the same line number as in the source.
func stripScript(script []byte) []byte {
	newline := []byte("\n")
	return scriptFiller.ReplaceAllFunc(script, func(filler []byte) []byte { return bytes.Repeat(newline, bytes.Count(filler, newline)) })
}

var (
	sign    = regexp.MustCompile(`content: ?("[^"]*"|attr\([\w-]+\)) / ""`)
	colours = regexp.MustCompile(`light-dark\(([^(),]+),([^(),]+)\)`)
)

// addCSSFallbacks rewrites a style sheet so that it also works in Chrome 110, Safari 16 and Firefox ESR 115.
// These browsers lack light-dark(), and the syntax content: "x" / "" that hides a symbol from screen readers.
// The replacement for light-dark() uses --light and --dark, which tokens.css sets.
func addCSSFallbacks(sheet []byte) []byte {
	sheet = sign.ReplaceAll(sheet, []byte(`content:$1;content:$1 / ""`))
	return colours.ReplaceAll(sheet, []byte(`var(--light,$1) var(--dark,$2)`))
}

// Path returns the address of a file, with the hash in its name. A name from an earlier release
// leads to the file that took over from it.
func (a Assets) Path(name string) string { return cmp.Or(a.paths[name], a.paths[successors[name]]) }

// All returns a copy of every file, by its address.
func (a Assets) All() map[string][]byte {
	all := map[string][]byte{}
	for _, address := range a.paths {
		all[address] = bytes.Clone(a.files[path.Base(address)].content)
	}
	return all
}

// ServeHTTP answers with a file by its hashed name.
func (a Assets) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	f, ok := a.files[r.URL.Path]
	if !ok {
		http.Error(w, "There is no such file. Reload the page that asked for it.", http.StatusNotFound)
		return
	}
	w.Header().Set("Content-Type", f.kind)
	w.Header().Set("Cache-Control", "public, max-age=31536000, immutable")
	_, _ = w.Write(f.content) // a reader that is gone needs no answer
}
