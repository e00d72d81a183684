package reportview

import (
	"html"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"strings"
	"testing"

	"interleave/engine/address"
)

// A releasedPage has the texts and links that the page Check had at one address in release 0.16.
type releasedPage struct {
	address string
	texts   []string
	links   []string
}

// releasedPages reads the record of release 0.16, whose first lines describe its format.
func releasedPages(t *testing.T) (all []*releasedPage) {
	t.Helper()
	record, err := os.ReadFile("testdata/check-0.16.txt")
	if err != nil {
		t.Fatal(err)
	}
	var page *releasedPage
	for line := range strings.Lines(string(record)) {
		switch key, value, _ := strings.Cut(strings.TrimSpace(line), " "); key {
		case "page":
			page = &releasedPage{address: value}
			all = append(all, page)
		case "says":
			page.texts = append(page.texts, value)
		case "link":
			page.links = append(page.links, value)
		}
	}
	return all
}

// isQuickCase reports whether a page belongs to the report that the quick tests cover.
func (p *releasedPage) isQuickCase() bool { return strings.HasPrefix(p.address, "/s/hdds-17458/") }

func TestCheckKeepsCaveatsAndLinks(t *testing.T) { testCheckKeepsCaveatsAndLinks(t, true) }

// Each caveat and link of release 0.16 is still on the page, and none has moved into the folds on the searches.
func testCheckKeepsCaveatsAndLinks(t *testing.T, isQuick bool) {
	released := releasedPages(t)
	tested := 0
	for _, page := range released {
		if page.isQuickCase() != isQuick {
			continue
		}
		tested++
		markup, _, _ := strings.Cut(renderCheckAt(t, page.address), `<details id="details"`)
		reportAddress, _, _ := strings.Cut(page.address, "?")
		for _, expected := range released {
			if expected == page || expected.address == reportAddress {
				expected.wantOn(t, page.address, markup)
			}
		}
	}
	if tested == 0 {
		t.Error("the record has no page to test")
	}
}

// wantOn checks that the markup of the page at an address has the texts and links of p.
func (p *releasedPage) wantOn(t *testing.T, address, markup string) {
	t.Helper()
	words := strings.ToLower(plainWords(markup)) // a label may have become the end of a longer one
	for _, text := range p.texts {
		if !strings.Contains(words, strings.ToLower(text)) {
			t.Errorf("%s no longer says %q", address, text)
		}
	}
	unmarked := strings.ReplaceAll(markup, "&amp;x=found", "") // the mark of a counterexample only names its run
	for _, link := range p.links {
		if !strings.Contains(unmarked, `href="`+html.EscapeString(link)+`"`) {
			t.Errorf("%s no longer links to %s", address, link)
		}
	}
}

func renderCheckAt(t *testing.T, link string) string {
	t.Helper()
	parsed, err := url.Parse(link)
	if err != nil {
		t.Fatal(err)
	}
	at, err := address.Parse(reports(), strings.TrimSuffix(parsed.Path, "/check"), parsed.RawQuery)
	if err != nil {
		t.Fatalf("parsing %s: %v", link, err)
	}
	v := newCheckHandler(t, at.Scenario).newView(httptest.NewRequest(http.MethodGet, "/", nil), at.Setup)
	return markupOf(t, v.Fragment())
}
