//go:build long

package compat

import (
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/exp/apidiff"
)

const newNamesFile = "testdata/new-names.txt"

// checkNewNames fails unless new-names.txt lists exactly what current exports beyond the last release.
func checkNewNames(t *testing.T, last, current api) {
	t.Helper()
	text, err := os.ReadFile(newNamesFile)
	must(t, err)
	listed, err := parseReasoned(string(text))
	if err != nil {
		t.Fatalf("parsing %s: %v", newNamesFile, err)
	}
	names := newNames(last, current)
	for _, e := range listed {
		if !slices.Contains(names, e.text) {
			t.Errorf("%s:%d: %s is no new name: delete the line", newNamesFile, e.line, e.text)
		}
	}
	unlisted := slices.DeleteFunc(names, func(name string) bool {
		return slices.ContainsFunc(listed, func(e entry) bool { return e.text == name })
	})
	if len(unlisted) > 0 {
		t.Errorf("These exported names are new, and the next release must keep them for good. Make them internal, or list them in %s below the reason:\n%s",
			newNamesFile, strings.Join(unlisted, "\n"))
	}
}

var (
	addition      = regexp.MustCompile(`^([^,]+)(?:, method set of \S+)?: added$`)
	receiverMarks = strings.NewReplacer("(*", "", ")", "")
)

// newNames returns the names, fields and methods that current adds to old, as "engine Scenario.Title".
// The members of a new type are not listed. Each name of a new package is.
func newNames(old, current api) (names []string) {
	for _, path := range slices.Sorted(maps.Keys(current)) {
		pkg := strings.TrimPrefix(path, "interleave/")
		if old[path] == nil {
			for _, name := range current[path].Scope().Names() {
				if current[path].Scope().Lookup(name).Exported() {
					names = append(names, pkg+" "+name)
				}
			}
			continue
		}
		for _, c := range apidiff.Changes(old[path], current[path]).Changes {
			if m := addition.FindStringSubmatch(c.Message); m != nil {
				names = append(names, pkg+" "+receiverMarks.Replace(m[1]))
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
