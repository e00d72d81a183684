package stepview

import (
	"os"
	"strings"
	"testing"

	"net/url"

	"interleave/engine/address"
	"interleave/engine/recorded"
	"interleave/web/internal/views/stepview/commands"
	"interleave/web/internal/views/stepview/openedfile"
)

// filePage returns the page of the last step of some files of package recorded.
func filePage(t *testing.T, settings, filter string, names ...string) *Page {
	t.Helper()
	var files []recorded.File
	for _, name := range names {
		content, err := os.ReadFile("../../../../engine/recorded/testdata/" + name)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, recorded.File{Name: name, Content: content})
	}
	s, err := recorded.Open(files)
	if err != nil {
		t.Fatal(err)
	}
	setup, err := s.Setup(settings)
	if err != nil {
		t.Fatal(err)
	}
	a := address.Of(s, setup, s.Run)
	filtered := a.Looking(a.Look.WithFilter(filter))
	return newPageReader(t, s).pageAt(filtered)
}

func TestFilterSaysWhyNothingIsLeft(t *testing.T) {
	for _, c := range []struct{ settings, filter, want string }{
		{"", "", ""},
		{"", "key", ""},
		{"", "kiwi", "kiwi"},
		{"hide8-votes=on", "vot", "votes"},
	} {
		var html strings.Builder
		if err := openedfile.DrawingView(filePage(t, c.settings, c.filter, "rows/logs.out").File).Render(t.Context(), &html); err != nil {
			t.Fatal(err)
		}
		_, note, _ := strings.Cut(html.String(), `id="unmatched" role="status">`)
		note, _, _ = strings.Cut(note, "<")
		if !strings.Contains(note, c.want) || c.want == "" && note != "" {
			t.Errorf("with the settings %q and the filter %q the note is %q, want %q in it (empty: no note)",
				c.settings, c.filter, note, c.want)
		}
	}
}

func TestVerdictNamesAnUndefinedProperty(t *testing.T) {
	for files, want := range map[string]bool{
		"rows/logs.out misread/Desk.tla":        true,
		"rows/logs.out":                         true,
		"commit-shipped.out commit-shipped.dot": true,
		"rows/logs.out rows/Ledger.tla":         false,
		"commit-dead.out":                       false,
		"commit-shipped.json":                   false,
	} {
		if more := filePage(t, "", "", strings.Fields(files)...).Headline.Verdict().More; strings.Contains(more, "module") != want {
			t.Errorf("%s: the verdict adds %q, want it to mention the module: %v", files, more, want)
		}
	}
}

func TestApplyOnlyReplaysFilesAndChallenges(t *testing.T) {
	file := filePage(t, "", "", "rows/logs.out").Run.Addr()
	challenge := parseLink(t, "hdds-17579/challenge/stale-read?e=w1.r1-2")
	for choice, from := range map[string]address.Address{"hide8-votes=on": file, "crash=on": challenge} {
		form, _ := url.ParseQuery("to=set&set." + choice)
		want, err := commands.Execute(from, form)
		if err != nil {
			t.Fatal(err)
		}
		got, _, err := commands.Applier{}.Apply(from, form) // without a cache or a source, it cannot search
		if err != nil {
			t.Fatal(err)
		}
		if got.String() != want.String() {
			t.Errorf("from %s, Apply leads to %s, want %s", from, got, want)
		}
	}
}
