package compat

import (
	"net/http"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"interleave/static"
)

var (
	blockComment = regexp.MustCompile(`(?s)/\*.*?\*/`)
	scriptImport = regexp.MustCompile(`\b(?:from|import)[ (]*["'](\.[^"']+)`)
)

// assetKinds has the media type for each extension, and something that no working file of it lacks.
var assetKinds = map[string]struct {
	mediaType string
	content   *regexp.Regexp
}{
	".css":   {"text/css", regexp.MustCompile(`\{[^{}]*:[^{}]*\}`)},
	".js":    {"text/javascript", regexp.MustCompile(`(?m)^\s*[^/\s]`)},
	".svg":   {"image/svg+xml", regexp.MustCompile(`<svg\b`)},
	".woff2": {"font/woff2", regexp.MustCompile(`^wOF2`)},
}

// TestAssetNames checks that static.Content and Assets.Path still know each name of a release. Both
// answer an unknown name with "", so no compiler would tell another module that one is gone.
func TestAssetNames(t *testing.T) {
	site := newSite(t, nil)
	assets := static.Load()
	checked := map[string]bool{}
	for _, r := range releases(t)[releaseIndex(t, "0.8"):] {
		names, err := os.ReadFile(filepath.Join(r.dir, "assets.txt"))
		must(t, err)
		for name := range strings.FieldsSeq(string(names)) {
			if checked[name] {
				continue
			}
			checked[name] = true
			address := assets.Path(name)
			kind := assetKinds[path.Ext(name)]
			code := blockComment.ReplaceAllString(static.Content(name), "")
			if address == "" || !kind.content.MatchString(code) {
				t.Errorf("%s of release %s is gone or empty: keep the name for the file that replaces it", name, r.name)
				continue
			}
			status, mediaType, served := fetch(t, site, address, "*/*")
			if status != http.StatusOK {
				t.Errorf("%s, the path of %s, answers %d, want 200", address, name, status)
			}
			if mediaType != kind.mediaType {
				t.Errorf("%s, the path of %s, has the media type %q, want %q", address, name, mediaType, kind.mediaType)
			}
			if !kind.content.MatchString(served) {
				t.Errorf("%s, the path of %s, serves %d bytes, want content that matches %q", address, name, len(served), kind.content)
			}
			if path.Ext(name) == ".css" && strings.Contains(code, "@import") {
				t.Errorf("%s has an @import, which a saved page cannot load", name)
			}
			for _, m := range scriptImport.FindAllStringSubmatch(code, -1) {
				if status, _, _ := fetch(t, site, path.Join(path.Dir(address), m[1]), "*/*"); status != http.StatusOK {
					t.Errorf("%s imports %s, which answers %d, want 200", name, m[1], status)
				}
			}
		}
	}
}
