package static

import (
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// layers lists the folders from the lowest to the highest. The top has the sheets and pictures that scripts load.
var layers = []string{".", "js/base", "js/play", "js/motion", "js/navigation", "js/run", "js/teach", "js/input", "js/forms", "js/site", "js"}

// TestScriptsImportNoHigherLayer also counts imports of types, and those that happen later.
func TestScriptsImportNoHigherLayer(t *testing.T) {
	for _, script := range findFiles(files, "js/*.js", "js/*/*.js") {
		layer := slices.Index(layers, path.Dir(script))
		if layer < 0 {
			t.Errorf("%s lies in none of the layers %q", script, layers)
		}
		source, _ := files.ReadFile(script) // it was just found
		for _, quoted := range reference.FindAllString(string(source), -1) {
			imported := path.Join(path.Dir(script), strings.Trim(quoted, `"`))
			if _, err := fs.Stat(files, imported); err != nil {
				t.Errorf("%s imports %s, which does not exist", script, imported)
			} else if slices.Index(layers, path.Dir(imported)) > layer {
				t.Errorf("%s imports %s from a higher layer", script, imported)
			}
		}
	}
}

func TestFromReadsAFlatFolder(t *testing.T) {
	flat := fstest.MapFS{}
	for name, file := range editedFolder(t, nil) {
		if path.Ext(name) == ".js" {
			name = path.Base(name)
			file.Data = reference.ReplaceAll(file.Data, []byte(`"./$1"`))
		}
		flat[name] = file
	}
	if a, err := From(flat); err != nil || !maps.Equal(a.paths, Load().paths) {
		t.Errorf("a flat folder gives other files: %v", err)
	}
}

func TestScriptNamesAreUnique(t *testing.T) {
	if _, err := From(editedFolder(t, map[string]string{"js/run/page.js": ""})); err == nil {
		t.Error("a second page.js is accepted")
	}
}
