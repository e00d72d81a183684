//go:build long

package compat

import (
	"go/types"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"
)

// TestAPI checks that the exported API is compatible with that of each release, and grows only by
// the names in new-names.txt.
func TestAPI(t *testing.T) {
	if *recordFrom != "" {
		recordBaseline(t, *recordFrom)
		return
	}
	dependOnSources(t)
	current := loadAPI(t, moduleRoot)
	var last api
	var found []difference
	for _, r := range releases(t)[1:] { // api_94e760c_test.go guards the first
		last = readBaseline(t, r.dir)
		for _, change := range breakingChanges(last, current) {
			path, change, _ := strings.Cut(change, ": ")
			found = append(found, difference{r.name, "api " + path, "change", "", change})
		}
	}
	checkAccepted(t, found, "api")
	checkNewNames(t, last, current)
}

// An api maps import paths to packages.
type api map[string]*types.Package

// loadAPI returns the importable packages of the module in root.
func loadAPI(t *testing.T, root string) api {
	t.Helper()
	public := api{}
	for _, p := range loadPackages(t, root, packages.NeedName|packages.NeedFiles|packages.NeedTypes) {
		if p.Name != "main" && len(p.GoFiles) > 0 && !strings.Contains(p.PkgPath+"/", "/internal/") {
			public[p.PkgPath] = p.Types
		}
	}
	return public
}

func loadPackages(t *testing.T, root string, mode packages.LoadMode) []*packages.Package {
	t.Helper()
	all, err := packages.Load(&packages.Config{Context: t.Context(), Dir: root, Mode: mode}, "./...")
	if err != nil || len(all) == 0 || packages.PrintErrors(all) > 0 {
		t.Fatalf("cannot load the packages in %s: %v", root, err)
	}
	return all
}

// dependOnSources makes Go's test cache run a test again when any package of the module
// changes. The cache does not see what a child process reads, and the linker drops unused
// names from the test binary. It does see the size and time of each file in a listed folder.
func dependOnSources(t *testing.T) {
	t.Helper()
	for _, p := range loadPackages(t, moduleRoot, packages.NeedFiles) {
		if _, err := os.ReadDir(p.Dir); err != nil {
			t.Fatal(err)
		}
	}
}

// breakingChanges describes each change from old to current that can break a program.
func breakingChanges(old, current api) []string {
	var changes []string
	for _, path := range slices.Sorted(maps.Keys(old)) {
		if current[path] == nil {
			changes = append(changes, path+": package removed")
			continue
		}
		for _, c := range apidiff.Changes(old[path], current[path]).Changes {
			if change := path + ": " + c.Message; !c.Compatible && !isHarmless(change) {
				changes = append(changes, change)
			}
		}
	}
	return changes
}

var (
	stringValueChange = regexp.MustCompile(`^\S+: \w+: value changed from "`)
	webTypeChange     = regexp.MustCompile(`^interleave/web: \S+: changed from (.+) to (.+)$`)
)

// isHarmless reports whether a change only rewords a string constant, or only moves a type that
// package web mentions from web/X to web/internal/X. site_test.go guards the use of such types.
func isHarmless(change string) bool {
	if m := webTypeChange.FindStringSubmatch(change); m != nil {
		return m[1] != m[2] && m[1] == strings.ReplaceAll(m[2], "interleave/web/internal/", "interleave/web/")
	}
	return stringValueChange.MatchString(change)
}

func TestIsHarmless(t *testing.T) {
	const frame = "interleave/web: Frame: changed from func(string) interleave/web/page.Frame to "
	for change, want := range map[string]bool{
		frame + "func(string) interleave/web/internal/page.Frame":      true,
		frame + "func(int) interleave/web/internal/page.Frame":         false,
		frame + "func(string) interleave/web/internal/other.Frame":     false,
		"interleave/web: Site.Files: removed":                          false,
		`interleave/engine: Word: value changed from "a" to "b"`:       true,
		"interleave/engine: Max: value changed from 2 to 1":            false,
		"interleave/engine: Word: changed from untyped string to Kind": false,
	} {
		if got := isHarmless(change); got != want {
			t.Errorf("isHarmless(%q) = %v, want %v", change, got, want)
		}
	}
}
