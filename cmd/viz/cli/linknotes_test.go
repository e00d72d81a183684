//go:build long

package cli

import (
	"strings"
	"testing"

	"interleave/cmd/viz/cli/internal/stepcmd"
	"interleave/engine/teach/notes"
)

func TestLinkWithNotes(t *testing.T) {
	packed, err := notes.Draft{Notes: []notes.Note{{Title: "Evicted", At: "k=10&p=report"}, {Title: "Behind", At: "k=14&p=report"}}}.Pack()
	if err != nil {
		t.Fatal(err)
	}
	link := "/s/hdds-17458/walk/shared-notes?note=2&text=" + packed
	for note, state := range map[string]string{link: "k=14", link + "&k=12": "k=12"} {
		got := runViz("step", note)
		want := runViz("step", "/s/hdds-17458?p=report&"+state)
		wantExit(t, "the note at "+state, got, want.code)
		if got.stdout != want.stdout {
			t.Errorf("the note at %s prints\n%s%s\nwant\n%s", state, got.stdout, got.stderr, want.stdout)
		}
	}
	file := mustRun(t, exitOK, "export", link, "--format", "markdown")
	wantParts(t, "the export of two notes", file, "1. Evicted", "2. Behind")
	var short stepcmd.ShortLinkJSON
	decodeJSONLine(t, mustRun(t, exitOK, "link", link, "--data", t.TempDir(), "--json"), &short)
	if short.Address != link {
		t.Errorf("the short link leads to %s, want %s", short.Address, link)
	}
	wantUsageErrors(t, map[string]string{
		"step " + link[:len(link)-5]:                           "the end of this link is missing",
		"step " + strings.Replace(link, "note=2", "note=3", 1): "has no note 3",
	})
}
