//go:build long

package cli

import (
	"strings"
	"testing"

	"github.com/PuerkitoBio/goquery"

	"interleave/engine/address"
)

func parsePage(t *testing.T, markup string) *goquery.Selection {
	t.Helper()
	page, err := goquery.NewDocumentFromReader(strings.NewReader(markup))
	if err != nil {
		t.Fatal(err)
	}
	page.Find("script").Remove() // its content would count as text
	return page.Selection
}

func (s pageServer) page(t *testing.T, link string) *goquery.Selection {
	t.Helper()
	return parsePage(t, s.get(t, link, "text/html"))
}

// textOf returns the text of the first element, with white space folded.
func textOf(s *goquery.Selection) string { return strings.Join(strings.Fields(s.First().Text()), " ") }

// textWithout is like textOf, but skips the descendants that match a selector.
func textWithout(s *goquery.Selection, selector string) string {
	return textOf(s.First().Clone().Find(selector).Remove().End())
}

// commentsOf returns the comments in the menu Share of Check or Report.
func commentsOf(t *testing.T, page *goquery.Selection) (jira, markdown string) {
	t.Helper()
	fields := page.Find("#share textarea")
	if fields.Length() != 2 {
		t.Fatalf("the menu Share has %d texts, want 2", fields.Length())
	}
	return fields.First().Text(), fields.Last().Text()
}

// parseLink returns the run to which a page links.
func parseLink(t *testing.T, link string) address.Address {
	t.Helper()
	path, query, _ := strings.Cut(strings.TrimSuffix(link, "#watch"), "?")
	at, err := address.Parse(testScenarios(), path, query)
	if err != nil {
		t.Fatalf("parsing %q: %v", link, err)
	}
	return at
}
