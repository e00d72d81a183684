//go:build long

package cli

import (
	"strings"
	"testing"

	"interleave/engine/ozone/terms"
	"interleave/engine/report/anchor"
	"interleave/scenarios"
)

// anchorOutput is what `viz anchors --json` prints of a use.
type anchorOutput struct {
	Scenario, Kind, Use, Level, Words, Repository, Place, File, Revision, Link string
	State                                                                      *string
	MovedTo                                                                    string
}

// TestAnchorsJSON checks that without a checkout every use of every scenario is listed, as not
// looked up, and each links to its file at its revision.
func TestAnchorsJSON(t *testing.T) {
	all := 0
	files := [][]string{{terms.Anchors()}}
	for _, s := range scenarios.All() {
		files = append(files, s.Anchors)
	}
	for _, f := range files {
		anchors, err := anchor.Of(f)
		if err != nil {
			t.Fatal(err)
		}
		for _, a := range anchors {
			all += len(a.Uses)
		}
	}
	kinds := map[string]int{}
	n := 0
	for text := range strings.Lines(mustRun(t, exitOK, "anchors", "--json")) {
		var a anchorOutput
		decodeJSONLine(t, text, &a)
		n++
		kinds[a.Kind]++
		if a.State != nil {
			t.Errorf("an anchor has a state, want none without a checkout: %s", text)
		}
		if a.Place == "" {
			t.Errorf("an anchor has no place, want one: %s", text)
		}
		if want := "https://github.com/apache/" + a.Repository + "/blob/" + a.Revision + "/" + a.File; a.Link != want {
			t.Errorf("the anchor at %s has the link %s, want %s", a.Place, a.Link, want)
		}
	}
	if n != all {
		t.Errorf("anchors prints %d uses, want the %d that the scenarios have", n, all)
	}
	for _, kind := range []string{"event", "guard", "rule", "log", "term"} {
		if kinds[kind] == 0 {
			t.Errorf("anchors prints no use of the kind %q, want at least one", kind)
		}
	}
	if len(kinds) != 5 {
		t.Errorf("anchors prints the kinds %v, want 5 kinds", kinds)
	}
}
