package static

import (
	"io/fs"
	"path"
	"slices"
	"strings"
	"testing"
)

// layers lists the folders from the lowest to the highest. The top has the sheets and pictures that scripts load.
var layers = []string{".", "js/base", "js/play", "js/motion", "js/navigation", "js/run", "js/teach", "js/input", "js/forms", "js/site", "js"}

// TestScriptsImportNoHigherLayer also counts imports of types, and those that happen later.
func TestScriptsImportNoHigherLayer(t *testing.T) {
	top, _ := fs.Glob(sources, "js/*.js") // the patterns are valid
	below, _ := fs.Glob(sources, "js/*/*.js")
	for _, script := range append(top, below...) {
		layer := slices.Index(layers, path.Dir(script))
		if layer < 0 {
			t.Errorf("%s lies in none of the layers %q", script, layers)
		}
		source, _ := fs.ReadFile(sources, script) // it was just found
		for _, quoted := range reference.FindAllString(string(source), -1) {
			imported := path.Join(path.Dir(script), strings.TrimRight(quoted, `")`))
			if _, err := fs.Stat(sources, imported); err != nil {
				t.Errorf("%s imports %s, which does not exist", script, imported)
			} else if slices.Index(layers, path.Dir(imported)) > layer {
				t.Errorf("%s imports %s from a higher layer", script, imported)
			}
		}
	}
}
