package scenarios_test

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/engine/report/anchor"
)

// updateAnchors writes the data files anew: places that the code names come in
// and those that it does not name go, with what names them; log lines stay. A
// new place is read at the revision of the checkout, and with -again all are:
// so a place that has changed stays as it was until somebody says otherwise.
// Without checkouts, a new place is copied from another folder that has it.
func updateAnchors(t *testing.T) {
	trees := checkouts(t)
	at := map[string]string{}
	for i, revision := range strings.Split(*revisions, ",") {
		at[anchor.Repositories()[i].Key] = revision
	}
	if trees != nil && len(at) != len(trees) {
		t.Fatal("-update with checkouts takes -read OZONE,RATIS: their revisions")
	}
	for _, dir := range anchored {
		file := filepath.Join(dir, anchorFile)
		head, all := kept(t, dir)
		mentions, _ := code(t, dir)
		for _, m := range append(events(t, dir), mentions...) {
			i := slices.IndexFunc(all, func(a anchor.Anchor) bool { return a.Names(m.name) })
			if i < 0 {
				i = len(all)
				all = append(all, newAnchor(t, trees, m))
			}
			if !slices.Contains(all[i].Uses, m.use) {
				all[i].Uses = append(all[i].Uses, m.use)
			}
		}
		all = slices.DeleteFunc(all, func(a anchor.Anchor) bool { return len(a.Uses) == 0 })
		slices.SortStableFunc(all, func(a, b anchor.Anchor) int {
			return cmp.Or(cmp.Compare(a.Repository, b.Repository), cmp.Compare(a.Name, b.Name))
		})
		out := head
		for _, a := range all {
			if trees != nil && (a.Revision == "" || *again) {
				read, err := trees[a.Repository].Read(a, at[a.Repository])
				if err != nil {
					t.Errorf("%s: reading an anchor from the source: %v", dir, err)
				}
				a = read
			}
			out += "\n" + a.String()
		}
		if err := os.WriteFile(file, []byte(out), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// newAnchor returns the anchor of a place that a folder names for the first time, without its uses.
func newAnchor(t *testing.T, trees map[string]*anchor.Tree, m mention) anchor.Anchor {
	t.Helper()
	if trees != nil {
		return anchor.Anchor{Repository: in(trees, m.name), Name: m.name}
	}
	for _, dir := range anchored {
		for _, a := range anchorsOf(t, dir) {
			if a.Names(m.name) {
				a.Uses = nil
				return a
			}
		}
	}
	t.Fatalf("%s names %s, which no %s has yet, so it must be read from the source: run %s", m.use, m.name, anchorFile, readCommand)
	return anchor.Anchor{}
}

// kept is what stays of a data file: what stands above its first anchor, and its
// anchors with their log lines.
func kept(t *testing.T, dir string) (head string, all []anchor.Anchor) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(dir, anchorFile))
	if err != nil {
		t.Fatal(err)
	}
	head, _ = cutHead(string(text))
	for _, a := range anchorsOf(t, dir) {
		a.Uses = slices.DeleteFunc(a.Uses, func(u anchor.Use) bool { return u.Kind != anchor.Log })
		all = append(all, a)
	}
	return head, all
}

// in is the repository that has a place of this name; Ozone where both have.
func in(trees map[string]*anchor.Tree, name string) string {
	for _, r := range anchor.Repositories() {
		if trees[r.Key].Has(name) {
			return r.Key
		}
	}
	return anchor.Repositories()[0].Key
}
