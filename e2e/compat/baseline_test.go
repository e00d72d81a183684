//go:build long

package compat

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"flag"
	"go/types"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/exp/apidiff"
)

var recordFrom = flag.String("record", "", "make TestAPI record the API of the release in this `checkout`")

const baselineFile = "api.json.gz"

// A baseline is the recorded API of a release.
type baseline struct {
	Packages     []string          // import paths of the promised packages
	Declarations map[string]string // Go source by import path
}

// partialPromises lists the packages of each release that did not promise all of them.
var partialPromises = map[string][]string{
	"15eedb1": {
		"engine", "engine/address", "engine/enginetest", "engine/explore", "engine/export",
		"engine/ozone/datanode", "engine/ozone/ha", "engine/ozone/om", "engine/ozone/raft", "engine/ozone/terms",
		"scenarios", "scenarios/kit", "store", "web",
	},
}

// recordBaseline writes the API of a checkout into the testdata folder of its commit.
func recordBaseline(t *testing.T, checkout string) {
	describe := exec.CommandContext(t.Context(), "git", "-C", checkout, "describe", "--always", "--abbrev=40", "--exclude=*", "--dirty")
	commit, err := describe.CombinedOutput()
	if err != nil || bytes.Contains(commit, []byte("dirty")) {
		t.Fatalf("%s is not a clean checkout: %v: %s", checkout, err, commit)
	}
	all := releases(t)
	i := slices.IndexFunc(all, func(r release) bool { return bytes.HasPrefix(commit, []byte(filepath.Base(r.dir))) })
	if i < 0 {
		t.Fatalf("the changelog lists no release with the commit %s", commit)
	}
	dir := all[i].dir
	public := loadAPI(t, checkout)
	if only, ok := partialPromises[filepath.Base(dir)]; ok {
		maps.DeleteFunc(public, func(path string, _ *types.Package) bool {
			return !slices.Contains(only, strings.TrimPrefix(path, "interleave/"))
		})
	}
	if _, err := os.Stat(filepath.Join(dir, baselineFile)); err == nil {
		t.Fatalf("%s has a recorded API, and a release is never recorded anew", dir)
	}
	var compressed bytes.Buffer
	w := gzip.NewWriter(&compressed)
	must(t, json.NewEncoder(w).Encode(baseline{slices.Sorted(maps.Keys(public)), declarations(public)}))
	must(t, w.Close())
	must(t, os.MkdirAll(dir, 0o755))
	must(t, os.WriteFile(filepath.Join(dir, baselineFile), compressed.Bytes(), 0o644))
	for path, pkg := range readBaseline(t, dir) {
		for _, c := range slices.Concat(apidiff.Changes(pkg, public[path]).Changes, apidiff.Changes(public[path], pkg).Changes) {
			t.Errorf("the baseline differs from %s: %s", path, c.Message)
		}
	}
}

// readBaseline returns the API that recordBaseline wrote into dir.
func readBaseline(t *testing.T, dir string) api {
	compressed, err := os.ReadFile(filepath.Join(dir, baselineFile))
	must(t, err)
	r, err := gzip.NewReader(bytes.NewReader(compressed))
	must(t, err)
	data, err := io.ReadAll(r)
	must(t, err)
	var b baseline
	must(t, json.Unmarshal(data, &b))
	old := api{}
	importer := declImporter{b.Declarations, api{"unsafe": types.Unsafe}}
	for _, path := range b.Packages {
		old[path], err = importer.Import(path)
		must(t, err)
	}
	return old
}
