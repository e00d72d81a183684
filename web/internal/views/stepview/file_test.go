package stepview

import (
	"bytes"
	"net/url"
	"os"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/recorded"
	"interleave/web/internal/views/stepview/commands"
	"interleave/web/internal/views/stepview/openedfile"
)

// readFile returns a file of the test data of package recorded.
func readFile(t *testing.T, name string) recorded.File {
	t.Helper()
	content, err := os.ReadFile("../../../../engine/recorded/testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return recorded.File{Name: name, Content: content}
}

func openFiles(t *testing.T, files ...recorded.File) *engine.Scenario {
	t.Helper()
	s, err := recorded.Open(files)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// renderStep returns the markup of a step of an opened file.
func renderStep(t *testing.T, s *engine.Scenario, step int) string {
	reader := newPageReader(t, s)
	return reader.render(view(reader.pageAt(address.Of(s, s.Default(), s.Run).AtStep(step))))
}

// filePage returns the page of the last step of some files of package recorded.
func filePage(t *testing.T, settings, filter string, names ...string) *Page {
	t.Helper()
	var files []recorded.File
	for _, name := range names {
		files = append(files, readFile(t, name))
	}
	s := openFiles(t, files...)
	setup, err := s.Setup(settings)
	if err != nil {
		t.Fatal(err)
	}
	a := address.Of(s, setup, s.Run)
	filtered := a.Looking(a.Display.WithFilter(filter))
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
		form, _ := url.ParseQuery("set." + choice)
		want, err := commands.Execute(from, url.Values{"to": {"v." + strings.Replace(choice, "=", ".", 1)}})
		if err != nil {
			t.Fatal(err)
		}
		got, _, err := commands.Applier{}.Apply(from, form) // without a cache or a backend, it cannot search
		if err != nil {
			t.Fatal(err)
		}
		if got.String() != want.String() {
			t.Errorf("from %s, Apply leads to %s, want %s", from, got, want)
		}
	}
}

// Steps 4 to 6 of this trace repeat forever.
func TestLoopIsMarkedAtEachOfItsSteps(t *testing.T) {
	s := openFiles(t, readFile(t, "misread/kitchen-starves.out"))
	for step := range len(s.Run) + 1 {
		markup := renderStep(t, s, step)
		if got := strings.Count(markup, "<small>repeats</small>"); got != 3 {
			t.Errorf("at step %d, Steps marks %d steps as repeating, want 3", step, got)
		}
		if !strings.Contains(markup, "repeats forever: steps 4 to 6") {
			t.Errorf("at step %d, the timeline does not mark steps 4 to 6", step)
		}
		if got, want := strings.Contains(markup, "inside the loop"), step == 4 || step == 5; got != want {
			t.Errorf("step %d says that it is inside the loop: %t, want %t", step, got, want)
		}
	}
}

func TestCutFileBlamesNoStep(t *testing.T) {
	whole := readFile(t, "misread/action-property.out")
	cut := whole
	cut.Content, _, _ = bytes.Cut(whole.Content, []byte("State 3"))
	blames := []string{"violated by this step", "first violated at step", "violates a property at step", "changes violates", "brk", "at-violation"}
	for _, c := range []struct {
		name string
		file recorded.File
		want bool
	}{
		{name: "the whole file", file: whole, want: true},
		{name: "the cut file", file: cut},
	} {
		s := openFiles(t, c.file)
		markup := renderStep(t, s, 0) + renderStep(t, s, len(s.Run))
		for _, blame := range blames {
			if got := strings.Contains(markup, blame); got != c.want {
				t.Errorf("%s has %q: %t, want %t", c.name, blame, got, c.want)
			}
		}
	}
}
